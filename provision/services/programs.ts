/** Finds the programs of this machine's own Redis and MariaDB, and says how to install them. */
import { suggestCommand } from "../../src/platform/base/index.ts";
import { delimiter, join } from "../../src/platform/base/paths.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { findProgram, isOnPath, listFolderIfExists, type Runtime } from "../../src/runtime/index.ts";
import { serviceMissingError } from "./errors.ts";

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
  const { fs, processes } = runtime;
  const folders = [processes.environment.PATH ?? "", ...serverFolders, ...(await listInstallerFolders(runtime))];
  const path = await findProgram(fs, { PATH: folders.join(delimiter) }, program);
  if (path !== null) return path;
  throw serviceMissingError(products[program], program, await describeInstall(runtime, products[program]));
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
