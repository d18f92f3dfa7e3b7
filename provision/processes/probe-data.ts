/** Checks that a task on this machine could access the given databases and source files. Changes nothing. */
import { findFiles } from "../../src/connectors/index.ts";
import { isStormLabError, toErrorData } from "../../src/platform/base/index.ts";
import { dirname } from "../../src/platform/base/paths.ts";
import {
  databaseRefusedError,
  type FileSystem,
  isLoopback,
  parseDatabaseAddress,
  type Runtime,
} from "../../src/runtime/index.ts";
import { formatDatabase, homeVariable, resolveHome } from "../../src/storm/stateful/identity/index.ts";
import type { ProbedDatabase, ProbeRequest, ProbeResponse } from "../../src/storm/topology/index.ts";

export async function probeData(runtime: Runtime, { databases, patterns }: ProbeRequest): Promise<ProbeResponse> {
  return {
    databases: await Promise.all(databases.map(({ address, key }) => probeDatabase(runtime, address, key))),
    hasFiles: await Promise.all(patterns.map(async (pattern) => (await findFiles(runtime.fs, pattern)).length > 0)),
  };
}

/**
 * Probes from this machine instead of from `host`, for a cluster that `up` did not create. Addresses that mean
 * something else on `host`, such as a file path, are skipped. Rejects if a remote Redis is unreachable, which proves
 * nothing about access from `host`.
 */
export async function probeDataFromClient(
  runtime: Runtime,
  host: string,
  request: ProbeRequest,
): Promise<ProbeResponse> {
  const meansTheSame = (address: string): boolean => {
    if (address.includes(homeVariable)) return false;
    const parsed = parseDatabaseAddress(address);
    return isLoopback(host) || (parsed.kind === "redis" && !isLoopback(parsed.host));
  };
  const databases = request.databases.map(async ({ address, key }) => {
    if (!meansTheSame(address)) return null;
    return isLoopback(host) ? probeDatabase(runtime, address, key) : { value: await readKey(runtime, address, key) };
  });
  return { databases: await Promise.all(databases), hasFiles: request.patterns.map(() => null) };
}

async function probeDatabase(runtime: Runtime, given: string, key: string): Promise<ProbedDatabase> {
  const address = resolveHome(runtime, given);
  try {
    return { value: await readKey(runtime, address, key) };
  } catch (error) {
    return {
      error: toErrorData(isStormLabError(error) ? error : databaseRefusedError(formatDatabase(address).en, error)),
    };
  }
}

async function readKey({ fs, databases }: Runtime, address: string, key: string): Promise<string | null> {
  const parsed = parseDatabaseAddress(address);
  if (parsed.kind === "sqlite" && (await fs.stat(parsed.path)) === null) {
    await requireCreatable(fs, parsed.path);
    return null;
  }
  const database = await databases.open(address);
  try {
    // A replica, or a Redis that evicts keys, fails only on writes, so test by deleting a key that never exists.
    await database.write(new Map([[`${key}/probe`, undefined]]));
    return (await database.get([key]))[0] ?? null;
  } finally {
    await database.close();
  }
}

/** Checks that the file could be created. Missing parent folders are fine, because the task creates them. */
async function requireCreatable(fs: FileSystem, path: string): Promise<void> {
  const folder = dirname(path);
  const stat = await fs.stat(folder);
  if (stat === null && folder !== path) return requireCreatable(fs, folder);
  if (stat?.kind !== "directory") throw new Error(`${folder} is not a folder`);
  await fs.checkWritable(folder);
}
