/** The contract of an engine: what every topology can rely on. One suite checks it with storm-lab's own commands. */

import assert from "node:assert/strict";
import { globSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { after, before, describe, test } from "node:test";
import { isSoak } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { Engine } from "./engine.ts";
import { checkDrpcCalls } from "./function-case.ts";
import { checkFurtherGroupings, checkLabGroupings } from "./grouping-cases.ts";
import { checkPythonSplit } from "./python-case.ts";
import { checkEventTime, checkKeysAndOffsets, checkTrident } from "./state-cases.ts";
import { checkEndsAfterWait, checkSurvivesKills, isRebalanced } from "./tracked-cases.ts";
import { checkWordCount } from "./word-count-case.ts";

/** Cases by their titles. They run one after another on one cluster. */
export type EngineCases = Readonly<Record<string, (engine: Engine) => Promise<void>>>;

const contract: EngineCases = {
  "the word count counts each word, in one task": checkWordCount,
  "each grouping of lab 3 sends its tuples to the right tasks": checkLabGroupings,
  "the other groupings work too, and unsupported ones are refused": checkFurtherGroupings,
  "a Python process splits sentences, and is replaced when it is killed": checkPythonSplit,
  "functions answer calls": checkDrpcCalls,
  "keys reach the same tasks unchanged, and a FileSpout resumes at its offset": checkKeysAndOffsets,
  "Trident counts exactly once, also through a killed worker": checkTrident,
  "Trident's windows, sessions and joins in event time are exact, also through a killed worker": checkEventTime,
  "every tracked sentence is acked, whatever gets kill -9": checkSurvivesKills,
  "a rebalance changes a topology's workers and executors": isRebalanced,
  "a kill with a wait lets in-flight tuples finish": checkEndsAfterWait,
};

/**
 * Runs the tests on one cluster. `plan` is its cluster.yaml. `further`: engine-specific cases. `isRepeated` selects the
 * contract's cases that other tests have for this engine, and that only the soak runs here.
 */
export function describeEngine(
  name: string,
  plan: string,
  further: EngineCases,
  isRepeated: (check: EngineCases[string]) => boolean,
): void {
  const cases = Object.entries(contract).filter(([, check]) => isSoak || !isRepeated(check));
  describe(name, { skip: interopSkipped }, () => {
    let engine: Engine;
    before(async () => {
      // On its own engine, storm-lab must download Storm itself.
      engine = await Engine.start(plan, plan.includes("engine: apache-storm") ? {} : { installStorm: async () => {} });
    });
    after(() => engine?.lab[Symbol.asyncDispose]());
    for (const [promise, holds] of [...cases, ...Object.entries(further)]) test(promise, () => holds(engine));
    test("no log has the cluster's password", () => checkPassword(engine));
  });
}

async function checkPassword({ lab }: Engine): Promise<void> {
  const [, password] = /auth\.payload: ".*:(\w+)"/.exec(await readFile(lab.getClientYamlPath(), "utf8")) ?? [];
  const logs = globSync(`${lab.getFolder()}/*/logs/**/*.log*`);
  assert.ok(password !== undefined && logs.some((path) => path.endsWith("/worker.log")));
  for (const path of logs) assert.ok(!(await readFile(path, "utf8")).includes(password), path);
}
