/**
 * The single executable is a script that starts an unpacked program. This file reads the values that the script passes
 * to it.
 */
import { realpathSync } from "node:fs";
import { getEnvironmentData, setEnvironmentData } from "node:worker_threads";

interface Launch {
  readonly file: string;
  readonly folder: string;
}

/** The key of the environment data that worker threads inherit. */
const key = "storm-lab launch";

/**
 * Sets `process.execPath` to the file that the user has started, so that children and uploads use that file.
 * Each thread calls it first. It changes nothing if the unpacked program was started directly.
 */
export function adoptLauncher(): void {
  const { STORM_LAB_SELF: file, STORM_LAB_UNPACKED: folder } = process.env;
  if (file !== undefined && folder !== undefined) setEnvironmentData(key, { file: realpathSync.native(file), folder });
  Object.assign(process.env, JSON.parse(process.env.STORM_LAB_VARIABLES ?? "{}"));
  delete process.env.STORM_LAB_VARIABLES;
  delete process.env.STORM_LAB_SELF;
  delete process.env.STORM_LAB_UNPACKED;
  process.execPath = getLaunch()?.file ?? process.execPath;
  process.argv[0] = process.execPath;
}

/**
 * Saves variables with unusual names, such as `a.b` from `topology.environment`, in STORM_LAB_VARIABLES. The launcher's
 * shell may drop them (dash does), so `adoptLauncher` restores them from that copy.
 */
export function protectVariables(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const unusual = Object.entries(env).filter(([name]) => !/^[a-z_]\w*$/i.test(name));
  return unusual.length === 0 ? env : { ...env, STORM_LAB_VARIABLES: JSON.stringify(Object.fromEntries(unusual)) };
}

/** Returns the folder into which the single executable has unpacked itself. Null for other installations. */
export function getUnpackedFolder(): string | null {
  return getLaunch()?.folder ?? null;
}

function getLaunch(): Launch | undefined {
  return getEnvironmentData(key) as Launch | undefined;
}
