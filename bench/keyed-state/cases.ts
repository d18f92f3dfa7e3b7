/** The benchmark cases for large keyed states. A case's sides run alternately, and the first is the baseline. */
import { wordsPerSentence } from "../word-count/sentences.ts";
import { batchSentences, type Workload, windowSlide } from "./options.ts";

export interface Side {
  readonly label: string;
  readonly build: "earlier" | "present";
  readonly workload: Workload;
  /** The units of work before the first turn, which create all keys. */
  readonly warmUpUnits: number;
  /** The work of one turn, for each of the case's figures. */
  readonly turnUnits: readonly number[];
  /** The maximum number of rounds, for a side that is slow to measure. */
  readonly roundsMax?: number;
  /** The maximum acceptable ratio to the first side. */
  readonly ratioMax?: number;
  /** Whether the workers are killed after the last turn, and the counts are checked when the state has loaded again. */
  readonly reloads?: true;
}

export interface Case {
  readonly name: string;
  readonly title: string;
  readonly figures: readonly string[];
  /** `unit`: microseconds for one unit of work. `turn`: milliseconds for a whole turn. */
  readonly per: "unit" | "turn";
  readonly sides: readonly Side[];
}

/** `scale` shrinks all keys and all work, for a short run. It is 1 or 0.1. */
export function listCases(scale: number): Case[] {
  const million = 1_000_000 * scale;
  return [
    createRowsCase(million),
    createBoltCase(million / 2),
    createRollbackCase(million),
    createGrowthCase(million),
    createWindowCase(million / 10, "window"),
    createWindowCase(million / 10, "new"),
  ];
}

/** Converts a number of words to sentences, rounded up to whole batches. */
function toSentences(words: number): number {
  return Math.ceil(words / wordsPerSentence / batchSentences) * batchSentences;
}

function createRowsCase(keys: number): Case {
  const workload: Workload = { kind: "trident", keys, state: "rows" };
  const side = { label: "rows", workload, warmUpUnits: toSentences(keys), turnUnits: [toSentences(keys * 0.35)] };
  return {
    name: "rows",
    title: `Trident, ${formatCount(keys)} words, a row in SQLite for each`,
    figures: ["µs a sentence"],
    per: "unit",
    sides: [
      { ...side, build: "earlier" },
      { ...side, build: "present", ratioMax: 0.45 },
    ],
  };
}

function createBoltCase(keys: number): Case {
  const side = { warmUpUnits: keys, turnUnits: [keys * 0.4] };
  return {
    name: "bolt",
    title: `a stateful bolt, ${formatCount(keys)} scattered keys in SQLite`,
    figures: ["µs a tuple"],
    per: "unit",
    sides: [
      { ...side, label: "rows", build: "earlier", workload: { kind: "bolt", keys, changelog: false } },
      {
        ...side,
        label: "changelog",
        build: "present",
        workload: { kind: "bolt", keys, changelog: true },
        ratioMax: 0.6,
      },
    ],
  };
}

function createRollbackCase(keys: number): Case {
  const changes = [100, keys / 10];
  const side = { warmUpUnits: keys, turnUnits: changes };
  const rows: Workload = { kind: "rollback", keys, changelog: false };
  return {
    name: "rollback",
    title: `the rollback of a bolt's ${formatCount(keys)} numbers in SQLite`,
    figures: changes.map((count) => `ms, ${formatCount(count)} changes`),
    per: "turn",
    sides: [
      { ...side, label: "rows", build: "earlier", workload: rows, roundsMax: 1 },
      { ...side, label: "rows", build: "present", workload: rows },
      { ...side, label: "changelog", build: "present", workload: { ...rows, changelog: true } },
    ],
  };
}

function createGrowthCase(fewKeys: number): Case {
  const createSide = (keys: number): Side => ({
    label: `${formatCount(keys)} keys`,
    build: "present",
    workload: { kind: "trident", keys, state: "changelog" },
    warmUpUnits: toSentences(keys + 2 * fewKeys),
    turnUnits: [toSentences(2.5 * fewKeys)],
    reloads: true,
  });
  return {
    name: "growth",
    title: "Trident with a changelog in SQLite, by the number of keys",
    figures: ["µs a sentence"],
    per: "unit",
    sides: [createSide(fewKeys), { ...createSide(10 * fewKeys), ratioMax: 1.25 }],
  };
}

function createWindowCase(length: number, anchors: "window" | "new"): Case {
  const turn = anchors === "new" ? length : length / 50;
  const workload: Workload = { kind: "window", length, anchors };
  const side = { label: "", workload, warmUpUnits: length + turn, turnUnits: [turn] };
  const anchor = anchors === "new" ? "getNew()" : "the window";
  return {
    name: `window-${anchors === "new" ? "new" : "whole"}`,
    title: `a window of ${formatCount(length)} tuples that slides by ${windowSlide}, acked, anchored to ${anchor}`,
    figures: ["µs a tuple"],
    per: "unit",
    sides: [
      { ...side, build: "earlier" },
      { ...side, build: "present" },
    ],
  };
}

function formatCount(count: number): string {
  return count.toLocaleString("en-US");
}
