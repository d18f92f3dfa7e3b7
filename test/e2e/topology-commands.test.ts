/**
 * Tests `list`, `kill`, `activate`, `deactivate`, `rebalance` and `get-errors`, with a running nimbus and without one.
 */

import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import { serveThrift } from "../../src/network/rpc/index.ts";
import { Nimbus } from "../../src/platform/wire/thrift/index.ts";
import { createTemporaryDirectory, findFreePort, startStormLab, textPattern, timeouts } from "../kit/index.ts";
import { buildWordCountThrift } from "../kit/word-count-thrift.ts";
import { assertThreeLines } from "./local-runs.ts";
import { NimbusProcess } from "./nimbus-process.ts";
import { errorLabels } from "./output-patterns.ts";
import { runtime, ZooKeeperProcess } from "./zookeeper-process.ts";

async function run(args: readonly string[], exitCode = 0): Promise<string> {
  await using child = startStormLab(args, { env: { NO_COLOR: "1" } });
  await child.assertExit(exitCode, timeouts.command);
  return exitCode === 0 ? child.stdout : child.stderr;
}

describe("the topology commands", () => {
  it("print and do the same as Storm's commands", async () => {
    await using folder = await createTemporaryDirectory();
    const zookeeper = await ZooKeeperProcess.prepare(folder, [
      "clientPortAddress=127.0.0.1",
      "admin.enableServer=false",
    ]);
    await using _zk = await zookeeper.waitUntilServing();
    const nimbus = await NimbusProcess.prepare(folder, zookeeper.clientPort);
    await using _nimbus = await nimbus.waitUntilLeader();
    // Scripts that were written for Storm read these lines, so the English ones must be Storm's own.
    const on = (command: string, ...args: string[]) => [command, "--config", nimbus.config, "--lang", "en", ...args];
    const assertRefused = async (code: string, exitCode: number, command: string, ...args: string[]) =>
      assertThreeLines(await run([command, "--config", nimbus.config, ...args], exitCode), code);
    const fetchStatuses = async () =>
      (await run(on("list")))
        .split("\n")
        .slice(2, -1)
        .map((row) => row.split(/ +/).slice(0, 2).join(" "));

    assert.equal(await run(on("list")), "No topologies running.\n");
    assert.equal(await run(on("list", "-o", "json")), "[]\n");
    await nimbus.submit("wc", buildWordCountThrift(), { "topology.workers": 2 });
    await nimbus.submit("wc2", buildWordCountThrift());
    const [head, rule, ...rows] = (await run(on("list"))).split("\n");
    const columns =
      "Topology_name        Status     Num_tasks  Num_workers  Uptime_secs  Topology_Id          Owner               ";
    assert.equal(head, columns);
    assert.equal(rule, "-".repeat(88));
    assert.match(rows[0] ?? "", /^wc {19}ACTIVE {5}0 {10}0 {12}\d+ +wc-1-\d+ +\w+ +$/);
    const [first] = JSON.parse(await run(on("list", "--output", "json"))) as { name: string }[];
    assert.equal(first?.name, "wc");

    assert.equal(await run(on("deactivate", "wc")), "Deactivated topology: wc\n");
    assert.deepEqual(await fetchStatuses(), ["wc INACTIVE", "wc2 ACTIVE"]);
    assert.equal(await run(on("activate", "wc")), "Activated topology: wc\n");
    assert.deepEqual(await fetchStatuses(), ["wc ACTIVE", "wc2 ACTIVE"]);
    assert.equal(await run(on("get-errors", "wc", "-o", "json")), '{"Comp-Errors":{},"Topology Name":"wc"}\n');
    assert.equal(await run(on("get-errors", "no", "-o", "json")), '{"Failure":"No topologies running with name no"}\n');

    assert.equal(
      await run(on("rebalance", "wc", "-w", "600", "-n", "3", "-e", "split=1")),
      "Topology wc is rebalancing\n",
    );
    assert.deepEqual(await fetchStatuses(), ["wc REBALANCING", "wc2 ACTIVE"]);
    await assertRefused("SL-STORM-INVALID-TOPOLOGY", 11, "rebalance", "wc2", "-e", "nope=1");
    for (const wrong of [
      ["-e", "split"],
      ["-n", "0"],
      ["-r", "[]"],
      ["-t", "{"],
    ])
      await assertRefused("SL-COMMAND-VALUE", 2, "rebalance", "wc2", ...wrong);

    assert.equal(await run(on("remoteconfvalue", "nimbus.thrift.port")), `nimbus.thrift.port: ${nimbus.port}\n`);
    await assertRefused("SL-CONF-KEY", 2, "remoteconfvalue", "nimbus.thrift.prt");
    const sent = "Log config ROOT=DEBUG, a.b=reset is sent for topology wc\n";
    assert.equal(await run(on("set_log_level", "wc", "-l", "ROOT=DEBUG:30", "-r", "a.b")), sent);
    const [{ id = "" } = {}] = await nimbus.call((calls) => calls.getTopologySummaries());
    const { named_logger_level } = await nimbus.call((calls) => calls.getLogConfig({ name: id }));
    const root = named_logger_level?.get("ROOT");
    assert.deepEqual([root?.target_log_level, root?.reset_log_level_timeout_secs], ["DEBUG", 30]);
    await assertRefused("SL-COMMAND-VALUE", 2, "set_log_level", "wc", "-l", "ROOT=LOUD");
    await assertRefused("SL-STORM-NOT-ALIVE", 11, "set_log_level", "none", "-l", "ROOT=INFO");
    assert.match(await run(on("monitor", "wc")), /^Available components for wc :\n-{18}\n/);
    await assertRefused("SL-MONITOR-COMPONENT", 2, "monitor", "wc", "-m", "nope");

    await assertRefused("SL-STORM-NOT-ALIVE", 11, "kill", "none");
    await assertRefused("SL-COMMAND-VALUE", 2, "kill", "wc", "-w", "soon");
    assert.match(await run(on("kill", "-i", "none", "wc", "-w", "600"), 7), /^SL-STORM-NOT-ALIVE .*none/);
    assert.equal(await run(on("kill", "wc2", "-w", "600")), "Killed topology: wc2\n");
    assert.deepEqual(await fetchStatuses(), ["wc KILLED", "wc2 KILLED"]);
  });

  it("monitor a component's throughput until Ctrl-C", async () => {
    const port = await findFreePort();
    let emitted = 0;
    const respond = () => {
      emitted += 100;
      const stats = {
        emitted: new Map([[":all-time", new Map([["default", emitted]])]]),
        transferred: new Map(),
        specific: { spout: { acked: new Map(), failed: new Map(), complete_ms_avg: new Map() } },
        rate: 1,
      };
      const executor = { component_id: "lines", host: "n", port: 1, uptime_secs: 1, stats };
      const executors = [1, 2].map((task) => ({ ...executor, executor_info: { task_start: task, task_end: task } }));
      return { id: "wc-1-1", name: "wc", uptime_secs: 1, executors, status: "ACTIVE", errors: new Map() };
    };
    const host = "127.0.0.1";
    await using _nimbus = await serveThrift({
      runtime,
      host,
      port,
      service: Nimbus,
      handlers: {
        getLeader: () => ({ host, port, uptime_secs: 1, isLeader: true, version: "2.8.8" }),
        getTopologyInfoByNameWithOpts: respond,
      },
    });
    const there = ["-c", `nimbus.seeds=["${host}"]`, "-c", `nimbus.thrift.port=${port}`];
    await using child = startStormLab(["monitor", "wc", ...there, "-m", "lines", "-i", "1"], {
      env: { NO_COLOR: "1" },
    });
    await child.waitForLine(/^wc\tlines\t2\tdefault\t[1-9]\d*\t200\t0\.\d+$/, timeouts.command);
    child.signal("SIGINT");
    await child.assertExit(130, timeouts.command);
    const [head, first] = child.stdout.split("\n");
    assert.equal(head, "topology\tcomponent\tparallelism\tstream\ttime-diff ms\temitted\tthroughput (Kt/s)");
    assert.equal(first, "wc\tlines\t2\tdefault\t0\t200\t0");
    assert.equal(child.stderr, "");
  });

  it("print a three-line error when no nimbus is reachable", async () => {
    const there = ["-c", 'nimbus.seeds=["127.0.0.1"]', "-c", `nimbus.thrift.port=${await findFreePort()}`];
    const stderr = await run(["list", ...there, "-c", "storm.nimbus.retry.times=0"], 4);
    assertThreeLines(stderr, "SL-NIMBUS-LEADER-NOT-FOUND");
    assert.match(stderr, /\[127\.0\.0\.1\]/);
    const patient = await run(
      ["list", ...there, "-c", "storm.nimbus.retry.times=1", "-c", "storm.nimbus.retry.interval.millis=1"],
      4,
    );
    assert.match(patient, textPattern(commandTexts.askingAgain, { seconds: "0.0" }));
  });

  it("time out with an error when nimbus accepts connections but does not respond", async () => {
    // Accept connections but never respond, like a paused process.
    await using server = createServer((socket) => socket.resume()).listen(0, "127.0.0.1");
    await once(server, "listening");
    const { port } = server.address() as AddressInfo;
    const there = ["-c", 'nimbus.seeds=["127.0.0.1"]', "-c", `nimbus.thrift.port=${port}`];
    const stderr = await run(["list", ...there, "-c", "storm.nimbus.retry.times=0"], 4);
    assertThreeLines(stderr, "SL-NIMBUS-LEADER-NOT-FOUND");
    assert.match(stderr, new RegExp(`${errorLabels.why} +127.0.0.1:${port} (?!.*ECONN)`));
  });
});
