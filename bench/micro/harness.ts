/**
 * Times a small piece of work in turns with a plain version of the same.
 * It measures processor time, so other programs on the machine do not matter.
 */
import { median, readCpuMs } from "../kit.ts";

export interface MicroCase {
  /** How many operations one call of `run` makes. A call for each operation would be measured, too. */
  readonly operations: number;
  /** The result must depend on everything that was done, so that V8 cannot leave out any of it. */
  readonly run: () => number | Promise<number>;
  /** Does the same number of operations by plain means. */
  readonly bare?: readonly [name: string, run: () => number];
  /** The bytes that an operation receives from another process. Such a case is timed by the clock. */
  readonly bytes?: number;
  readonly close?: () => Promise<void>;
}

export type MicroCases = Readonly<Record<string, () => MicroCase | Promise<MicroCase>>>;

export interface Timing {
  /** Nanoseconds for each operation, one figure for each round. */
  readonly ns: readonly number[];
  readonly bytes: number | null;
  readonly bareName: string | null;
  /** The speed relative to the plain version; the median of the rounds. */
  readonly ratio: number | null;
  /** Uses the results, so that V8 computes them. */
  readonly kept: number;
}

/** After this long V8 has compiled the loops as well as it can. */
const warmUpMs = 150;
const roundMs = 20;
const rounds = 9;

export async function timeCase(micro: MicroCase): Promise<Timing> {
  const { operations, run, bare, bytes = null } = micro;
  const clock = bytes === null ? readCpuMs : () => performance.now();
  let kept = 0;
  const measureMs = async (work: MicroCase["run"], times: number): Promise<number> => {
    const startMs = clock();
    for (let i = 0; i < times; i++) {
      const result = work();
      kept = (kept + (typeof result === "number" ? result : await result)) | 0;
    }
    return clock() - startMs;
  };
  const calibrate = async (work: MicroCase["run"]): Promise<number> => {
    let times = 1;
    for (let warmMs = 0; warmMs < warmUpMs; ) {
      const ms = await measureMs(work, times);
      warmMs += ms;
      if (ms < roundMs) times *= 2;
    }
    return times;
  };
  const times = await calibrate(run);
  const bareTimes = bare === undefined ? 0 : await calibrate(bare[1]);
  const ns: number[] = [];
  const ratios: number[] = [];
  for (let round = 0; round < rounds; round++) {
    const each = (await measureMs(run, times)) / times;
    ns.push((each * 1e6) / operations);
    if (bare !== undefined) ratios.push((await measureMs(bare[1], bareTimes)) / bareTimes / each);
  }
  return { ns, bytes, bareName: bare?.[0] ?? null, ratio: bare === undefined ? null : median(ratios), kept };
}
