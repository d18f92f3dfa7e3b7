/** Passes values from the start script of an executable to the program that it has unpacked. */
import { getEnvironmentData, setEnvironmentData } from "node:worker_threads";
import type { Payload } from "./payload.ts";

/**
 * The variable that makes the executable behave like `node FILE`. Child processes inherit it, because programs expect
 * `process.execPath` to be Node.
 */
export const asNodeVariable = "STORM_LAB_AS_NODE";
/** The key of the environment data, which worker threads inherit. */
const key = "storm-lab payload";

/** Sets `process.execPath` to the file that the user has started, and restores the user's environment. */
export function adoptLauncher(payload: Payload): void {
  setEnvironmentData(key, payload);
  Object.assign(process.env, JSON.parse(process.env.STORM_LAB_VARIABLES ?? "{}"));
  delete process.env.STORM_LAB_VARIABLES;
  delete process.env.STORM_LAB_SELF;
  process.execPath = payload.file;
  process.argv[0] = payload.file;
}

/**
 * Saves variables with unusual names, such as `a.b` from `topology.environment`, in STORM_LAB_VARIABLES. The launcher's
 * shell may drop them (dash does), so `adoptLauncher` restores them from that copy.
 */
export function protectVariables(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const unusual = Object.entries(env).filter(([name]) => !/^[a-z_]\w*$/i.test(name));
  return unusual.length === 0 ? env : { ...env, STORM_LAB_VARIABLES: JSON.stringify(Object.fromEntries(unusual)) };
}

/** Returns what the running executable carries. Undefined for other installations. */
export function getPayload(): Payload | undefined {
  return getEnvironmentData(key) as Payload | undefined;
}
