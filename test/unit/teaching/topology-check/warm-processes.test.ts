import assert from "node:assert/strict";
import { it } from "node:test";
import {
  ProcessChoice,
  readsClock,
  usesProcessState,
} from "../../../../src/teaching/topology-check/java/warm-processes.ts";
import type { RunRecord } from "../../../../src/teaching/topology-check/runner.ts";

/**
 * Does two runs, and returns the kinds of process that they used: warm (reused) or new. `errors` gives the exception
 * that occurs in each kind.
 */
async function listKinds(errors: { warm?: string | Error; new?: string }): Promise<string> {
  const choice = new ProcessChoice("warm");
  const kinds: string[] = [];
  const runIn = async (kind: "warm" | "new"): Promise<RunRecord> => {
    kinds.push(kind);
    const text = errors[kind];
    if (text instanceof Error) throw text;
    const events = text === undefined ? [] : [{ task: 1, kind: "error", text } as const];
    return { tasks: [], events, ending: "complete", limitedSpouts: [], stored: {} };
  };
  for (let run = 0; run < 2; run++) await choice.run(new AbortController().signal, runIn);
  return kinds.join(" ");
}

it("runs reuse warm processes, unless that causes an exception that new processes do not have", async () => {
  assert.equal(await listKinds({}), "warm warm");
  assert.equal(await listKinds({ warm: "no price", new: "no price" }), "warm new warm");
  assert.equal(await listKinds({ warm: "no class" }), "warm new new");
  assert.equal(await listKinds({ warm: new Error("no class") }), "warm new new");
});

it("a program's calls show whether it reads a clock, or uses the state of its process", () => {
  const judge = (call: string) =>
    [readsClock, usesProcessState].filter((has) => has({ own: new Set([call]), libraries: new Set() }));
  assert.deepEqual(judge("java/time/Instant.now:()Ljava/time/Instant;"), [readsClock]);
  assert.deepEqual(judge("java/util/Locale.setDefault:(Ljava/util/Locale;)V"), [usesProcessState]);
  assert.deepEqual(judge("org/apache/storm/utils/Time.sleep:(J)V"), []);
  assert.deepEqual(judge("java/util/Date.<init>:(J)V"), []);
});
