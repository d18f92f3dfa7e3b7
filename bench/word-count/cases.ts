/** The measured cases. Each runs in its own process and prints one JSON object. */
import { fileURLToPath } from "node:url";
import { createOutputSink, createRealRuntime } from "../../src/runtime/index.ts";
import { type LocalRun, loadLocalRun, type TopologyReport } from "../../src/storm/local/index.ts";
import { createZeromqLinks } from "../../src/storm/transport/index.ts";
import { runBareAckedLoop, runBareLoop } from "./bare.ts";
import { wordsPerSentence } from "./sentences.ts";

export interface CaseOptions {
  readonly warmUpMs: number;
  readonly measureMs: number;
}

export type CaseFigures = Readonly<Record<string, number>>;

export const cases: Readonly<Record<string, (options: CaseOptions) => Promise<CaseFigures>>> = {
  "bare loop": async (options) => ({ sentencesPerSecond: runWarm(runBareLoop, options) }),
  "bare loop, acked": async (options) => ({ sentencesPerSecond: runWarm(runBareAckedLoop, options) }),
  "one process": (options) => measureThroughput(1, [], options),
  "one process, acked": (options) => measureThroughput(1, ["--acked"], options),
  "two processes": (options) => measureThroughput(2, [], options),
  "two processes, acked": (options) => measureThroughput(2, ["--acked"], options),
  "two processes, 1,000/s": (options) => measureLatency(2, options),
  "slow bolt, two processes": (options) => measureMemory(2, options),
};

function runWarm(loop: (ms: number) => number, { warmUpMs, measureMs }: CaseOptions): number {
  loop(warmUpMs);
  return loop(measureMs);
}

async function measureThroughput(workers: number, args: readonly string[], options: CaseOptions): Promise<CaseFigures> {
  return withTopology("topology.ts", workers, args, async (run) => {
    await sleep(options.warmUpMs);
    const before = await run.report(true);
    const startMs = performance.now();
    await sleep(options.measureMs);
    const after = await run.report(true);
    const seconds = (performance.now() - startMs) / 1000;
    return { sentencesPerSecond: (countSentences(after, args) - countSentences(before, args)) / seconds };
  });
}

/** An acked run counts completed sentences, an unacked one those that the last bolt has counted. */
export function countSentences({ components: { spout, count } }: TopologyReport, args: readonly string[]): number {
  return args.includes("--acked") ? (spout?.acked ?? 0) : (count?.executed ?? 0) / wordsPerSentence;
}

async function measureLatency(workers: number, { warmUpMs, measureMs }: CaseOptions): Promise<CaseFigures> {
  return withTopology("topology.ts", workers, ["--acked", "--rate", "1000"], async (run) => {
    await sleep(warmUpMs + measureMs);
    const { spout } = (await run.report(true)).components;
    return {
      sentences: spout?.acked ?? 0,
      meanMs: spout?.completeLatencyMs ?? 0,
      p99Ms: spout?.completeLatencyP99Ms ?? 0,
    };
  });
}

/**
 * Samples the resident memory of both processes.
 * The slope is that of a straight line through the samples after the warm-up.
 */
async function measureMemory(workers: number, { warmUpMs, measureMs }: CaseOptions): Promise<CaseFigures> {
  return withTopology("slow-bolt-topology.ts", workers, [], async (run) => {
    await sleep(warmUpMs);
    const samples: Array<[number, number]> = [];
    const startMs = performance.now();
    while (performance.now() - startMs < measureMs) {
      const report = await run.report(true);
      samples.push([(performance.now() - startMs) / 1000, Number(report.results.rssBytes) / 2 ** 20]);
      await sleep(500);
    }
    const report = await run.report(true);
    return {
      executed: report.components.slow?.executed ?? 0,
      waiting: (report.components.spout?.emitted ?? 0) - (report.components.slow?.executed ?? 0),
      firstMb: samples[0]?.[1] ?? 0,
      lastMb: samples.at(-1)?.[1] ?? 0,
      slopeKbPerSecond: computeSlope(samples) * 1024,
    };
  });
}

export async function withTopology<T>(
  file: string,
  workers: number,
  args: readonly string[],
  measure: (run: LocalRun) => Promise<T>,
): Promise<T> {
  const program = fileURLToPath(new URL("../../bin/storm-lab.mjs", import.meta.url));
  const runtime = createRealRuntime({
    name: "bench",
    self: { command: [process.execPath, program] },
    links: createZeromqLinks(),
    sink: createOutputSink("stderr", "plain"),
  });
  const run = await loadLocalRun({
    runtime,
    file: fileURLToPath(new URL(file, import.meta.url)),
    args,
    workers,
    workerCommand: "local-worker",
    onError: (error) => process.stderr.write(`${error.code} ${error.message}\n`),
    onOutput: (_stream, line) => process.stderr.write(`${line}\n`),
  });
  try {
    await run.open();
    return await Promise.race([measure(run), run.completed.then((): never => assertEndless())]);
  } finally {
    await run.stop();
  }
}

function assertEndless(): never {
  throw new Error("a benchmark's topology does not end by itself");
}

function computeSlope(samples: ReadonlyArray<readonly [number, number]>): number {
  const mean = (index: 0 | 1) => samples.reduce((sum, sample) => sum + sample[index], 0) / samples.length;
  const meanX = mean(0);
  const meanY = mean(1);
  const covariance = samples.reduce((sum, [x, y]) => sum + (x - meanX) * (y - meanY), 0);
  const variance = samples.reduce((sum, [x]) => sum + (x - meanX) ** 2, 0);
  return variance === 0 ? 0 : covariance / variance;
}

function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
