/** Finds the programs of a machine's own Redis and MariaDB. */

import type { Service, StormLabError } from "../../src/platform/base/index.ts";
import { delimiter, join } from "../../src/platform/base/paths.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { findProgram, listFolderIfExists, type Runtime } from "../../src/runtime/index.ts";
import { buildJavaProbeScript, findLocalJava, hasNeededJava, javaMin, parseJavaFacts } from "../../src/tools/index.ts";
import { serviceMissingError, stopSystemRedis } from "./errors.ts";
import { describeInstall, listInstallSteps, type Product, packageManagers } from "./install-advice.ts";
import { listUserProgramFolders } from "./user-packages.ts";

const products = { java: "Java", "redis-server": "Redis", mariadbd: "MariaDB", mariadb: "MariaDB" } as const;

type Program = keyof typeof products;

/** Packages put servers there, and a user's PATH may lack these folders. */
const serverFolders = ["/usr/sbin", "/usr/libexec", "/usr/local/sbin"];

/** Returns the path. Throws SL-SERVICE-MISSING. */
export async function requireServiceProgram(runtime: Runtime, program: Program): Promise<string> {
  const path = await findServiceProgram(runtime, program);
  if (path !== null) return path;
  throw missingProgramsError([program], await describeInstall(runtime, [products[program]]));
}

/**
 * Throws SL-SERVICE-MISSING with all that this machine lacks for these services. If that is only Java, it returns:
 * the caller has a better error for that. `lacksJava` by default: Kafka is among them, and there is no Java at all.
 */
export async function requireServerPrograms(
  runtime: Runtime,
  services: readonly Service[],
  lacksJava?: boolean,
): Promise<void> {
  const programs: Program[] = [];
  for (const program of listServerPrograms(services))
    if ((await findServiceProgram(runtime, program)) === null) programs.push(program);
  if (programs.length === 0) return;
  if (lacksJava ?? (services.includes("kafka") && (await findLocalJava(runtime)) === "missing"))
    programs.unshift("java");
  throw missingProgramsError(programs, await describeInstall(runtime, listProducts(programs)));
}

/** Returns the programs that node1 needs for these services, besides Java. */
export function listServerPrograms(services: readonly Service[]): Program[] {
  const programs = { kafka: [], redis: ["redis-server"], mysql: ["mariadbd", "mariadb"] } as const;
  return services.flatMap((service) => programs[service]);
}

/**
 * Returns the system's programs for these services by their names, with Redis's client if it is there. They are for a
 * container's image, in which the user's own packages would not run. `requireInventory` has checked them.
 */
export async function findServerPrograms(runtime: Runtime, services: readonly Service[]): Promise<Map<string, string>> {
  const found = new Map<string, string>();
  for (const program of [...listServerPrograms(services), ...(services.includes("redis") ? ["redis-cli"] : [])]) {
    const path = await findSystemProgram(runtime, program);
    if (path !== null) found.set(program, path);
  }
  return found;
}

/**
 * Returns a script for any `sh`. It prints which of the servers and package managers a machine has, and its Java.
 * `labHome`: storm-lab's folder there.
 */
export function buildInventoryScript(labHome: string): string {
  return `for name in ${[...Object.keys(products), ...packageManagers].join(" ")}; do
  (PATH=$PATH:${serverFolders.join(":")}; command -v $name >/dev/null) && echo "has $name"
done
${buildJavaProbeScript([], labHome)}`;
}

/**
 * Throws SL-SERVICE-MISSING with all that is missing for these services. `inventory`: the output of that script.
 * `host`: the machine on which it ran. Default: this one.
 */
export function requireInventory(inventory: string, services: readonly Service[], host?: string): void {
  const has = (name: string) => inventory.split("\n").includes(`has ${name}`);
  const programs = listServerPrograms(services).filter((program) => !has(program));
  if (services.includes("kafka") && !hasNeededJava(parseJavaFacts(inventory))) programs.unshift("java");
  if (programs.length === 0) return;
  const missing = listProducts(programs);
  const manager = packageManagers.find(has) ?? "";
  const command = [
    ...listInstallSteps(manager, missing),
    // Debian's package starts a server of its own, at the port that the cluster needs.
    ...(host !== undefined && manager === "apt-get" && missing.includes("Redis") ? [stopSystemRedis] : []),
  ].join(" && ");
  const hint =
    command === ""
      ? { en: "install what is missing there, and add it to PATH", zh: "在那里安装缺少的程序，并加入 PATH" }
      : {
          en: `on ${host ?? "this machine"}: ${command}`,
          zh: `在${host === undefined ? "本机" : ` ${host} `}上运行：${command}`,
        };
  throw missingProgramsError(programs, hint, host);
}

/** Java is named with its version, since the machine may have an older one. */
function missingProgramsError(programs: readonly Program[], hint: Text, host?: string): StormLabError {
  const withVersion = (name: string) => name.replace(/^java$/i, `$& ${javaMin}`);
  return serviceMissingError(listProducts(programs).map(withVersion), programs.map(withVersion), hint, host);
}

function listProducts(programs: readonly Program[]): Product[] {
  return [...new Set(programs.map((program) => products[program]))];
}

/** The user's own comes first, since the system's may be too old. */
async function findServiceProgram(runtime: Runtime, program: string): Promise<string | null> {
  const folders = await listUserProgramFolders(runtime);
  const own = folders.length === 0 ? null : await findProgram(runtime.fs, { PATH: folders.join(delimiter) }, program);
  return own ?? findSystemProgram(runtime, program);
}

async function findSystemProgram(runtime: Runtime, program: string): Promise<string | null> {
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
