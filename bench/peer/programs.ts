/** Measures the startup of a local run, and DRPC calls with the same client for both sides. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { must } from "../../src/platform/base/index.ts";
import { print } from "../kit.ts";
import { timeoutMs } from "./compared-cluster.ts";
import { type Arena, createOptions, measureFirstTuple, plainWords, type Topology } from "./measure.ts";
import type { Measurement } from "./report.ts";

const program = fileURLToPath(new URL("../../bin/storm-lab.mjs", import.meta.url));
const answerPollMs = 100;
const manyClients = 1000;

/** Measures from the start of a local-mode program to the first counted word. */
export async function measureLocal(arena: Arena): Promise<Measurement> {
  const options = await createOptions(arena, { ...plainWords, acked: false });
  const [command = "", ...args] = arena.side.getLocalCommand(options);
  const startMs = Date.now();
  const child = spawn(command, args, { stdio: "ignore", cwd: arena.work });
  try {
    return { figures: { seconds: await measureFirstTuple(options, startMs) }, processes: [] };
  } finally {
    child.kill("SIGKILL");
    if (child.exitCode === null) await once(child, "exit");
  }
}

/**
 * Calls the DRPC function `exclamation` with one client, with 32, and with a thousand at once,
 * some of which may get no answer.
 */
export async function measureCalls(arena: Arena, workers: number): Promise<Measurement> {
  const topology: Topology = { shape: "exclamation", workers, acked: true, rate: 0 };
  const options = await createOptions(arena, topology);
  const seconds = String(Math.ceil(arena.measureMs / 1000));
  const call = (clients: number, ...more: string[]) =>
    callWith(must(arena.side.config, "DRPC needs a cluster of Storm"), clients, more);
  await arena.side.submit(options);
  await waitForResponse(() => call(1, "--calls", "1"));
  await call(32, "--seconds", String(Math.ceil(arena.warmUpMs / 1000)));
  const one = await call(1, "--seconds", seconds);
  const some = await call(32, "--seconds", seconds);
  const many = await call(manyClients, "--calls", String(2 * manyClients), "--timeout", "10").catch(reportFailure);
  await arena.side.kill(options.name);
  return {
    figures: {
      "p50 ms, 1 client": one.p50Ms,
      "1000/s, 32 clients": some.callsPerSecond / 1000,
      "1000/s, 1000 clients": (many?.callsPerSecond ?? 0) / 1000,
    },
    processes: [],
  };
}

interface Calls {
  readonly callsPerSecond: number;
  readonly p50Ms: number;
}

async function callWith(config: string, clients: number, more: readonly string[]): Promise<Calls> {
  const cliArgs = ["drpc", "bench", "--config", config, "-f", "exclamation", "-a", "hello", "-o", "json"];
  const bounds = more.includes("--calls") ? more : [...more, "--calls", "100000000"];
  const { stdout } = await promisify(execFile)(
    process.execPath,
    [program, ...cliArgs, "--clients", String(clients), ...bounds],
    { timeout: timeoutMs },
  );
  return JSON.parse(stdout) as Calls;
}

/** A server that refuses some of its clients counts as zero calls a second. */
function reportFailure(error: { readonly stderr?: string; readonly message: string }): null {
  print(`  ${manyClients} clients: ${/^✗ .*$/m.exec(error.stderr ?? "")?.[0] ?? error.message}`);
  return null;
}

async function waitForResponse(call: () => Promise<Calls>): Promise<void> {
  const endMs = performance.now() + timeoutMs;
  for (;;) {
    const answer = await call().catch((error: unknown) => {
      if (performance.now() > endMs) throw error;
      return null;
    });
    if (answer !== null) return;
    await sleep(answerPollMs);
  }
}
