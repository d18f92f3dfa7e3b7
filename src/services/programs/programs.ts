/** Finds the programs of Redis, MariaDB and the pinned MySQL on this machine. */

import { type Service, type StormLabError, suggest } from "../../platform/base/index.ts";
import { basename, delimiter, join } from "../../platform/base/paths.ts";
import { findProgram, listFolderIfExists, type Runtime, thisSystem } from "../../runtime/index.ts";
import { findPackageSet } from "../../tools/conda/index.ts";
import { javaMin } from "../../tools/index.ts";
import { serviceMissingError } from "../errors.ts";
import { describeInstall } from "./install-advice.ts";
import { listUserProgramFolders, pinnedMysqlPrefix } from "./user-packages.ts";

export type DatabaseService = Exclude<Service, "kafka">;

/** What a user would install for each service, and its programs. */
const products = { kafka: `Java ${javaMin}`, redis: "Redis", mysql: "MariaDB" } as const;
const programs = { kafka: ["java"], redis: ["redis-server"], mysql: ["mariadbd", "mariadb"] } as const;

/** Packages put servers there, and a user's PATH may lack these folders. */
export const serverFolders = ["/usr/sbin", "/usr/libexec", "/usr/local/sbin"];

/** MariaDB comes first, since the pinned MySQL gets no security updates. */
const servers = { redis: ["redis-server"], mysql: ["mariadbd", "mysqld"] } as const;
export const mysqlClients = ["mariadb", "mysql"];

/** `program`: the path of a server. */
export function isMariaDb(program: string): boolean {
  return basename(program).startsWith("mariadb");
}

/** Returns the path of the first of these programs that exists; by default, a server. Throws SL-SERVICE-MISSING. */
export async function requireServiceProgram(
  runtime: Runtime,
  service: DatabaseService,
  names: readonly string[] = servers[service],
): Promise<string> {
  const path = await findServiceProgram(runtime, names);
  if (path !== null) return path;
  throw await missingHereError(runtime, [service]);
}

/** Throws SL-SERVICE-MISSING with all servers that this machine lacks for these services. */
export async function requireServerPrograms(runtime: Runtime, services: readonly Service[]): Promise<void> {
  const lacks = async (names: readonly string[]) => (await findServiceProgram(runtime, names)) === null;
  const missing: DatabaseService[] = [];
  for (const service of services.filter((each) => each !== "kafka"))
    if ((await lacks(servers[service])) || (service === "mysql" && (await lacks(mysqlClients)))) missing.push(service);
  if (missing.length > 0) throw await missingHereError(runtime, missing);
}

/** Returns the programs that node1 needs for these services, besides Java. */
function listServerPrograms(services: readonly Service[]): string[] {
  return services.flatMap((service) => (service === "kafka" ? [] : programs[service]));
}

/**
 * Returns the system's programs for these services by their names, with Redis's client if it is there. They are for an
 * image that is copied from this machine, in which the user's own packages would not run.
 */
export async function findServerPrograms(runtime: Runtime, services: readonly Service[]): Promise<Map<string, string>> {
  const found = new Map<string, string>();
  for (const program of [...listServerPrograms(services), ...(services.includes("redis") ? ["redis-cli"] : [])]) {
    const path = await findSystemProgram(runtime, program);
    if (path !== null) found.set(program, path);
  }
  return found;
}

/** The error for a node whose `system` has no pinned packages for these services. */
export function missingOnHostError(services: readonly Service[], host: string, system: string): StormLabError {
  const hint = {
    en: `storm-lab has no download for ${system}. Use the package manager of ${host}; for containers, that of this machine`,
    zh: `storm-lab 没有适用于 ${system} 的下载。请用 ${host} 的包管理器安装；如果节点是容器，请在本机安装`,
  };
  return serviceMissingError(
    services.map((each) => products[each]),
    services.flatMap((each) => programs[each]),
    hint,
    host,
  );
}

async function missingHereError(runtime: Runtime, services: readonly DatabaseService[]): Promise<StormLabError> {
  const missing = services.map((service) => products[service]);
  const hint = services.every((service) => findPackageSet(service, thisSystem) !== undefined)
    ? suggest(
        { en: "{0}   downloads what is missing", zh: "{0}   会下载缺少的程序" },
        ["storm-lab up", ...services.map((service) => `--with ${service}`)].join(" "),
      )
    : await describeInstall(runtime, missing);
  return serviceMissingError(missing, listServerPrograms(services), hint);
}

/**
 * Returns the path of the first of these programs that exists. One in storm-lab's folder comes before the system's,
 * which may be too old. Of MySQL, only the pinned version counts.
 */
export async function findServiceProgram(runtime: Runtime, names: readonly string[]): Promise<string | null> {
  const all = await listUserProgramFolders(runtime);
  for (const name of names) {
    const isMysql = name.startsWith("mysql");
    const folders = isMysql ? all.filter((folder) => folder.includes(`/${pinnedMysqlPrefix}`)) : all;
    const own = folders.length === 0 ? null : await findProgram(runtime.fs, { PATH: folders.join(delimiter) }, name);
    const path = own ?? (isMysql ? null : await findSystemProgram(runtime, name));
    if (path !== null) return path;
  }
  return null;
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
