/** Tests what the dashboard shows and does while the ui daemon is down. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { buildHealthReport } from "../../../src/storm/health/index.ts";
import type { ClusterModel } from "../../../src/tui/dashboard/model.ts";
import { withDaemons, withTopology } from "../../kit/health-facts.ts";
import { pressKeys, renderScreen, smallest } from "./dashboard-driver.ts";
import { recordedModel } from "./recorded-model.ts";

const facts = withDaemons(
  /./,
  { process: "stopped", responds: false },
  { ...withTopology(), summary: null, topologies: [] },
);
const stopped: ClusterModel = {
  ...recordedModel,
  connection: "disconnected",
  lastReceivedMs: 0,
  failure: { en: "ECONNREFUSED", zh: "ECONNREFUSED" },
  commands: [],
  health: buildHealthReport(facts, "--cluster classroom"),
  healthSource: "own",
};

describe("the dashboard of a stopped cluster", () => {
  it("leads with the cause in every view, and shows nothing outdated", () => {
    for (const key of ["1", "2", "3", "5", "7"]) {
      const { state } = pressKeys([key]);
      const screen = renderScreen(stopped, state, smallest);
      assert.match(screen, /not connected[\s\S]*✗ the cluster is stopped[\s\S]*[Pp]ress S/);
      assert.doesNotMatch(screen, /ECONNREFUSED|ACTIVE|No topolog/);
      assert.match(renderScreen(stopped, state, smallest, "zh"), /集群已停止[\s\S]*按 S/);
    }
  });

  it("starts it with one key, unless it is read-only or nothing is stopped", () => {
    const { state } = pressKeys([]);
    assert.deepEqual(pressKeys(["S"], state, stopped).effects, [
      { kind: "run", args: ["up", "--cluster", "classroom"] },
    ]);
    assert.deepEqual(pressKeys(["R", "S"], state, stopped).effects, []);
    assert.deepEqual(pressKeys(["S"]).effects, []);
  });
});
