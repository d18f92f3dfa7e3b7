/** Finds the programs of a machine's own Redis and MariaDB, and says how to install them. */
import { type Service, suggestCommand } from "../../src/platform/base/index.ts";
import { delimiter, join } from "../../src/platform/base/paths.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { findProgram, isOnPath, listFolderIfExists, type Runtime } from "../../src/runtime/index.ts";
import { buildJavaProbeScript, formatJdkInstall, javaMin, parseJavaFacts } from "../../src/tools/index.ts";
import { serviceMissingError, stopSystemRedis } from "./errors.ts";

const products = { "redis-server": "Redis", mariadbd: "MariaDB", mariadb: "MariaDB" } as const;

type Program = keyof typeof products;
type Product = (typeof products)[Program];

/** The first package manager that a machine has counts. Debian's packages `-core` start no server of their own. */
const installers: Readonly<Record<string, Readonly<Record<Product, string>>>> = {
  winget: { Redis: "winget install Redis.Redis", MariaDB: "winget install MariaDB.Server" },
  "apt-get": {
    Redis: "sudo apt-get update && sudo apt-get install redis-server",
    MariaDB: "sudo apt-get update && sudo apt-get install mariadb-server-core mariadb-client-core",
  },
  dnf: { Redis: "sudo dnf install redis", MariaDB: "sudo dnf install mariadb-server" },
  zypper: { Redis: "sudo zypper install redis", MariaDB: "sudo zypper install mariadb" },
  pacman: { Redis: "sudo pacman -S redis", MariaDB: "sudo pacman -S mariadb" },
  brew: { Redis: "brew install redis", MariaDB: "brew install mariadb" },
};

const downloadPages = { Redis: "https://redis.io/downloads/", MariaDB: "https://mariadb.org/download/" } as const;

/** Packages put servers there, and a user's PATH may lack these folders. */
const serverFolders = ["/usr/sbin", "/usr/libexec", "/usr/local/sbin"];

/** Returns the path. Throws SL-SERVICE-MISSING. */
export async function requireServiceProgram(runtime: Runtime, program: Program): Promise<string> {
  const path = await findServiceProgram(runtime, program);
  if (path !== null) return path;
  throw serviceMissingError([products[program]], [program], await describeInstall(runtime, products[program]));
}

/** Returns the programs that node1 needs for these services, besides Java. */
export function listServerPrograms(services: readonly Service[]): Program[] {
  const programs = { kafka: [], redis: ["redis-server"], mysql: ["mariadbd", "mariadb"] } as const;
  return services.flatMap((service) => programs[service]);
}

/** Returns this machine's programs for these services by their names, with Redis's client if it is there. */
export async function findServerPrograms(runtime: Runtime, services: readonly Service[]): Promise<Map<string, string>> {
  const found = new Map<string, string>();
  for (const program of listServerPrograms(services)) found.set(program, await requireServiceProgram(runtime, program));
  const client = services.includes("redis") ? await findServiceProgram(runtime, "redis-cli") : null;
  return client === null ? found : found.set("redis-cli", client);
}

/** A script for any `sh`. It prints which of the servers and package managers a machine has, and its Java. */
export const inventoryScript = `for name in ${[...Object.keys(products), ...Object.keys(installers)].join(" ")}; do
  (PATH=$PATH:${serverFolders.join(":")}; command -v $name >/dev/null) && echo "has $name"
done
${buildJavaProbeScript([])}`;

/**
 * Throws SL-SERVICE-MISSING with all that is missing for these services. `inventory`: the output of `inventoryScript`.
 * `host`: the machine on which it ran. Default: this one.
 */
export function requireInventory(inventory: string, services: readonly Service[], host?: string): void {
  const has = (name: string) => inventory.split("\n").includes(`has ${name}`);
  const programs = listServerPrograms(services).filter((program) => !has(program));
  const missing = [...new Set(programs.map((program) => products[program]))];
  const lacksJava = services.includes("kafka") && typeof parseJavaFacts(inventory).java === "string";
  if (missing.length === 0 && !lacksJava) return;
  const [manager = "", commands] = Object.entries(installers).find(([name]) => has(name)) ?? [];
  const steps = [
    ...(lacksJava ? [formatJdkInstall(manager, javaMin) ?? []].flat() : []),
    ...missing.flatMap((product) => commands?.[product] ?? []),
    // Debian's package starts a server of its own, at the port that the cluster needs.
    ...(host !== undefined && manager === "apt-get" && missing.includes("Redis") ? [stopSystemRedis] : []),
  ];
  const command = [...new Set(steps.flatMap((step) => step.split(" && ")))].join(" && ");
  const hint =
    command === ""
      ? { en: "install what is missing there, and add it to PATH", zh: "在那里安装缺少的程序，并加入 PATH" }
      : {
          en: `on ${host ?? "this machine"}: ${command}`,
          zh: `在${host === undefined ? "本机" : ` ${host} `}上运行：${command}`,
        };
  throw serviceMissingError(
    lacksJava ? ["Java", ...missing] : missing,
    lacksJava ? ["java", ...programs] : programs,
    hint,
    host,
  );
}

async function findServiceProgram(runtime: Runtime, program: string): Promise<string | null> {
  const { fs, processes } = runtime;
  const folders = [processes.environment.PATH ?? "", ...serverFolders, ...(await listInstallerFolders(runtime))];
  return findProgram(fs, { PATH: folders.join(delimiter) }, program);
}

/** The installers for Windows make folders such as `MariaDB 11.4`, and leave PATH as it is. */
async function listInstallerFolders({ fs, processes: { environment } }: Runtime): Promise<string[]> {
  const root = environment.ProgramFiles ?? environment.PROGRAMFILES;
  if (root === undefined) return [];
  const names = (await listFolderIfExists(fs, join(root))).filter((name) => /^(?:MariaDB|Redis)/.test(name));
  return names.flatMap((name) => [join(root, name), join(root, name, "bin")]);
}

async function describeInstall(runtime: Runtime, product: Product): Promise<Text> {
  for (const [manager, commands] of Object.entries(installers))
    if (await isOnPath(runtime, manager)) return suggestCommand(commands[product]);
  const page = downloadPages[product];
  return { en: `install it from ${page}, and add it to PATH`, zh: `从 ${page} 安装它，并加入 PATH` };
}
