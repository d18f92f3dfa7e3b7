/** Finds the programs of the services on this machine, and reports those that are missing. */
import { must, type StormLabError, suggest } from "../../platform/base/index.ts";
import { delimiter, dirname } from "../../platform/base/paths.ts";
import { getLabHome, type Runtime, systemFeatures, thisSystem } from "../../runtime/index.ts";
import { findPackageSet, type PackageSet } from "../../software/conda/index.ts";
import { javaMin, runTool } from "../../software/index.ts";
import { serviceMissingError } from "../errors.ts";
import { getService, type Service } from "../index.ts";
import type { ServicePrograms } from "../service-definition.ts";
import { describeInstall } from "./install-advice.ts";
import {
  allPrograms,
  buildSearchScript,
  chooseProgram,
  type FoundProgram,
  hasPrograms,
  parsePrograms,
} from "./search.ts";
import { searchWindows } from "./search-windows.ts";
import { getPackagesFolder } from "./user-packages.ts";

/** Returns the programs of all services, the preferred ones first. */
export async function searchPrograms(runtime: Runtime, labHome = getLabHome()): Promise<FoundProgram[]> {
  if (!systemFeatures.hasPosixTools) return searchWindows(runtime, labHome);
  const lines: string[] = [];
  const run = await runTool(runtime, "/bin/sh", ["-c", buildSearchScript(labHome)], (line) => lines.push(line));
  if (run?.code !== 0) throw new Error(`/bin/sh could not search for servers: ${run?.output ?? "it did not start"}`);
  return parsePrograms(lines.join("\n"));
}

/** Returns the pinned packages of a service for this system, such as `linux-x64`. */
export function findServerSet(service: Service, system: string): PackageSet | undefined {
  const { programs } = getService(service);
  return programs && findPackageSet(programs.packageSet, system);
}

/** Returns true if the `found` programs are sufficient for the service, apart from Java. */
export function hasSuitableServer(found: readonly FoundProgram[], service: Service, system: string): boolean {
  const { programs } = getService(service);
  return programs === undefined || hasPrograms(found, programs, findServerSet(service, system) !== undefined);
}

/** Returns the path of the first of these programs of a service that exists. */
export async function findServiceProgram(
  runtime: Runtime,
  service: Service,
  names: readonly string[],
): Promise<string | null> {
  return chooseProgram(await searchPrograms(runtime), getPrograms(service), names)?.path ?? null;
}

/** Returns the path of a server or of a client. Throws SL-SERVICE-MISSING. */
export async function requireServiceProgram(
  runtime: Runtime,
  service: Service,
  kind: "servers" | "clients",
): Promise<string> {
  const path = await findServiceProgram(runtime, service, getPrograms(service)[kind]);
  if (path !== null) return path;
  throw await missingHereError(runtime, [service]);
}

/** Throws SL-SERVICE-MISSING with all servers that this machine lacks for these services. */
export async function requireServerPrograms(runtime: Runtime, services: readonly Service[]): Promise<void> {
  const found = await searchPrograms(runtime);
  const missing = services.filter((each) => getService(each).programs && !hasPrograms(found, getPrograms(each), false));
  if (missing.length > 0) throw await missingHereError(runtime, missing);
}

/**
 * Returns the paths of the system's servers and clients for these services, by their names. They are for an image that
 * is copied from this machine, in which the user's own packages would not run.
 */
export async function findServerPrograms(runtime: Runtime, services: readonly Service[]): Promise<Map<string, string>> {
  if (services.length === 0) return new Map();
  const found = (await searchPrograms(runtime)).filter(({ path }) => !path.startsWith(`${getPackagesFolder()}/`));
  const chosen = services
    .flatMap((service) => getService(service).programs ?? [])
    .flatMap((each) => [each.servers, each.clients].flatMap((names) => chooseProgram(found, each, names) ?? []));
  return new Map(chosen.map(({ name, path }) => [name, path]));
}

/** Returns the folders with the clients of the services, such as redis-cli, that PATH lacks. */
export async function listUserProgramFolders(runtime: Runtime): Promise<string[]> {
  const found = await searchPrograms(runtime);
  const known = (runtime.processes.environment.PATH ?? "").split(delimiter);
  const clients = found.filter(({ name }) => allPrograms.some((each) => each.clients.includes(name)));
  return [...new Set(clients.map(({ path }) => dirname(path)))].filter((folder) => !known.includes(folder));
}

/** The error for a node whose `system` has no pinned packages for these services. */
export function missingOnHostError(services: readonly Service[], host: string, system: string): StormLabError {
  const hint = {
    en: `storm-lab has no download for ${system}. Use the package manager on ${host} or, for containers, the one on this machine`,
    zh: `storm-lab 没有适用于 ${system} 的下载。请用 ${host} 的包管理器安装；如果节点是容器，请在本机安装`,
  };
  const products = services.map((each) => getService(each).programs?.product ?? `Java ${javaMin}`);
  return serviceMissingError(products, services.flatMap(listNeededNames), hint, host);
}

async function missingHereError(runtime: Runtime, services: readonly Service[]): Promise<StormLabError> {
  const hint = services.every((service) => findServerSet(service, thisSystem) !== undefined)
    ? suggest(
        { en: "run `{0}` to download the missing programs", zh: "运行 `{0}` 下载缺少的程序" },
        ["storm-lab up", ...services.map((service) => `--with ${service}`)].join(" "),
      )
    : await describeInstall(runtime, services.map(getPrograms));
  const products = services.map((service) => getPrograms(service).product);
  return serviceMissingError(products, services.flatMap(listNeededNames), hint);
}

function listNeededNames(service: Service): string[] {
  const { programs } = getService(service);
  if (programs === undefined) return ["java"];
  return [programs.servers[0], ...(programs.needsClient ? [programs.clients[0]] : [])];
}

function getPrograms(service: Service): ServicePrograms {
  return must(getService(service).programs, `the programs of ${service}`);
}
