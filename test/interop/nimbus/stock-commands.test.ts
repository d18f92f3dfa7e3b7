/**
 * Runs Storm's own command classes with storm-lab's nimbus, and reads the data that it stores with Storm's own classes.
 */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { fetchStormCommandJars, fetchStormJars } from "../../../scripts/interop/apache-storm-jars.ts";
import { StormTopology } from "../../../src/platform/wire/thrift/index.ts";
import { openClusterState } from "../../../src/storm/cluster-state/index.ts";
import { runtime } from "../../contract/zookeeper/world.ts";
import { NimbusProcess } from "../../e2e/nimbus-process.ts";
import { ZooKeeperProcess } from "../../e2e/zookeeper-process.ts";
import { createTemporaryDirectory, eventually, repositoryRoot, startProcess, timeouts } from "../../kit/index.ts";
import { buildWordCountThrift } from "../../kit/word-count-thrift.ts";
import { interopSkipped } from "../interop.ts";
import { useClassArchive } from "../shared-storm.ts";

const payload = "storm:word";
const proof = { "storm.zookeeper.auth.scheme": "digest", "storm.zookeeper.auth.payload": payload };

/** Runs one of Storm's commands, and returns its output without log text. */
function runStockCommand(nimbus: NimbusProcess, command: string, ...args: string[]): Promise<string> {
  return runJava(nimbus, `org.apache.storm.command.${command}`, ...args);
}

async function runJava(nimbus: NimbusProcess, ...args: string[]): Promise<string> {
  const jars = [join(await fetchStormJars(), "*"), join(await fetchStormCommandJars(), "*")].join(":");
  const options = [`nimbus.seeds=["127.0.0.1"]`, `nimbus.thrift.port=${nimbus.port}`].map(encodeURIComponent).join(",");
  const commandArgs = ["-Dstorm.conf.file=", `-Dstorm.options=${options}`, `-Dstorm.jar=${nimbus.config}`];
  await using child = startProcess("java", [...commandArgs, "-cp", jars, ...args]);
  const { code } = await child.exit(timeouts.cluster);
  return `${child.stdout}${child.stderr}exit ${code}`;
}

test("Storm's list, kill, rebalance and the others work against our nimbus", { skip: interopSkipped }, async () => {
  await useClassArchive();
  await using folder = await createTemporaryDirectory();
  const zookeeper = await ZooKeeperProcess.prepare(folder, ["clientPortAddress=127.0.0.1", "admin.enableServer=false"]);
  await using _zk = await zookeeper.waitUntilServing();
  const nimbus = await NimbusProcess.prepare(folder, zookeeper.clientPort, "nimbus", proof);
  await using _nimbus = await nimbus.waitUntilLeader();
  const run = (command: string, ...args: string[]) => runStockCommand(nimbus, command, ...args);
  assert.match(await run("ListTopologies"), /No topologies running\.[\s\S]*exit 0/);

  await nimbus.submit("wc", buildWordCountThrift(), { "topology.workers": 2 });
  assert.match(await run("ListTopologies"), /^wc +ACTIVE +0 +0 +\d+ +wc-1-\d+ +\w+ *$/m);
  assert.match(await run("Deactivate", "wc"), /Deactivated topology: wc[\s\S]*exit 0/);
  assert.match(await run("ListTopologies"), /^wc +INACTIVE/m);
  assert.match(await run("Activate", "wc"), /Activated topology: wc[\s\S]*exit 0/);
  assert.match(await run("Activate", "nobody"), /NotAliveException[\s\S]*nobody is not alive/);
  assert.match(
    await run("Rebalance", "wc", "-w", "0", "-n", "3", "-e", "split=1"),
    /Topology wc is rebalancing[\s\S]*exit 0/,
  );
  assert.match(
    await run("Rebalance", "wc", "-e", "nope=1"),
    /InvalidTopologyException[\s\S]*Invalid component nope for topology wc/,
  );
  assert.match(await run("SetLogLevel", "-l", "ROOT=DEBUG:30", "wc"), /exit 0/);
  assert.match(await run("UploadCredentials", "wc", "user", "me"), /exit 0/);
  assert.match(await run("GetErrors", "wc"), /\{"Comp-Errors":\{\},"Topology Name":"wc"\}[\s\S]*exit 0/);
  const blobs = await run("Blobstore", "list");
  for (const suffix of ["stormjar.jar", "stormcode.ser", "stormconf.ser"])
    assert.match(blobs, new RegExp(`wc-1-\\d+-${suffix}`));
  assert.match(await run("Blobstore", "create", "mine", "-f", nimbus.config, "-a", "o::rwa"), /exit 0/);
  assert.match(await run("Blobstore", "cat", "mine"), /nimbus\.thrift\.port: \d+[\s\S]*exit 0/);
  assert.match(await run("Blobstore", "replication", "--read", "mine"), /Current replication factor 1[\s\S]*exit 0/);
  assert.match(await run("Blobstore", "delete", "mine"), /exit 0/);

  await checkStormReadsState(nimbus, zookeeper.clientPort, folder.join("nimbus-local", "nimbus", "history"));

  assert.match(await run("KillTopology", "wc", "-w", "1"), /Killed topology: wc[\s\S]*exit 0/);
  await eventually(
    async () => /No topologies running/.test(await run("ListTopologies")) || undefined,
    timeouts.cluster,
    "the end of the topology",
  );

  const file = folder.join("topology.bin");
  await writeFile(file, StormTopology.encode(buildWordCountThrift()));
  assert.match(await runJava(nimbus, join(programs, "submit.java"), "by-storm", file), /exit 0/);
  const [submitted] = await nimbus.call((calls) => calls.getTopologySummaries());
  const conf = await nimbus.call((calls) => calls.getTopologyConf({ id: submitted?.id ?? "" }));
  assert.match(conf, /"topology\.name":"by-storm"/);
  assert.doesNotMatch(conf, /storm\.zookeeper\.topology\.auth/, "as Storm's nimbus does where workers need none");
  assert.match(await run("KillTopology", "by-storm", "-w", "0"), /exit 0/);
});

const programs = join(repositoryRoot, "test", "interop", "nimbus");

async function checkStormReadsState(nimbus: NimbusProcess, zooKeeperPort: number, history: string): Promise<void> {
  const options = {
    servers: `127.0.0.1:${zooKeeperPort}`,
    root: "/storm",
    sessionTimeoutMs: 10_000,
    connectionTimeoutMs: timeouts.cluster,
    auth: [{ scheme: "digest", auth: Buffer.from(payload) }],
  };
  await using state = openClusterState(runtime, options);
  const info = {
    time_secs: 5,
    hostname: "host-1",
    meta: [6700, 6701],
    server_port: 1,
    resources_map: new Map([
      ["memory.mb", 4096],
      ["cpu.pcore.percent", 400],
    ]),
  };
  await state.keepSupervisor("s1", 1000, () => info).refresh();
  const [id = ""] = await state.listTopologyIds();
  for (const each of [1, 2])
    await state.reportError(id, "split", { error: `error ${each}`, error_time_secs: each, host: "host-1", port: 6700 });
  await eventually(
    async () => ((await state.getAssignment(id))?.executor_node_port.length ?? 0) > 0 || undefined,
    timeouts.cluster,
    "the assignment",
  );
  await nimbus.submit("gone", buildWordCountThrift());
  await nimbus.call((calls) => calls.killTopologyWithOpts({ name: "gone", options: { wait_secs: 0 } }));
  await eventually(
    async () => (await state.listTopologyIds()).length === 1 || undefined,
    timeouts.cluster,
    "one topology alone",
  );
  await using reader = startProcess("java", [
    "-cp",
    join(await fetchStormJars(), "*"),
    join(programs, "read-state.java"),
    String(zooKeeperPort),
    history,
    payload,
  ]);
  await reader.assertExit(0, timeouts.cluster);
  const output = reader.stdout.split("\n").filter((line) => line.startsWith("# "));
  const formatError = (time: number) =>
    `ErrorInfo(error:error ${time}, error_time_secs:${time}, host:host-1, port:6700)`;
  assert.deepEqual(
    output
      .slice(0, -1)
      .map((line) => line.replace(/reset_log_level_timeout_epoch:\d+/, "reset_log_level_timeout_epoch:*")),
    [
      "# storm wc ACTIVE 3 {__acker=2, __system=0, count=2, sentences=1, split=1}",
      "# assigned 6 executors on {s1=host-1}",
      `# errors [${formatError(2)}, ${formatError(1)}]`,
      `# last ${formatError(2)}`,
      "# credentials Credentials(creds:{user=me})",
      "# log config LogConfig(named_logger_level:{ROOT=LogLevel(action:UPDATE, target_log_level:DEBUG, " +
        "reset_log_level_timeout_secs:30, reset_log_level_timeout_epoch:*)})",
      "# supervisor s1 host-1 [6700, 6701]",
      `# nimbus 127.0.0.1:${nimbus.port}`,
      // Storm's own Rebalance sends its -c options as a new conf, which becomes the second version.
      `# blob of wc on [127.0.0.1:${nimbus.port}:0-2]`,
    ],
  );
  assert.match(
    output.at(-1) ?? "",
    /^# history \[LSTopoHistory\(topology_id:gone-2-\d+, time_stamp:\d+, users:\[\w+\], groups:\[\]\)\]$/,
  );
}
