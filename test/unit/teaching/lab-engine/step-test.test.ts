import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { pause, type Runtime, waitForAbort } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import type { FolderCheckContext, Lab } from "../../../../src/teaching/lab-engine/index.ts";
import type { Mistake, StepTest } from "../../../../src/teaching/lab-engine/lab.ts";
import { type StageReport, verifyLab } from "../../../../src/teaching/lab-engine/verify.ts";

const folder = "/student";

/** Checks whether a lamp is lit. It is lit if the file `lamp` exists. */
async function isLit({ runtime, folder: where, baselines }: FolderCheckContext) {
  const lit = (await runtime.fs.stat(`${where}/lamp`)) !== null;
  const text = `${lit ? "lit" : "dark"}, before: ${baselines.get("light")}`;
  return {
    met: lit,
    expected: { en: "lit", zh: "" },
    seen: { reason: lit ? undefined : "dark", en: text, zh: "" },
    where: "",
  };
}

/** `lamp` lights the lamp until Ctrl-C, `late-lamp` does so after a moment, and `fail` fails. */
async function runStormLab(runtime: Runtime, [command]: readonly string[]): Promise<number> {
  if (command === "late-lamp") await pause(runtime.timers, 700);
  else if (command !== "lamp") return 1;
  const end = new AbortController();
  runtime.processes.onSignal("SIGINT", () => end.abort());
  await runtime.fs.writeFile(`${folder}/lamp`, new Uint8Array());
  runtime.log.info("the lamp burns");
  await waitForAbort(end.signal);
  await runtime.fs.remove(`${folder}/lamp`);
  return 0;
}

async function verify(test: StepTest, mistakes: readonly Mistake[] = []) {
  const world = new SimulatedWorld({ seed: 1 });
  world.registerProgram("storm-lab", runStormLab);
  const { runtime } = world.start({ host: "desk" });
  const lab: Lab = {
    id: "lamp",
    number: 1,
    folder: "/labs/lamp",
    minutes: 1,
    needs: null,
    mistakes: { light: mistakes },
    steps: [{ id: "light", kind: "do", baseline: async () => "night", check: isLit, test }],
  };
  const stages: StageReport[] = [];
  const context = {
    runtime,
    lab,
    folder,
    env: {},
    portOffset: 0,
    open: () => Promise.reject(new Error("nobody may ask for a cluster")),
    interrupted: new AbortController().signal,
    onManualStep: () => {},
    onStage: (stage: StageReport) => stages.push(stage),
  };
  const verified = runtime.fs.makeDirectory(`${lab.folder}/starter`).then(() => verifyLab(context));
  const isVerified = await world.finish(verified, { what: "the test", deadlineMs: 300_000 });
  const hasBulb =
    (await world.finish(runtime.fs.stat(`${folder}/bulb`), { what: "the file", deadlineMs: 1000 })) !== null;
  return {
    isVerified,
    hasBulb,
    stages: stages.map(({ stage, ok, seen }) => `${stage} ${ok} ${seen}`),
    reasons: stages.map(({ reasons }) => reasons),
    left: world.processes,
  };
}

const lamp = { start: ["lamp"], name: "lamp", ready: /burns/ };

describe("the verification of a lab without a cluster", () => {
  it("keeps a background command running for the check, and stops it at the end", async () => {
    const { isVerified, stages, left } = await verify({ starter: [], fails: "dark", solution: [lamp] });
    assert.deepEqual(stages, ["starter true dark, before: night", "solution true lit, before: night"]);
    assert.ok(isVerified);
    assert.equal(left.length, 1);
  });

  it("stops a command where a student presses Ctrl-C, and writes files", async () => {
    const starter = [lamp, { stop: "lamp" }];
    const { stages } = await verify({ starter, fails: /^dark/, solution: [{ write: "lamp", text: "by hand" }] });
    assert.deepEqual(stages, ["starter true dark, before: night", "solution true lit, before: night"]);
  });

  it("fails when the starter passes the check, or the solution does not", async () => {
    const early = await verify({ starter: [lamp], fails: /^dark/, solution: [] });
    assert.deepEqual([early.isVerified, early.stages], [false, ["starter false lit, before: night"]]);
    assert.equal(early.left.length, 1);
    const never = await verify({ starter: [], fails: /^dark/, solution: [] });
    assert.deepEqual(never.stages.at(-1), "solution false dark, before: night");
  });

  it("tries a partly correct answer before the solution, and then restores its files", async () => {
    const mistake = { name: "buys a bulb", actions: [{ write: "bulb", text: "" }], fails: /^dark/ };
    const { isVerified, stages, hasBulb } = await verify({ fails: /^dark/, solution: [lamp] }, [mistake]);
    assert.deepEqual(stages.slice(1), [
      'mistake "buys a bulb" true dark, before: night',
      "solution true lit, before: night",
    ]);
    assert.deepEqual([isVerified, hasBulb], [true, false]);
  });

  it("fails when a partly correct answer passes, or fails with an unexpected message", async () => {
    const test = { fails: /^dark/, solution: [lamp] };
    const passes = await verify(test, [{ name: "it", actions: [lamp], fails: /./ }]);
    assert.deepEqual([passes.isVerified, passes.stages.at(-1)], [false, 'mistake "it" false lit, before: night']);
    const other = await verify(test, [{ name: "it", actions: [], fails: "dim" }]);
    assert.deepEqual(other.reasons, [undefined, ["dark"]]);
    assert.deepEqual([other.isVerified, other.stages.at(-1)], [false, 'mistake "it" false dark, before: night']);
  });

  it("fails when a partly correct answer passes shortly after it got the expected message", async () => {
    const late = { name: "it", actions: [{ start: ["late-lamp"], name: "lamp" }], fails: /^dark/ };
    assert.equal(
      (await verify({ fails: /^dark/, solution: [] }, [late])).stages.at(-1),
      'mistake "it" false lit, before: night',
    );
  });

  it("does not time out when `holdMs` is longer than the stage's time limit", async () => {
    const slow = { name: "it", actions: [], fails: /^dark/, holdMs: 130_000 };
    assert.ok((await verify({ fails: /^dark/, solution: [lamp] }, [slow])).isVerified);
  });

  it("rejects when a command fails, exits before it is ready, or is stopped without being started", async () => {
    const failed = { code: "SL-LAB-VERIFY" };
    await assert.rejects(verify({ starter: [["fail"]], fails: /^dark/, solution: [] }), failed);
    const early = { start: ["fail"], name: "it", ready: /ready/ };
    await assert.rejects(verify({ starter: [early], fails: /^dark/, solution: [] }), failed);
    await assert.rejects(verify({ starter: [{ stop: "lamp" }], fails: /^dark/, solution: [] }), failed);
  });

  it("reports a timeout, not a faulty lab, if a command is still running but not yet ready", async () => {
    const starter = [{ ...lamp, ready: /warm/ }];
    await assert.rejects(verify({ starter, fails: /^dark/, solution: [] }), { code: "SL-LAB-VERIFY-TIMEOUT" });
  });
});
