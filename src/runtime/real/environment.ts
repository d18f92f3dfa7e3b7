/** Reads the environment variables that configure the Runtime. */

import { isSecretName, isWindows } from "../../platform/base/index.ts";
import { toSlashes } from "../../platform/base/paths.ts";
import { logLevels } from "../log.ts";
import type { LogLevel } from "../runtime.ts";

/** How a child detects its parent's exit: by its message channel, or by a pipe that the parent holds open. */
export type Lifeline = "channel" | "pipe" | "none";

export interface RuntimeEnvironment {
  /** `STORM_LAB_LOG_LEVEL`; default `info`. */
  readonly logLevel: LogLevel;
  /** `STORM_LAB_LOG_FORMAT`: `plain` (default) or `json`. */
  readonly logFormat: "plain" | "json";
  /** `STORM_LAB_LIFELINE`, set by the process that spawned this one. */
  readonly lifeline: Lifeline;
  /**
   * `STORM_LAB_FAULTS` is the file of network faults, `STORM_LAB_NODE` the cluster's node that this process belongs to.
   */
  readonly faults: { readonly file: string; readonly node: string } | null;
  /**
   * `STORM_LAB_ALLOW_LIST` is the file that says who may connect. A supervisor sets it for its workers.
   * Null means that this process belongs to no cluster.
   */
  readonly allowList: string | null;
  /**
   * The variables that child processes inherit, without secrets such as `STORM_LAB_SSH_PASSWORD`. On Windows, where
   * names are case-insensitive, they are upper-cased and HOME is added.
   */
  readonly inherited: Readonly<Record<string, string>>;
}

/**
 * Limits glibc to one malloc arena, because per-thread arenas never shrink and Node has only one busy thread. Measured
 * on the workers of a word count: a fifth less memory, and a little faster.
 */
export const oneArena = { MALLOC_ARENA_MAX: "1" } as const;
/**
 * For a process that mostly waits. glibc would otherwise raise this threshold, and keep the large buffers of the
 * start-up after they are freed. The value is glibc's initial one, so the 64 KiB buffers of sockets stay on the heap.
 */
export const frugalMalloc = { ...oneArena, MALLOC_MMAP_THRESHOLD_: "131072" } as const;
export const allowListVariable = "STORM_LAB_ALLOW_LIST";
export const lifelineVariable = "STORM_LAB_LIFELINE";
/** The lifeline pipe's file descriptor, after stdin, stdout and stderr. */
export const lifelineDescriptor = 3;

export function readEnvironment(env: Readonly<NodeJS.ProcessEnv> = process.env): RuntimeEnvironment {
  const inherited: Record<string, string> = {};
  for (const [name, value] of Object.entries(env)) {
    const isOurs =
      name === lifelineVariable ||
      name.startsWith("NODE_CHANNEL") ||
      (name.startsWith("STORM_LAB_") && isSecretName(name)) ||
      frugalMalloc[name as keyof typeof frugalMalloc] === value;
    if (value !== undefined && !isOurs) inherited[isWindows ? name.toUpperCase() : name] = value;
  }
  if (isWindows && env.USERPROFILE !== undefined) inherited.HOME = toSlashes(env.USERPROFILE);
  const level = logLevels.find((known) => known === env.STORM_LAB_LOG_LEVEL?.toLowerCase());
  const lifeline = env[lifelineVariable];
  const { STORM_LAB_FAULTS: file, STORM_LAB_NODE: node } = env;
  return {
    logLevel: level ?? "info",
    logFormat: env.STORM_LAB_LOG_FORMAT === "json" ? "json" : "plain",
    faults: file === undefined || node === undefined ? null : { file, node },
    allowList: env[allowListVariable] ?? null,
    lifeline: lifeline === "channel" || lifeline === "pipe" ? lifeline : "none",
    inherited,
  };
}

/** Reads `STORM_LAB_TIMEOUT_FACTOR`, which children inherit. Anything but a number of at least 1 counts as 1. */
export function readTimeoutFactor(env: Readonly<NodeJS.ProcessEnv> = process.env): number {
  const factor = Number(env.STORM_LAB_TIMEOUT_FACTOR);
  return Number.isFinite(factor) && factor >= 1 ? factor : 1;
}
