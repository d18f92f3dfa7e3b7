/** Checks how cluster.yaml and the teacher's variable decide a cluster's idle limit. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { describeIdleLimit, parseIdleLimitMs, resolveIdleLimit } from "../../../provision/cluster/idle-limit.ts";
import { parseClusterFile } from "../../../provision/cluster/read-cluster-file.ts";
import { formatClusterFile } from "../../../provision/cluster/template.ts";

const onHosts = "target: ssh\nhosts: [a, b, c]\n";
const onlyApache = "engine: apache-storm\nzookeeper: apache\nui: { count: 0 }\ndrpc: { count: 0 }\n";

it("takes the idle limit from cluster.yaml, then from the variable, and says when the variable is ignored", async () => {
  const cases = [
    ["", undefined, "off", /^$/],
    ["", "2h", "2h", /idle for 2h \(STORM_LAB_IDLE_STOP\)/],
    ["idleStop: 1d", "2h", "1d", /idle for 1d \(idleStop\)/],
    ["idleStop: off", "2h", "off", /^$/],
    ["", "120", "off", /^Ignoring \w+=120: .* a duration/],
    [onHosts, "2h", "off", /^Ignoring .* local clusters/],
    [onlyApache, "2h", "off", /^Ignoring .* local clusters/],
  ] as const;
  for (const [text, variable, limit, notice] of cases) {
    const spec = await parseClusterFile(text, "cluster.yaml");
    assert.equal(resolveIdleLimit(spec, { STORM_LAB_IDLE_STOP: variable }), limit);
    assert.match(describeIdleLimit(spec, { STORM_LAB_IDLE_STOP: variable })?.en ?? "", notice);
    assert.equal((await parseClusterFile(formatClusterFile(spec), null)).idleStop, spec.idleStop);
  }
  assert.deepEqual(["90m", "2h", "1d", "off", "0s"].map(parseIdleLimitMs), [
    5_400_000,
    7_200_000,
    86_400_000,
    null,
    null,
  ]);
});

it("refuses an idleStop that is invalid or would have no effect", async () => {
  await assert.rejects(parseClusterFile("idleStop: 120", "cluster.yaml"), /idleStop must be a duration/);
  for (const text of [onHosts, onlyApache, "target: containers\n"])
    await assert.rejects(
      parseClusterFile(`${text}idleStop: 2h`, "cluster.yaml"),
      /idleStop requires target: processes/,
    );
});
