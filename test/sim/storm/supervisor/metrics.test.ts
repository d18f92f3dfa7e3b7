/** Tests a supervisor's metrics for Prometheus: its slots, and the workers that it has started and ended. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { scrapeMetrics, sumSamples } from "../../../kit/prometheus.ts";
import { SupervisorFixture } from "./supervisor-fixture.ts";

it("a supervisor's metrics report its slots' states, and why workers were ended", async () => {
  const fixture = new SupervisorFixture(1);
  await fixture.zk.waitUntilHealthy();
  fixture.startSupervisor("s1");
  const { runtime } = fixture.world.start({ host: "prometheus" });
  const waitForMetrics = (
    what: string,
    is: (sum: (name: string, labels?: Record<string, string>) => number) => boolean,
  ) =>
    fixture.finish(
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
  await fixture.world.until(() => fixture.logs.some((line) => line.includes("Starting supervisor")), {
    what: "it runs",
  });
  const waitForRegistration = async () => {
    while ((await fixture.state.listSupervisorIds()).length === 0)
      await new Promise<void>((resolve) => fixture.world.at(fixture.world.nowMs + 100, resolve));
    await fixture.rememberSupervisors();
  };
  await fixture.finish(waitForRegistration(), "it has registered");
  await fixture.finish(fixture.assign("wc-1-1", [{ host: "s1", port: 6700, executors: [[1, 1]] }]), "assigned");
  const first = await waitForMetrics("a worker", (sum) => sum("slots", { state: "RUNNING" }) === 1);
  assert.equal(sumSamples(first, "storm_supervisor_workers_launched_total"), 1);
  assert.equal(sumSamples(first, "storm_supervisor_slots"), 3);
  assert.equal(sumSamples(first, "storm_supervisor_workers_killed_total"), 0);

  const getWorkerPid = () => fixture.listWorkers("s1")[0]?.process.pid ?? 0;
  fixture.world.kill(getWorkerPid());
  await waitForMetrics("a worker that died", (sum) => sum(...toKilledMetric("process-exit")) === 1);
  await waitForMetrics("another one", (sum) => sum("slots", { state: "RUNNING" }) === 1);
  fixture.world.pause(getWorkerPid());
  const hung = await waitForMetrics("a silent worker", (sum) => sum(...toKilledMetric("hb-timeout")) === 1);
  assert.equal(sumSamples(hung, "storm_supervisor_worker_start_timed_out_total"), 0);
  await waitForMetrics("a third one", (sum) => sum("slots", { state: "RUNNING" }) === 1);
  await fixture.finish(fixture.unassign("wc-1-1"), "unassigned");
  const last = await waitForMetrics("its end", (sum) => sum("slots", { state: "EMPTY" }) === 3);
  assert.equal(sumSamples(last, "storm_supervisor_workers_killed_total", { reason: "assignment-changed" }), 1);
  assert.equal(sumSamples(last, "storm_supervisor_workers_killed_total"), 3, "each once, whatever ended it");
  assert.equal(sumSamples(last, "storm_supervisor_workers_launched_total"), 3);
});
