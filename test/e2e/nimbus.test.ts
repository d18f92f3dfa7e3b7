/**
 * Tests `storm-lab nimbus` with real processes: it is killed and started again, another one takes over,
 * and clients misbehave.
 */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { createConnection } from "node:net";
import { test } from "node:test";
import { createTemporaryDirectory, eventually, type RunningProcess, startStormLab, timeouts } from "../kit/index.ts";
import { buildWordCountThrift } from "../kit/word-count-thrift.ts";
import { NimbusProcess } from "./nimbus-process.ts";
import { ZooKeeperProcess } from "./zookeeper-process.ts";

const lines = ["clientPortAddress=127.0.0.1", "admin.enableServer=false"];

test("a nimbus killed with kill -9 recovers its topologies and pending kills on restart", async () => {
  await using folder = await createTemporaryDirectory();
  const zookeeper = await ZooKeeperProcess.prepare(folder, lines);
  await using _zk = await zookeeper.waitUntilServing();
  const nimbus = await NimbusProcess.prepare(folder, zookeeper.clientPort);
  await using first = await nimbus.waitUntilLeader();
  await nimbus.submit("wc", buildWordCountThrift(), { "topology.workers": 2 });
  await nimbus.submit("dying", buildWordCountThrift());
  await nimbus.call((calls) => calls.killTopologyWithOpts({ name: "dying", options: { wait_secs: 5 } }));
  await first.kill();
  await using second = await nimbus.waitUntilLeader();
  await second.waitForLine(/Topology wc-1-\d+: /, timeouts.process);
  const summaries = await nimbus.call((calls) => calls.getTopologySummaries());
  const [wc, dying] = [...summaries].sort((a, b) => (a.name < b.name ? 1 : -1));
  assert.deepEqual([wc?.name, wc?.status, dying?.name, dying?.status], ["wc", "ACTIVE", "dying", "KILLED"]);
  assert.match(wc?.sched_status ?? "", /no supervisor|slot/i);
  await second.waitForLine(/Killing topology: dying-/, timeouts.process);
  second.signal("SIGTERM");
  assert.notEqual((await second.exit(timeouts.process)).code, 0, "it says that it was interrupted");
  assert.match(second.stderr, /Shut down master/);
});

test("a scheduler file cannot crash nimbus, is reported with its error's line, and cannot come from a client", async () => {
  await using folder = await createTemporaryDirectory();
  const zookeeper = await ZooKeeperProcess.prepare(folder, lines);
  await using _zk = await zookeeper.waitUntilServing();
  const write = (body: string, file = "mine.ts") =>
    writeFile(folder.join(file), `export function schedule(_: unknown, all: { id: string }[]) {\n  ${body}\n}\n`);
  const none = "return Object.fromEntries(all.map(({ id }) => [id, []]));";
  await write(none);
  await write('throw new Error("the code of a client");', "theirs.ts");
  const nimbus = await NimbusProcess.prepare(folder, zookeeper.clientPort, "nimbus", {
    "storm.scheduler": "./mine.ts",
  });
  await using running = await nimbus.waitUntilLeader();
  await nimbus.submit("wc", buildWordCountThrift(), { "storm.scheduler": folder.join("theirs.ts") });
  for (const [body, expected] of [
    [none, /^\D+ 0 \D+ 1 \D+$/],
    ["return all[7].id;", /slots .* DefaultScheduler: mine\.ts:2 .*Cannot read/],
    ["for (;;) all.reverse();", /DefaultScheduler: mine\.ts:2 [^:]+$/],
    ["return {;", /DefaultScheduler: mine\.ts:2 .*: .*;/],
    ["process.exit(1);", /DefaultScheduler: mine\.ts \D+$/],
    ["return {};", /DefaultScheduler: .* wc-1-/],
    [`console.log("it is me"); ${none}`, /^\D+ 0 \D+ 1 \D+$/],
  ] as const) {
    await write(body);
    const fetchStatus = async () => (await nimbus.call((calls) => calls.getTopologySummaries()))[0]?.sched_status ?? "";
    await eventually(
      async () => expected.test(await fetchStatus()) || undefined,
      timeouts.cluster,
      `the status ${expected}`,
    );
    const detail = (await nimbus.call((calls) => calls.getTopologySummaries()))[0]?.sched_detail;
    assert.equal(detail?.isWithheld, body.endsWith(none));
    assert.equal(detail.failure === undefined, body.endsWith(none));
  }
  await running.waitForLine(/mine\.ts: it is me/, timeouts.process);
  assert.doesNotMatch(running.stderr, /the code of a client/);
});

test("a second nimbus copies the code, and leads when the first one dies", async () => {
  await using folder = await createTemporaryDirectory();
  const zookeeper = await ZooKeeperProcess.prepare(folder, lines);
  await using _zk = await zookeeper.waitUntilServing();
  const first = await NimbusProcess.prepare(folder, zookeeper.clientPort, "first");
  const second = await NimbusProcess.prepare(folder, zookeeper.clientPort, "second");
  await using one = await first.waitUntilLeader();
  await using two = second.start();
  await two.waitForLine(/Queued up for leader lock/, timeouts.process);
  await first.submit("wc", buildWordCountThrift(), { "topology.min.replication.count": 2 });
  await two.waitForLine(/Copied blob wc-1-\d+-stormcode\.ser/, timeouts.process);
  await assert.rejects(second.submit("other", buildWordCountThrift()), (error: Error) => {
    assert.match(
      error.message,
      new RegExp(`not a leader, current leader is NimbusInfo\\{host='127\\.0\\.0\\.1', port=${first.port},`),
    );
    return true;
  });
  assert.equal((await second.call((calls) => calls.getLeader())).port, first.port);
  await one.kill();
  await two.waitForLine(/Accepting leadership/, timeouts.process);
  await second.call((calls) => calls.deactivate({ name: "wc" }));
  const cluster = await second.call((calls) => calls.getClusterInfo());
  assert.deepEqual(
    cluster.topologies.map(({ name, status }) => [name, status]),
    [["wc", "INACTIVE"]],
  );
  assert.deepEqual(
    cluster.nimbuses.map(({ port, isLeader }) => [port, isLeader]),
    [[second.port, true]],
  );
});

test("nimbus logs that it waits for ZooKeeper, reports a port in use, and rejects hostile requests", async () => {
  await using folder = await createTemporaryDirectory();
  const zookeeper = await ZooKeeperProcess.prepare(folder, lines);
  const nimbus = await NimbusProcess.prepare(folder, zookeeper.clientPort);
  await using waiting = nimbus.start();
  await waiting.waitForLine(/Waiting for ZooKeeper at 127\.0\.0\.1:\d+ \(try 1\)/, timeouts.process);
  await using twin = startStormLab(["nimbus", "--config", nimbus.config], { cwd: folder.path });
  assert.notEqual((await twin.exit(timeouts.process)).code, 0);
  assert.match(twin.stderr, /SL-RPC-LISTEN/);
  await using _zk = await zookeeper.waitUntilServing();
  await waiting.waitForLine(/Accepting leadership/, timeouts.process);
  await sendHostileRequests(nimbus, waiting);
});

/** Sends malformed requests to nimbus, which must reject them without any other effect. */
async function sendHostileRequests(nimbus: NimbusProcess, child: RunningProcess): Promise<void> {
  for (const bytes of [
    Buffer.alloc(100_000, 0xff),
    Buffer.from("GET / HTTP/1.1\r\n\r\n"),
    Buffer.from([0, 0, 0, 4, 1, 2, 3, 4]),
  ]) {
    await new Promise<void>((resolve) => {
      const socket = createConnection({ host: "127.0.0.1", port: nimbus.port }, () => socket.end(bytes));
      socket.on("error", () => undefined);
      socket.on("close", () => resolve());
      socket.resume();
    });
  }
  const submit = (uploadedJarLocation: string) =>
    nimbus.call((calls) =>
      calls.submitTopology({ name: "x", uploadedJarLocation, jsonConf: "{}", topology: buildWordCountThrift() }),
    );
  const own = await nimbus.call((calls) => calls.beginFileUpload());
  for (const location of [
    "/etc/passwd",
    `${own}/../../../zoo.cfg`,
    `${own.slice(0, own.lastIndexOf("/"))}/../../nimbus.yaml`,
    "",
  ]) {
    await assert.rejects(submit(location), /is not a file in the nimbus inbox/, location);
  }
  for (const key of ["../../../etc/passwd", "a/b", ".", "..", "", "x".repeat(300), "a\0b"]) {
    const meta = { acl: [] };
    await assert.rejects(
      nimbus.call((calls) => calls.beginCreateBlob({ key, meta })),
      /valid blob key/,
      key,
    );
    await assert.rejects(
      nimbus.call((calls) => calls.getBlobMeta({ key })),
      /SL-|KeyNotFound|./,
      key,
    );
  }
  await assert.rejects(
    nimbus.call((calls) => calls.uploadChunk({ location: "/tmp/x", chunk: Buffer.from("x") })),
    /timed out/,
  );
  await assert.rejects(
    nimbus.call((calls) => calls.getTopologyInfo({ id: "../../x" })),
    /not alive|not reach|path/i,
  );
  assert.deepEqual(await nimbus.call((calls) => calls.getTopologySummaries()), []);
  assert.equal((await nimbus.call((calls) => calls.getLeader())).port, nimbus.port);
  assert.ok(!child.stderr.includes("SL-ASSERT"));
}
