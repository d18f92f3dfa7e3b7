/** The program that child processes run in the process tests, both simulated and real. */
import { Channel, type Runtime } from "../../../src/runtime/index.ts";

const forever = new Promise<number>(() => {});

export async function runChildProgram(runtime: Runtime, args: readonly string[]): Promise<number> {
  const [role, ...rest] = args;
  switch (role) {
    case "exit":
      return Number(rest[0]);
    case "echo":
      return echo(runtime);
    case "ask":
      return askForExitCode(runtime);
    case "say":
      for (const arg of rest) runtime.log.info(arg);
      return 0;
    case "write":
      await runtime.fs.writeFile(
        rest[0] ?? "",
        new TextEncoder().encode(runtime.processes.environment.STORM_LAB_TEST ?? "unset"),
      );
      return 0;
    case "run":
      runtime.timers.every(1000, () => {});
      return forever;
    case "obey":
      return exitOnSigterm(runtime);
    case "chatter":
      return printPeriodically(runtime);
    case "converse":
      return echoStdin(runtime, Number(rest[0]));
    case "keep":
      return keep(runtime, rest[0] ?? "");
    case "parent":
      return spawnChildren(runtime, rest[0] === "detached");
    default:
      return 99;
  }
}

/** Waits for nothing but the parent's response. */
function askForExitCode(runtime: Runtime): Promise<number> {
  const parent = new Channel<{ getExitCode(): number }, object>(runtime.processes.parentChannel()!);
  parent.listen({});
  return parent.call.getExitCode();
}

/** Echoes every message until it receives "enough". */
function echo(runtime: Runtime): Promise<number> {
  const channel = runtime.processes.parentChannel();
  if (channel === null) return Promise.resolve(98);
  return new Promise((resolve) => {
    runtime.timers.every(1000, () => {});
    channel.onMessage((message) => {
      if (message === "enough") resolve(0);
      else channel.send(message);
    });
  });
}

/** Echoes standard input after an initial delay, and exits with code 5 at the end of the input. */
function echoStdin(runtime: Runtime, deafMs: number): Promise<number> {
  const pipe = runtime.processes.openStdio();
  return new Promise((resolve) => {
    pipe.handle({
      data: (bytes) => {
        if (!pipe.write(bytes)) pipe.pause();
      },
      drain: () => pipe.resume(),
      end: () => {
        runtime.log.info("enough");
        pipe.end();
      },
      close: () => resolve(5),
    });
    if (deafMs === 0) return;
    pipe.pause();
    runtime.timers.after(deafMs, () => pipe.resume());
  });
}

/** Prints a word periodically, and then exits with code 0. */
function printPeriodically(runtime: Runtime): Promise<number> {
  return new Promise((resolve) => {
    let lineCount = 0;
    runtime.timers.every(5, () => {
      runtime.log.info("word");
      if (++lineCount === 40) resolve(0);
    });
  });
}

/**
 * Writes 1, 2, 3, … to the database, each number to two keys in one write. Prints each number once its write is
 * acknowledged.
 */
async function keep(runtime: Runtime, address: string): Promise<number> {
  const database = await runtime.databases.open(address);
  for (let i = 1; ; i++) {
    const value = String(i);
    await database.write(
      new Map([
        ["left", value],
        ["right", value],
      ]),
    );
    runtime.processes.parentChannel()?.send(i);
  }
}

/** Exits with code 7 on SIGTERM. */
function exitOnSigterm(runtime: Runtime): Promise<number> {
  return new Promise((resolve) => {
    runtime.timers.every(1000, () => {});
    runtime.processes.onSignal("SIGTERM", () => resolve(7));
    runtime.processes.parentChannel()?.send("ready");
  });
}

/** Spawns two child processes, one of them with a message channel, and prints their pids. */
async function spawnChildren(runtime: Runtime, detached: boolean): Promise<number> {
  const silent = await runtime.processes.spawn({ program: "storm-lab", args: ["run"], detached });
  const spoken = await runtime.processes.spawn({ program: "storm-lab", args: ["run"], detached, channel: true });
  runtime.processes.parentChannel()?.send([silent.pid, spoken.pid]);
  runtime.timers.every(1000, () => {});
  return forever;
}
