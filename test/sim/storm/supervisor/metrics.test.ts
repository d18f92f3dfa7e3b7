/** Tests a supervisor's metrics for Prometheus: its slots, and the workers that it has started and ended. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { scrapeMetrics, sumSamples } from "../../../kit/prometheus.ts";
import { SupervisorFixture } from "./supervisor-fixture.ts";

it("a supervisor's metrics report its slots' states, and why workers were ended", async () => {
  const stage = new SupervisorFixture(1);
  await stage.zk.waitUntilHealthy();
  stage.startSupervisor("s1");
  const { runtime } = stage.world.start({ host: "prometheus" });
  const waitForMetrics = (
    what: string,
    is: (sum: (name: string, labels?: Record<string, string>) => number) => boolean,
  ) =>
    stage.finish(
      (async () => {
        for (;;) {
          const read = await scrapeMetrics(runtime, "s1", 7020).catch(() => new Map());
          if (is((name, labels) => sumSamples(read, `storm_supervisor_${name}`, labels))) return read;
          await new Promise<void>((resolve) => runtime.timers.after(500, resolve));
        }
      })(),
      what,
    );
  const toKilledMetric = (reason: string) => ["workers_killed_total", { reason }] as const;

  await waitForMetrics("three empty slots", (sum) => sum("slots", { state: "EMPTY" }) === 3);
  await stage.world.until(() => stage.logs.some((line) => line.includes("Starting supervisor")), { what: "it runs" });
  const waitForRegistration = async () => {
    while ((await stage.state.listSupervisorIds()).length === 0)
      await new Promise<void>((resolve) => stage.world.at(stage.world.nowMs + 100, resolve));
    await stage.rememberSupervisors();
  };
  await stage.finish(waitForRegistration(), "it has registered");
  await stage.finish(stage.assign("wc-1-1", [{ host: "s1", port: 6700, executors: [[1, 1]] }]), "assigned");
  const first = await waitForMetrics("a worker", (sum) => sum("slots", { state: "RUNNING" }) === 1);
  assert.equal(sumSamples(first, "storm_supervisor_workers_launched_total"), 1);
  assert.equal(sumSamples(first, "storm_supervisor_slots"), 3);
  assert.equal(sumSamples(first, "storm_supervisor_workers_killed_total"), 0);

  const getWorkerPid = () => stage.listWorkers("s1")[0]?.process.pid ?? 0;
  stage.world.kill(getWorkerPid());
  await waitForMetrics("a worker that died", (sum) => sum(...toKilledMetric("process-exit")) === 1);
  await waitForMetrics("another one", (sum) => sum("slots", { state: "RUNNING" }) === 1);
  stage.world.pause(getWorkerPid());
  const hung = await waitForMetrics("a silent worker", (sum) => sum(...toKilledMetric("hb-timeout")) === 1);
  assert.equal(sumSamples(hung, "storm_supervisor_worker_start_timed_out_total"), 0);
  await waitForMetrics("a third one", (sum) => sum("slots", { state: "RUNNING" }) === 1);
  await stage.finish(stage.unassign("wc-1-1"), "unassigned");
  const last = await waitForMetrics("its end", (sum) => sum("slots", { state: "EMPTY" }) === 3);
  assert.equal(sumSamples(last, "storm_supervisor_workers_killed_total", { reason: "assignment-changed" }), 1);
  assert.equal(sumSamples(last, "storm_supervisor_workers_killed_total"), 3, "each once, whatever ended it");
  assert.equal(sumSamples(last, "storm_supervisor_workers_launched_total"), 3);
});
