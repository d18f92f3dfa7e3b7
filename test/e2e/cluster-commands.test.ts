/** Tests the commands that create, inspect, stop, start, change and remove a cluster, on real processes. */

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { mkdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { join } from "node:path";
import { describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import {
  assertEvery,
  assertMessage,
  findFreeBlock,
  findListeningSockets,
  inOrder,
  repositoryRoot,
  runJson,
  startProcess,
  testLanguage,
  textPattern,
  timeouts,
} from "../kit/index.ts";
import { createClusterHome } from "./cluster-processes.ts";
import { countUp, isSettled, readStatus, readSteps, waitForStatus } from "./cluster-reports.ts";
import { assertCommandsNeedClusterName } from "./cluster-selection.ts";
import { assertNimbusFailover } from "./nimbus-failover.ts";
import { errorLabels, readScriptOutcome } from "./output-patterns.ts";

describe("a cluster", () => {
  it("starts healthy, is unchanged by a second up, and is fully removed by down", async () => {
    await using lab = await createClusterHome();
    const text = await lab.up();
    assert.match(text, /^[^\n]*\Wclassroom\W.*\n✓ /, "the plan's summary comes first");
    assert.match(text, textPattern(commandTexts.isUp, { name: "classroom", seconds: /\d+\.\d/ }));
    const rows = await lab.listProcesses();
    assert.deepEqual(
      rows.map(({ id, node, state }) => `${id} ${node} ${state}`),
      [
        "zookeeper1 node1 running",
        "zookeeper2 node2 running",
        "zookeeper3 node3 running",
        "nimbus1 node1 running",
        "supervisor1 node2 running",
        "supervisor2 node3 running",
        "drpc1 node1 running",
        "ui1 node1 running",
      ],
    );
    for (const { id, pid, ports } of process.platform === "linux" ? rows : []) {
      const listened = findListeningSockets(pid ?? 0);
      const isListening = listened.some(({ port, isLoopback }) => port === ports[0] && isLoopback);
      assert.ok(isListening, `${id} listens on ${ports[0]} for this machine`);
    }
    await lab.waitUntilAllServe();
    const status = await readStatus(lab.command, "--exit-code");
    assert.partialDeepStrictEqual(status.parts, [
      { role: "zookeeper", severity: null, up: 3, total: 3 },
      { role: "supervisor", severity: null, up: 2, total: 2, slots: 8, usedSlots: 0 },
      { role: "drpc", severity: null, up: 1, total: 1 },
    ]);
    assert.match(await lab.run(["status"]), /✓ UI\W+http:\/\/127\.0\.0\.1:\d+/);
    const [row] = JSON.parse(await lab.run(["clusters", "-o", "json"])) as { name: string; running: number }[];
    assert.deepEqual([row?.name, row?.running], ["classroom", 8]);
    assert.equal(await readSteps(lab.command, "up"), "");
    assert.deepEqual(await lab.listProcesses(), rows);
    assert.match(
      await lab.run(["down", "--yes"]),
      new RegExp(`${textPattern(commandTexts.isGone, { name: "classroom" }).source}\\n$`),
    );
    await lab.assertNoneLeft();
    assert.equal(existsSync(lab.getFolder()), false);
    assert.equal(await lab.run(["clusters"]), `${commandTexts.noClusters[testLanguage]}\n`);
  });

  it("keeps its data over a stop, and starts again after everything was killed", async () => {
    await using lab = await createClusterHome();
    await lab.up("--zookeeper", "1");
    const server = await connectString(lab.getClientYamlPath());
    await lab.run(["zk", "create", "/kept", "yes", "--server", server]);
    assert.match(await lab.run(["zk", "ls", "/storm", "--server", server]), /^storms$/m, "strangers look on");
    const stranger = await lab.run(["zk", "create", "/storm/assignments/mine", "--server", server], 9);
    assert.match(stranger, /SL-ZK-NO-AUTH/);
    for (const file of [lab.getClientYamlPath(), `${lab.getFolder()}/node2/conf/storm.yaml`])
      assert.equal((await stat(file)).mode & 0o777, 0o600, "it holds the password");
    assert.match(
      await lab.run(["stop"]),
      textPattern(commandTexts.stopped, { ids: /nimbus1\W+ui1\W+drpc1\W+supervisor1\W+supervisor2\W+zookeeper1/ }),
    );
    await lab.assertNoneLeft();
    assert.match(await lab.run(["status", "--exit-code"], 4), /^$/);
    await lab.run(["start"]);
    await lab.run(["up"]);
    assert.match(await lab.run(["zk", "get", "/kept"]), /yes/, "of the only cluster there is");
    assert.match(await lab.run(["zk", "get", "/kept", "--cluster", "classroom"]), /yes/);
    await lab.run(["zk", "ls", "--cluster", "other"], 4);
    await lab.killAll();
    assert.match(await readSteps(lab.command, "up"), /^(start .*\n)+verify$/);
    assert.match(await lab.run(["zk", "get", "/kept", "--server", server]), /yes/);
  });

  it("can use an existing ZooKeeper, and removes only its own znodes on down", async () => {
    await using lab = await createClusterHome();
    const servers = lab.directory.join("servers.yaml");
    await writeFile(servers, "name: servers\nzookeeper: { servers: 1 }\nsupervisors: { count: 0 }\nui: { count: 0 }\n");
    await lab.run(["up", "--file", servers, "--ports", "free"]);
    const server = await connectString(lab.getClientYamlPath("servers"));
    const guest = lab.directory.join("guest.yaml");
    await writeFile(guest, `name: guest\nzookeeper: { existing: ["${server}"] }\nsupervisors: { count: 1 }\n`);
    await lab.run(["up", "--file", guest, "--ports", "free"]);
    const rows = await lab.listProcesses("--cluster", "guest");
    assert.deepEqual(
      rows.map(({ id }) => id),
      ["nimbus1", "supervisor1", "drpc1", "ui1"],
    );
    assert.equal(countUp(await readStatus(lab.command, "--cluster", "guest", "--exit-code"), "zookeeper"), "1/1");
    assert.match(await lab.run(["zk", "ls", "/storm-guest", "--server", server]), /nimbuses/);
    await assertCommandsNeedClusterName(lab);
    await lab.run(["down", "--cluster", "guest", "--yes"]);
    assert.doesNotMatch(await lab.run(["zk", "ls", "/", "--server", server]), /storm-guest/);
    assert.match(await lab.run(["status", "--cluster", "servers", "--exit-code"]), /✓ nimbus/);
  });

  it("does not mistake a process with a reused pid for its own after a reboot", async () => {
    await using lab = await createClusterHome();
    await lab.up("--zookeeper", "1");
    await lab.killAll();
    // Another process may get the pid of a dead one. Here it is the test's own process.
    for (const name of ["nimbus1", "supervisor1", "supervisor2"]) {
      await writeFile(`${lab.getFolder()}/run/${name}.pid`, `${process.pid}\n`);
      await writeFile(`${lab.getFolder()}/run/${name}.pid.identity`, `${process.pid} another-boot:1\n`);
    }
    assertEvery(await lab.listProcesses(), ({ state }) => state === "stopped");
    await lab.run(["up"]);
    await lab.run(["stop", "nimbus"]);
    assert.ok(!(await lab.listProcesses()).some(({ pid }) => pid === process.pid));
  });

  it("is paused, resumed and restarted by node and role", async () => {
    await using lab = await createClusterHome();
    await lab.up();
    assert.match(await lab.run(["ssh", "node2", "pwd"]), /\/classroom\/node2\n$/);
    assert.equal(await lab.run(["ssh", "node2", "printf", "[%s]", "a; b", "it's $HOME", ""]), "[a; b][it's $HOME][]");
    assert.equal(await lab.run(["ssh", "node2", "echo a | tr a b"]), "b\n");
    assert.match(await lab.run(["ssh", "node2"], 2), /SL-USAGE .*\bshell\b/);
    await lab.run(["fault", "pause", "node2"]);
    const states = (await lab.listProcesses()).map(({ id, state }) => `${id} ${state}`);
    assert.ok(states.includes("supervisor1 paused") && states.includes("zookeeper2 paused"));
    assert.ok(states.includes("supervisor2 running"));
    await lab.run(["status", "--exit-code"], 4);
    assert.deepEqual(await runJson(lab, ["resume", "supervisor1"]), { resumed: ["supervisor1"] });
    assert.match(await lab.run(["resume"]), textPattern(commandTexts.resumed, { ids: /zookeeper2\n$/ }));
    assert.match(await lab.run(["resume"]), textPattern(commandTexts.nothingToResume));
    assertEvery(await lab.listProcesses(), ({ state }) => state === "running");
    const before = await lab.getPid("nimbus1");
    await lab.run(["restart", "nimbus"]);
    assert.notEqual(await lab.getPid("nimbus1"), before);
    assert.match(await lab.run(["fault", "pause", "node9"], 2), /SL-CLUSTER-TARGET .*node9/);
  });

  it("scales supervisors up without restarting nimbus, and down after confirmation", async () => {
    await using lab = await createClusterHome();
    await lab.up("--supervisors", "1", "--zookeeper", "1");
    const nimbus = await lab.getPid("nimbus1");
    assert.match(
      await readSteps(lab.command, "scale", "supervisor=+2", "--dry-run"),
      /^start supervisor2 .*supervisor3/m,
    );
    await lab.run(["scale", "supervisor=+2"]);
    assert.equal((await lab.listProcesses()).filter(({ role }) => role === "supervisor").length, 3);
    assert.equal(await lab.getPid("nimbus1"), nimbus);
    assert.match(await lab.run(["scale", "supervisor=1"], 2), /SL-CONFIRM .* supervisor2\W.*node3/);
    await lab.run(["scale", "supervisor=1", "--yes"]);
    assert.equal((await lab.listProcesses()).filter(({ role }) => role === "supervisor").length, 1);
    assert.equal(existsSync(`${lab.getFolder()}/node3`), false);
    assert.match(await lab.run(["scale", "supervisors"], 2), /SL-COMMAND-VALUE/);
  });

  it("has one cluster.yaml, which up and scale read and write", async () => {
    await using lab = await createClusterHome();
    const file = lab.directory.join("cluster.yaml");
    await lab.run(["init", "--yes", "--zookeeper", "1", "--supervisors", "1", "--ui", "0", "--drpc", "0"]);
    await lab.up();
    assert.match(await readFile(file, "utf8"), /^ports: free$/m);
    await lab.run(["submit", join(repositoryRoot, "src/examples/word-count/topology.ts"), "--inactive"]);
    // A worker that starts during the scaling could read the old configuration, and the next `up` would restart it.
    await waitForStatus(lab.command, isSettled);
    // Scaling also restarts the first nimbus, so the second may be elected before it has the topology's code.
    await lab.run(["scale", "nimbus=2"]);
    assert.match(await readFile(file, "utf8"), /^nimbus:\n {2}# .+\n {2}count: 2$/m);
    assert.equal(await readSteps(lab.command, "up"), "");
    assert.equal(await readSteps(lab.command, "up", "--dry-run"), "");
    const own = await readFile(`${lab.getFolder()}/cluster.yaml`, "utf8");
    assert.match(own, /^# .*".*\/cluster\.yaml".*\n/);
    // A change in the file must affect each of these commands.
    await writeFile(file, (await readFile(file, "utf8")).replace("slots: 4", "slots: 3"));
    for (const command of [["up"], ["up", "--cluster", "classroom"]])
      assert.match(await readSteps(lab.command, ...command, "--dry-run"), /^file .*node2\/conf\/storm\.yaml$/m);
    await assertNimbusFailover(lab);
    // If the user's file is missing, the stored copy is used.
    await rm(file);
    assert.match(await readSteps(lab.command, "up", "--dry-run"), /^file .*classroom\/cluster\.yaml$/m);
  });

  it("is stopped and started by stop-all.sh and start-all.sh, and up recognises those processes", async (t) => {
    await using lab = await createClusterHome();
    await lab.up("--supervisors", "1", "--zookeeper", "1");
    const ids = (await lab.listProcesses()).map(({ id }) => id);
    await using stop = startProcess(`${lab.getFolder()}/stop-all.sh`, [], { cwd: "/" });
    await stop.assertExit(0, timeouts.cluster);
    assert.match(stop.stdout, /^nimbus1 (.+)$[\s\S]*^supervisor1 \1$[\s\S]*^zookeeper1 \1$/m);
    await lab.assertNoneLeft();
    await using start = startProcess(`${lab.getFolder()}/start-all.sh`, [], { cwd: "/" });
    await start.assertExit(0, timeouts.cluster);
    const started = readScriptOutcome(start.stdout, ids);
    assert.notEqual(started, readScriptOutcome(stop.stdout, ids));
    await lab.run(["up"]);
    assert.deepEqual(
      (await lab.listProcesses()).filter(({ state }) => state === "running").map(({ id }) => id),
      ids,
    );
    await using again = startProcess(`${lab.getFolder()}/start-all.sh`, [], { cwd: "/" });
    await again.assertExit(0, timeouts.cluster);
    assert.notEqual(readScriptOutcome(again.stdout, ids), started);
    for (const { stdout } of [stop, start, again]) assertMessage(t, stdout, /^nimbus1 .*/m);
  });

  it("is not stopped for a restart that cannot succeed, and start-all.sh reports a daemon that exits", async () => {
    await using lab = await createClusterHome();
    await using other = await createClusterHome();
    await lab.up("--supervisors", "1", "--zookeeper", "1");
    await other.up("--supervisors", "1", "--zookeeper", "1");
    const before = await lab.listProcesses();
    const [{ ports }] = JSON.parse(await other.run(["clusters", "-o", "json"])) as [{ ports: number }];
    assert.match(await lab.run(["up", "--yes", "--ports", `${ports}`], 5), /SL-PORT-BUSY/);
    const yaml = `${lab.getFolder()}/node1/conf/storm.yaml`;
    await writeFile(yaml, `${await readFile(yaml, "utf8")}[`);
    await using restart = lab.start(["restart", "nimbus"]);
    await restart.exit(timeouts.command);
    assert.match(restart.stderr, /^✗ SL-CONF-FILE .*storm\.yaml/);
    assert.deepEqual(await lab.listProcesses(), before);
    await lab.run(["stop", "nimbus"]);
    await using start = startProcess(`${lab.getFolder()}/start-all.sh`, []);
    await start.assertExit(1, timeouts.cluster);
    assert.match(start.stderr, /^nimbus1 .* \/.*nimbus\.log$/m);
  });

  it("runs alongside a second cluster, and stays healthy when that one is removed", async () => {
    await using lab = await createClusterHome();
    await lab.up("--cluster", "one", "--supervisors", "1", "--zookeeper", "1");
    await lab.up("--cluster", "two", "--supervisors", "1", "--zookeeper", "1");
    assert.match(await lab.run(["ps"], 2), /SL-CLUSTER-WHICH .*one, two/);
    await lab.listProcesses("--cluster", "one");
    await lab.listProcesses("--cluster", "two");
    await lab.run(["down", "--cluster", "one", "--yes"]);
    await lab.run(["status", "--exit-code"]);
  });
});

describe("a failing up", () => {
  it("reports a port in use, and leaves nothing behind", async () => {
    await using lab = await createClusterHome();
    const first = await findFreeBlock();
    await using _blocker = await listenOn("127.0.0.1", first + 31);
    const stderr = await lab.run(["up", "--ports", `${first}`], 5);
    assert.match(stderr, new RegExp(`SL-PORT-BUSY (?=.* ${first + 31}\\b)(?=.*127\\.0\\.0\\.1)(?=.*node1).*nimbus`));
    assert.equal(existsSync(lab.getFolder()), false);
  });

  it("reports a truncated or invalid cluster file, with the line number", async () => {
    await using lab = await createClusterHome();
    for (const [text, expected] of [
      ["name: wc\nsupervisors:\n  count: tw", /SL-CLUSTER-FILE .*cluster\.yaml:3 supervisors\.count /],
      ["name: wc\nsuperv", /SL-CLUSTER-FILE .*cluster\.yaml:2/],
      ["name: [", /SL-CLUSTER-FILE .*cluster\.yaml:\d+/],
      ["nodes: 3\n", /SL-CLUSTER-FILE .*"nodes"/],
    ] as const) {
      await writeFile(lab.directory.join("cluster.yaml"), text);
      assert.match(await lab.run(["up"], 2), expected);
    }
    assert.match(await lab.run(["up", "--file", "no.yaml"], 2), /SL-CLUSTER-FILE-MISSING .*no\.yaml/);
  });

  it("reports a file at the path of the clusters folder", async () => {
    await using lab = await createClusterHome();
    await mkdir(lab.home);
    await writeFile(`${lab.home}/clusters`, "a file");
    assert.match(await lab.run(["up", "--ports", "free"], 3), /SL-CLUSTER-FOLDER .*clusters.*\b(ENOTDIR|EEXIST)\b/);
    await rm(`${lab.home}/clusters`);
  });

  it("reports SL-CLUSTER-BUSY while another up is working on the cluster", async () => {
    await using lab = await createClusterHome();
    await using first = lab.start(["up", "--ports", "free"]);
    await first.waitForLine(/\Wclassroom\W/, timeouts.command);
    first.signal("SIGSTOP");
    const stderr = await lab.run(["up"], 5);
    first.signal("SIGCONT");
    assert.match(stderr, /SL-CLUSTER-BUSY .*classroom/);
    await first.assertExit(0, timeouts.cluster);
    await lab.listProcesses();
  });

  it("reports the error of a daemon that cannot start, and keeps its log with --retain", async () => {
    await using lab = await createClusterHome();
    const file = lab.directory.join("cluster.yaml");
    await writeFile(file, "storm:\n  nimbus.thrift.threads: none\n");
    const stderr = await lab.run(["up", "--ports", "free"], 3);
    assert.match(stderr, /SL-DAEMON-ENDED .*SL-CONF-VALUE .*nimbus\.thrift\.threads/);
    assert.doesNotMatch(
      stderr,
      new RegExp(`SL-DAEMON-ENDED .* ${errorLabels.why} `),
      "the daemon's own why has its own line",
    );
    assert.equal(existsSync(lab.getFolder()), false);
    const retained = await lab.run(["up", "--ports", "free", "--retain"], 3);
    const [, role = ""] = /SL-DAEMON-ENDED (nimbus|supervisor|drpc|ui)/.exec(retained) ?? [];
    const supervisorNode = /supervisor1/.test(retained) ? "node2" : "node3";
    const node = role === "supervisor" ? supervisorNode : "node1";
    assert.match(await readFile(`${lab.getFolder()}/${node}/logs/${role}.log`, "utf8"), /SL-CONF-VALUE/);
    await lab.listProcesses();
  });

  it("exits with 130 on Ctrl-C, and leaves no cluster folder behind", async () => {
    await using lab = await createClusterHome();
    await using up = lab.start(["up", "--ports", "free"]);
    await up.waitForLine(/^✓ .*zookeeper1/, timeouts.cluster);
    up.signal("SIGINT");
    const { code } = await up.exit(timeouts.cluster);
    // The process may already have ended.
    if (code === 0) return lab.listProcesses().then(() => {});
    assert.equal(code, 130);
    assert.equal(existsSync(lab.getFolder()), false);
  });
});

describe("down and init", () => {
  it("down requires confirmation without a terminal, and keeps the folder with --keep-data", async () => {
    await using lab = await createClusterHome();
    await lab.up("--supervisors", "1", "--zookeeper", "1");
    assert.match(await lab.run(["down"], 2), /SL-CONFIRM/);
    await lab.run(["down", "--keep-data"]);
    await lab.assertNoneLeft();
    assert.equal(existsSync(lab.getFolder()), true);
    assert.match(await lab.run(["down", "--cluster", "other", "--yes"], 4), /SL-CLUSTER-NONE/);
  });

  it("down and up ask for confirmation on a terminal before they stop or remove anything", async () => {
    await using lab = await createClusterHome();
    await lab.up("--supervisors", "1", "--zookeeper", "1");
    const before = await lab.listProcesses();
    const refused = await lab.onTerminal(["up", "--pace", "storm"], "n\n");
    assert.match(refused, inOrder(/ nimbus1\W.*\d/, textPattern(commandTexts.confirmContinue), "[y/N]", "SL-CONFIRM"));
    assert.match(
      await lab.onTerminal(["down"], "\n"),
      inOrder(textPattern(commandTexts.remove), "[y/N]", "SL-CONFIRM"),
    );
    assert.deepEqual(await lab.listProcesses(), before);
    assert.match(await lab.onTerminal(["down"], "y\n"), textPattern(commandTexts.isGone, { name: "classroom" }));
    await lab.assertNoneLeft();
  });

  it("init writes a file that up accepts, and never overwrites an existing one", async () => {
    await using lab = await createClusterHome();
    await lab.run(["init", "--non-interactive", "--name", "mine", "--nodes", "2"]);
    assert.match(await readFile(lab.directory.join("cluster.yaml"), "utf8"), /^name: mine$/m);
    assert.match(await lab.run(["init", "--non-interactive"], 5), /SL-CLUSTER-FILE-EXISTS/);
    assert.equal(existsSync(join(lab.getFolder("mine"), "stop-all.sh")), true);
    assert.match(
      await readSteps(lab.command, "up", "--dry-run"),
      /^(start .*\n)*start .*supervisor1.*\n(start .*\n)*verify$/,
    );
    assert.match(await lab.run(["init", "--file", "two.yaml", "--name", "mine"], 5), /SL-CLUSTER-EXISTS/);
    assert.match(await lab.run(["init", "--file", "no/two.yaml"], 3), /SL-INIT-FOLDER/);
    assert.equal(
      await lab.run(["init", "--file", "two.yaml"]).then((text) => text.includes("/classroom/start-all.sh")),
      true,
    );
    assert.match(await lab.run(["init", "--file", "three.yaml"], 2), /SL-INIT-ANSWER .*--name/s);
    assert.match(
      await lab.run(["init", "--print", "--drpc", "0", "--slots", "7"]),
      /^ {2}slots: 7$[\s\S]*^ {2}count: 0$/m,
    );
    assert.match(await lab.run(["init", "--print", "--slots", "many"], 2), /SL-COMMAND-VALUE .*--slots\b.*many/);
    const hosts = ["--hosts", "node1,student@10.0.0.2:2222"];
    assert.match(
      await lab.run(["init", "--print", "--target", "ssh", ...hosts, "--home", "/srv/storm"]),
      /^target: ssh$[\s\S]*^ {2}- \{ host: 10\.0\.0\.2, user: student, port: 2222 \}$[\s\S]*^home: \/srv\/storm$/m,
    );
    assert.match(await lab.run(["init", "--print", "--target", "containers"]), /^target: containers$/m);
    assert.match(await lab.run(["init", "--print", "--target", "containers", ...hosts], 2), /SL-USAGE/);
    assert.match(await lab.run(["init", "--print", "--nodes", "2", "--supervisors", "2"], 2), /SL-USAGE/);
    const schema = JSON.parse(await lab.run(["init", "--schema"])) as { properties: Record<string, unknown> };
    assert.equal(
      Object.keys(schema.properties).join(" "),
      "name target engine hosts home containers allow pace idleStop ports " +
        "zookeeper nimbus supervisors drpc ui prometheus services servicePorts apache exposeApache storm",
    );
  });
});

async function connectString(clientYaml: string): Promise<string> {
  const [, list = "[]"] = /^storm\.zookeeper\.servers: (.*)$/m.exec(await readFile(clientYaml, "utf8")) ?? [];
  return (JSON.parse(list) as string[]).join(",");
}

async function listenOn(host: string, port: number): Promise<AsyncDisposable> {
  const server = createServer();
  await new Promise<void>((resolve, reject) => {
    server.once("error", reject);
    server.listen(port, host, resolve);
  });
  return { [Symbol.asyncDispose]: () => new Promise((resolve) => server.close(() => resolve())) };
}

it("commands refuse a cluster of an older format, and leave it as it is", async () => {
  await using lab = await createClusterHome();
  const folder = lab.getFolder();
  const files = Object.entries({ format: "1\n", "cluster.yaml": "name: classroom\n", "conf/storm.yaml": "{}\n" });
  await mkdir(join(folder, "conf"), { recursive: true });
  for (const [name, text] of files) await writeFile(join(folder, name), text);
  for (const command of ["list", "up --yes", "down --yes"])
    assert.match(await lab.run(command.split(" "), 10), /SL-DATA-FORMAT .* 1\W/);
  for (const [name, text] of files) assert.equal(await readFile(join(folder, name), "utf8"), text);
  await rm(folder, { recursive: true });
});
