/** Finds a scenario by its name, and plays it. */
import type { Language } from "../../platform/i18n/index.ts";
import { playDrpc } from "./drpc.ts";
import { playExactlyOnce } from "./exactly-once.ts";
import { Transcript } from "./transcript.ts";
import { playGroupings, playWordCount } from "./word-count.ts";
import { playZab } from "./zab.ts";

const scenarios = {
  "word-count": playWordCount,
  groupings: playGroupings,
  "exactly-once": playExactlyOnce,
  drpc: playDrpc,
  zab: playZab,
};

export type ScenarioName = keyof typeof scenarios;

/** Runs a scenario and returns its transcript. */
export async function playScenario(name: ScenarioName, seed: number, language: Language): Promise<readonly string[]> {
  const transcript = new Transcript(language);
  await scenarios[name](transcript, seed);
  return transcript.lines;
}
