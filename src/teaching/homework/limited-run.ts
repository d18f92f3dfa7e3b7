/** Runs a command with limits on time, memory, output and processes, and then kills any processes that it left. */
import {
  listProcessTree,
  type Runtime,
  type SpawnOptions,
  startWorkLimit,
  systemFeatures,
} from "../../runtime/index.ts";

export interface Limits {
  /** The time limit. It is extended if the command gets too little CPU time; see `startWorkLimit`. */
  readonly timeoutSecs: number;
  /** The resident memory of all processes together. */
  readonly memoryMb: number;
}

/** `time`: the command used up its processor time. `unfinished`: it ran out of wall-clock time before that. */
export type ExceededLimit = "time" | "unfinished" | "memory" | "output" | "processes";

export interface LimitedRun {
  /** Null means that the command exited within its limits. */
  readonly exceeded: ExceededLimit | null;
  readonly stdout: readonly string[];
  /** The last lines. */
  readonly stderr: readonly string[];
}

/** The output limit, which is far more than a report of `check` needs. */
export const outputMbMax = 16;
/** The process limit. It allows for several Java workers, each with multilang subprocesses. */
export const processesMax = 64;
const errorLinesMax = 40;
/** The interval between memory checks. It is short enough that a program can overshoot by only a few hundred MB. */
const pollIntervalMs = 200;

/** Runs a command within the limits. Rejects with the signal's reason if it is aborted. */
export async function runLimited(
  runtime: Runtime,
  command: Omit<SpawnOptions, "output">,
  limits: Limits,
  signal?: AbortSignal,
): Promise<LimitedRun> {
  const { processes, timers } = runtime;
  signal?.throwIfAborted();
  const child = await processes.spawn({ ...command, output: "pipe" });
  const stdout: string[] = [];
  const stderr: string[] = [];
  /**
   * The identities of all processes that were seen. A child may outlive its parent, and is then no longer in the tree.
   */
  const seen = new Map<number, string | null>([[child.pid, processes.getIdentity(child.pid)]]);
  let exceeded: ExceededLimit | null = null;
  let outputBytes = 0;
  const listLiving = (): number[] => {
    for (const [pid, identity] of seen)
      if (identity === null || processes.getIdentity(pid) !== identity) seen.delete(pid);
    if (seen.has(child.pid)) for (const pid of listProcessTree(child.pid)) seen.set(pid, processes.getIdentity(pid));
    return [...seen.keys()];
  };
  const kill = (): void => {
    for (const pid of listLiving()) processes.signal(pid, "SIGKILL");
    child.signal("SIGKILL");
  };
  const stop = (limit: ExceededLimit): void => {
    if (exceeded !== null) return;
    exceeded = limit;
    kill();
  };
  child.onOutput((stream, line) => {
    // Add an overhead for each line, because even empty lines use memory.
    outputBytes += line.length + 16;
    if (outputBytes > outputMbMax * 2 ** 20) stop("output");
    else if (stream === "stdout") stdout.push(line);
    else if (stderr.push(line) > errorLinesMax) stderr.shift();
  });
  // A command that looks idle may be waiting for child processes that cannot be monitored, as on Windows.
  const deadline = startWorkLimit(
    runtime,
    limits.timeoutSecs * 1000,
    () => [...seen.keys()],
    (overrun) => stop(overrun === "busy" ? "time" : "unfinished"),
    systemFeatures.hasProcessTree,
  );
  const poll = timers.every(pollIntervalMs, () => {
    const pids = listLiving();
    const bytes = pids.reduce((sum, pid) => sum + (processes.getResidentBytes(pid) ?? 0), 0);
    if (pids.length > processesMax) stop("processes");
    else if (bytes > limits.memoryMb * 2 ** 20) stop("memory");
  });
  signal?.addEventListener("abort", kill);
  if (signal?.aborted === true) kill();
  await child.exited;
  signal?.removeEventListener("abort", kill);
  deadline.cancel();
  poll.cancel();
  kill();
  signal?.throwIfAborted();
  return { exceeded, stdout, stderr };
}
