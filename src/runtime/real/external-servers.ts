/** Tells the daemons and workers of a cluster which servers the user runs (docs/design/services.md). */
import { existsSync, readFileSync } from "node:fs";
import type { Endpoint } from "../databases/external-server.ts";

/**
 * Returns the user's server for a service, from the file that `STORM_LAB_SERVERS` names.
 * The file is read at each call, because `up` changes it while the daemons run.
 */
export function readExternalServer(service: string): Endpoint | undefined {
  const path = process.env.STORM_LAB_SERVERS;
  if (path === undefined || !existsSync(path)) return undefined;
  return (JSON.parse(readFileSync(path, "utf8")) as Readonly<Record<string, Endpoint>>)[service];
}
