import assert from "node:assert/strict";
import { appendFile, readFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { createRealRuntime } from "../../../../src/runtime/index.ts";
import { applyEvent, type LabEvent, noProgress } from "../../../../src/teaching/lab-engine/progress.ts";
import { ProgressFile } from "../../../../src/teaching/lab-engine/progress-file.ts";
import { createTemporaryDirectory } from "../../../kit/index.ts";

const lab = "five-minutes";
const started = {
  v: 2,
  atMs: 1,
  lab,
  event: "started",
  folder: "/f",
  cluster: null,
  contentHash: "abc",
  portOffset: 0,
} as const;
const begun = { v: 2, atMs: 2, lab, event: "step-started", step: "up", baseline: [7] } as const;

function applyEvents(...events: readonly LabEvent[]) {
  return events.reduce(applyEvent, noProgress).labs.get(lab);
}

describe("progress in a lab", () => {
  it("is at the step that began last, and keeps that step's baseline", () => {
    const progress = applyEvents(started, begun);
    assert.equal(progress?.step, "up");
    assert.deepEqual(progress?.steps.get("up")?.baseline, [7]);
  });

  it("marks a step done at its first passed check, even if a later check fails", () => {
    const check = (atMs: number, met: boolean) =>
      ({ v: 2, atMs, lab, event: "checked", step: "up", met, seen: "x", seenZh: "x" }) as const;
    assert.equal(applyEvents(started, begun, check(3, false))?.steps.get("up")?.doneMs, null);
    assert.equal(applyEvents(started, begun, check(3, true), check(4, false))?.steps.get("up")?.doneMs, 3);
  });

  it("keeps a prediction and hints, and only the hints after a step is reset", () => {
    const events: LabEvent[] = [
      started,
      begun,
      { v: 2, atMs: 3, lab, event: "hinted", step: "up", hint: 2 },
      { v: 2, atMs: 4, lab, event: "predicted", step: "up", answer: "b" },
    ];
    assert.equal(applyEvents(...events)?.steps.get("up")?.prediction, "b");
    const again = applyEvents(...events, { v: 2, atMs: 5, lab, event: "step-reset", step: "up" })?.steps.get("up");
    assert.deepEqual([again?.prediction, again?.doneMs, again?.hints, again?.startedMs], [null, null, 2, 5]);
  });

  it("resumes at the same step when the lab is started again, and is cleared by a reset", () => {
    assert.equal(applyEvents(started, begun, { ...started, atMs: 9, folder: "/g" })?.step, "up");
    assert.equal(applyEvents(started, begun, { ...started, atMs: 9, folder: "/g" })?.folder, "/g");
    assert.equal(applyEvents(started, begun, { v: 2, atMs: 9, lab, event: "lab-reset" })?.step, null);
  });

  it("ignores events of a lab that was never started", () => {
    assert.equal(applyEvents(begun), undefined);
  });
});

describe("the progress file", () => {
  it("is read back correctly despite a line that a crash has torn", async () => {
    await using directory = await createTemporaryDirectory();
    const runtime = createRealRuntime({ name: "test", self: { command: [] } });
    const file = await ProgressFile.open(runtime, directory.join("labs"));
    await file.add({ lab, event: "started", folder: "/f", cluster: "c", contentHash: "abc", portOffset: 0 });
    await appendFile(file.path, '{"v":1,"event":"step-be');
    await file.add({ lab, event: "step-started", step: "up" });
    const again = await ProgressFile.open(runtime, directory.join("labs"));
    assert.equal(again.progress.labs.get(lab)?.step, "up");
    assert.equal(again.progress.current, lab);
    assert.equal((await readFile(file.path, "utf8")).split("\n").filter((line) => line.startsWith("{")).length, 3);
  });
});
