/**
 * Solves labs while the cluster, the commands and the checks share a quarter of a core, and examines the result of
 * every check. By default it does the first step of lab 2. STORM_LAB_CASES names whole labs, such as `acking,drpc`.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { loadCluster, type ProvisionContext } from "../../../provision/index.ts";
import { must } from "../../../src/platform/base/index.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import {
  type Check,
  type ClusterLab,
  type ExpectedFailure,
  type Lab,
  LabCluster,
  type LabStep,
  matchesFailure,
  runAndExplain,
  type StageReport,
  type StepResult,
  verifyLab,
} from "../../../src/teaching/lab-engine/index.ts";
import { createClusterHome } from "../../e2e/cluster-processes.ts";
import { limitCpu } from "../../hosts/cpu-quota.ts";
import { getStormLabCommand } from "../../kit/index.ts";
import { builtInLabs } from "../../kit/labs.ts";
import { interopSkipped } from "../interop.ts";
import { warmHome } from "../warm-home.ts";

const wholeLabs = process.env.STORM_LAB_CASES?.split(",");
const skip = interopSkipped || (process.getuid?.() !== 0 && "needs root, for a cgroup");

/** The only reasons, besides an unfinished check, allowed for a correct step. They report progress, not mistakes. */
const progress: ExpectedFailure = [
  ...[
    "no-supervisors",
    "one-supervisor",
    "no-leader",
    "nothing-counted",
    "too-few-workers",
    "missing-words",
    "no-call-affected",
  ],
  ...[0, 1].map((running) => ({ reason: "workers-not-back", values: [running, 2] })),
  { reason: "no-error", values: ["wordcount2", "ACTIVE"] },
  "counts-behind",
];

describe("a lab on a quarter of a core", { skip }, () => {
  for (const id of wholeLabs ?? ["word-count"])
    it(`gives no wrong verdict: lab ${id}`, async (t) => {
      const found = must(
        builtInLabs.find((each) => each.id === id),
        `lab ${id}`,
      );
      // Lab 1 has no code of the student's, so it is the same in both languages.
      const lab = (found.java ?? found) as Lab & ClusterLab;
      await using cluster = await createClusterHome();
      const { home } = cluster;
      await warmHome(home);
      // Give commands, daemons and checks a student's normal timeouts. Only the test itself waits longer.
      Object.assign(process.env, { STORM_LAB_HOME: home, STORM_LAB_TIMEOUT_FACTOR: "1" });
      const program = getStormLabCommand();
      const real = createRealRuntime({ name: "test", self: { command: program }, level: "error" });
      const withFactor = (timeoutFactor: number) => ({ ...real, timers: { ...real.timers, timeoutFactor } });
      const runtime = withFactor(1);
      // A cluster on this machine has no hosts to log in to.
      const context = { runtime, home, program, hosts: { enter: async () => false } } as unknown as ProvisionContext;
      const results: StepResult[] = [];
      const record =
        (step: LabStep, check: Check): Check =>
        async (given) => {
          const checking = check({ ...given, runtime });
          const explained = await runAndExplain(lab, step, given, () => checking);
          results.push(explained);
          return checking.catch(() => explained);
        };
      const wrong: string[] = [];
      const onStage = ({ step, stage, ok, seen }: StageReport) => {
        const all = results.splice(0);
        const verdicts = all.filter(({ isUnfinished }) => isUnfinished !== true);
        const isWrong = ({ met, seen }: StepResult) =>
          stage === "solution" ? !met && !matchesFailure(seen, progress) : met;
        const texts = new Set([...verdicts.filter(isWrong).map((each) => each.seen.en), ...(ok ? [] : [seen])]);
        wrong.push(...[...texts].map((text) => `${step} ${stage}: ${text}`));
        t.diagnostic(`${step} ${stage}: ${all.length} checks, ${all.length - verdicts.length} did not finish; ${seen}`);
      };
      const steps = (wholeLabs === undefined ? lab.steps.slice(0, 1) : lab.steps).map((step) =>
        step.check === undefined ? step : { ...step, check: record(step, step.check) },
      );
      await using quota = limitCpu(0.25);
      try {
        await cluster.run(["up", "--yes", "--ports", "free"]);
        await verifyLab({
          runtime: withFactor(5),
          lab: { ...lab, steps },
          folder: cluster.directory.join("lab"),
          env: {},
          portOffset: 0,
          intervalMs: 2000,
          open: async () => new LabCluster(context, await loadCluster(context, "classroom"), t.signal),
          interrupted: t.signal,
          onStage,
          onManualStep: () => assert.fail("these labs need no person"),
        });
      } finally {
        // Remove the cluster first, because the cgroup can be removed only when it is empty.
        await cluster.run(["down", "--yes"]);
      }
      assert.ok(quota.countThrottles() > 0, "the quota has limited the processes");
      assert.deepEqual(wrong, []);
    });
});
