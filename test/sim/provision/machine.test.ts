/**
 * Tests the features that need no cluster: a ZooKeeper ensemble, the doctor's checks of given files, and adding the
 * command to the PATH.
 */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { applyFix, checkFiles, type Machine } from "../../../provision/doctor/index.ts";
import {
  addUserCommand,
  fetchEnsembleStatus,
  launchEnsemble,
  layoutEnsemble,
  planUserCommand,
  removeUserCommand,
  selectServers,
  startServers,
  stopServers,
  writePidFile,
} from "../../../provision/index.ts";
import { loadZooKeeperServer } from "../../../src/zookeeper/index.ts";
import { quietMachine } from "../../kit/doctor-machine.ts";
import { posixOnly } from "../../kit/systems.ts";
import { SimulatedMachine } from "./simulated-machine.ts";

const { readZooConfig, startServer } = await loadZooKeeperServer();
const system: Machine = {
  ...quietMachine,
  resolveAddress: async (name) => (["localhost", "127.0.0.1"].includes(name) ? "127.0.0.1" : null),
  hasAddress: (address) => address === "127.0.0.1",
  readFreeBytes: async () => null,
};

async function setUp(files: Readonly<Record<string, string>> = {}) {
  const machine = new SimulatedMachine();
  const { runtime } = machine.context;
  const finish = machine.finish.bind(machine);
  for (const [path, text] of Object.entries(files)) await machine.write(path, text);
  const examine = (path: string) => finish(checkFiles(runtime, system, [path]));
  const listFindings = async (path: string) =>
    (await examine(path)).findings.map(({ severity, code }) => `${severity} ${code.replace("SL-DOCTOR-", "")}`);
  return { machine, runtime, finish, examine, listFindings };
}

/** Sets up an ensemble that runs the real server code. */
async function setUpEnsemble() {
  const base = await setUp();
  const { machine, runtime, finish } = base;
  machine.world.registerProgram("storm-lab", async (own, [, , config = "", , pidFile = ""]) => {
    if ([...machine.crashingRoles].some((folder) => config.includes(folder))) return 1;
    await writePidFile(own, pidFile);
    await startServer(own, await readZooConfig(own, config));
    return new Promise(() => {});
  });
  const {
    events,
    controller: { signal },
  } = machine;
  const select = (id?: number) => finish(selectServers(runtime, "/zk", id));
  return {
    ...base,
    events,
    select,
    launch: (count = 3, background = true) =>
      launchEnsemble(runtime, layoutEnsemble("/zk", count, { portBase: null, tickTimeMs: 500 }), {
        program: ["storm-lab"],
        background,
        signal,
        onFiles: (created) => events.push(created ? "created" : "found"),
        onReady: (_layout, servers) =>
          events.push(
            servers
              .map(({ role }) => role)
              .sort()
              .join(" "),
          ),
        onRoleChange: ({ id, role }) => events.push(`${id} ${role}`),
      }),
    start: async (id: number) => finish(startServers(runtime, await select(id), signal)),
    stop: async (id?: number) => finish(stopServers(runtime, await select(id), () => {})),
    readRoles: async () =>
      (await finish(fetchEnsembleStatus(runtime, (await select()).layout)))
        .map(({ role }) => role)
        .sort()
        .join(" "),
  };
}

describe("an ensemble", () => {
  it("is created once, and serves only with a majority", async () => {
    const { events, finish, launch, select, start, stop, readRoles } = await setUpEnsemble();
    await assert.rejects(select(), { code: "SL-ZK-ENSEMBLE-NONE" });
    await finish(launch());
    await finish(launch());
    assert.deepEqual(events, ["created", "follower follower leader", "found", "follower follower leader"]);
    await assert.rejects(finish(launch(5)), { code: "SL-ZK-ENSEMBLE-EXISTS" });
    await assert.rejects(select(4), { code: "SL-ZK-ENSEMBLE-NONE" });
    await stop();
    await start(1);
    assert.equal(await readRoles(), "looking stopped stopped");
    await start(2);
    assert.equal(await readRoles(), "follower leader stopped");
  });

  it("reports role changes in the foreground, and stops when its signal aborts", async () => {
    const { machine, events, finish, launch, stop, readRoles } = await setUpEnsemble();
    const running = launch(3, false);
    await machine.world.until(() => events.length === 2, { what: "the ensemble serves" });
    await stop(1);
    await machine.world.run({ forMs: 2000 });
    machine.controller.abort();
    await finish(running);
    assert.deepEqual([events.slice(2), await readRoles()], [["1 stopped"], "stopped stopped stopped"]);
  });

  it("leaves no server running when one exits or a port is taken", async () => {
    const { machine, runtime, finish, launch, start, readRoles } = await setUpEnsemble();
    machine.crashingRoles.add("8003");
    await assert.rejects(finish(launch()), { code: "SL-ZK-ENSEMBLE-START" });
    await finish(runtime.net.listen({ port: 9002 }, (socket) => socket.destroy()));
    await assert.rejects(finish(launch()), /port 9002 for the election of server 2/);
    await assert.rejects(start(2), { code: "SL-ZK-PORT-BUSY" });
    assert.equal(await readRoles(), "stopped stopped stopped");
  });

  it("passes the doctor's checks; the doctor restores a lost myid and detects a lost majority", async () => {
    const { machine, runtime, finish, launch, stop, examine, listFindings } = await setUpEnsemble();
    await finish(launch());
    assert.deepEqual(await listFindings("/zk"), []);
    const myId = "/zk/zk-data/8002/data/myid";
    await finish(runtime.fs.remove(myId));
    assert.deepEqual(await listFindings("/zk"), ["error MYID-MISSING"]);
    for (const { safe } of (await examine("/zk")).findings)
      if (safe !== undefined) await finish(applyFix(machine.context, safe));
    assert.equal(await machine.read(myId), "2\n");
    for (const id of [2, 3]) await stop(id);
    assert.ok((await listFindings("/zk")).includes("error ZK-MAJORITY"));
  });
});

describe("the doctor's checks of given files", () => {
  it("recognise configuration files by name in a folder, and by their keys when given directly", async () => {
    const inFolder = [
      "1/conf/zoo.cfg",
      "1/conf/zoo_sample.cfg",
      "2/zoo_sample.cfg",
      "storm.yaml",
      ".git/zoo.cfg",
      "node_modules/zoo.cfg",
      "1/2/3/4/5/6/zoo.cfg",
    ];
    const named = {
      "/b/mine.txt": "dataDir=data",
      "/b/zoo.cfg.old": "",
      "/b/mine.yaml": "nimbus.seeds: [a]",
      "/b/new.yaml": "# nimbus.seeds: [a]",
      "/b/storm.yml": "",
    };
    const { runtime, finish } = await setUp({
      ...Object.fromEntries(inFolder.map((name) => [`/a/${name}`, ""])),
      ...named,
      "/c/chart.yaml": "dataDir: data",
    });
    const { verdicts, configurations } = await finish(
      checkFiles(runtime, system, ["/a", "/a/2/zoo.cfg", ...Object.keys(named)]),
    );
    const list = (wanted: string) => verdicts.flatMap(({ kind, file }) => (kind === wanted ? file : []));
    assert.deepEqual(list("zoo.cfg"), ["/a/1/conf/zoo.cfg", "/b/mine.txt", "/b/zoo.cfg.old"]);
    assert.deepEqual(list("storm.yaml"), ["/a/storm.yaml", "/b/mine.yaml", "/b/new.yaml", "/b/storm.yml"]);
    assert.deepEqual(configurations, [...list("zoo.cfg"), "/a/2/zoo.cfg", ...list("storm.yaml")]);
    for (const path of ["/c", "/c/chart.yaml", "/c/zoo.cfg"])
      await assert.rejects(finish(checkFiles(runtime, system, [path])), { code: "SL-DOCTOR-NO-FILE" }, path);
  });

  it("validate a zoo.cfg together with its data folder", async () => {
    const servers = "initLimit=10\nsyncLimit=5\nserver.1=a:2888:3888;2181\nserver.2=b:2888:3888;2182";
    for (const [lines, files, expected] of [
      ["dataLogDir=/log", {}, "starts-if folder folder"],
      ["", { "/data/myid": "7" }, "starts"],
      ["", { "/data/myid": "one" }, "fails myid-text"],
      ["", { "/data/version-2/log.1": "" }, "fails no-snapshot"],
      ["", { "/data/version-2/log.1": "", "/data/version-2/snapshot.0": "" }, "starts"],
      ["snapshot.trust.empty=true", { "/data/version-2/log.1": "" }, "starts"],
      [servers, {}, "starts-if folder myid"],
      [servers, { "/data/myid": "1\n" }, "starts"],
      [servers, { "/data/myid": "2\n" }, "fails client-ports"],
      [servers, { "/data/myid": "3\n" }, "fails myid-unlisted"],
    ] as const) {
      const { examine } = await setUp({ "/conf/zoo.cfg": `dataDir=/data\nclientPort=2181\n${lines}`, ...files });
      const { verdicts } = await examine("/conf");
      assert.equal(
        verdicts.flatMap(({ apache, causes }) => [apache, ...causes.map(({ id }) => id)]).join(" "),
        expected,
      );
    }
  });

  it("report a single error for a broken file", async () => {
    for (const [name, text, expected] of [
      ["zoo.cfg", "dataDir=data\nclientPort=port", "error ZOO-CFG-BROKEN"],
      ["zoo.cfg", "dataDir=data", "error ZK-CLIENT-PORT"],
      ["storm.yaml", "nimbus.seeds:\n\t- a", "error YAML-BROKEN"],
    ] as const) {
      const { listFindings } = await setUp({ [`/conf/${name}`]: text });
      assert.deepEqual(await listFindings("/conf"), [expected]);
    }
  });

  it("report an unresponsive cluster as an error only if one of its daemons has run", async () => {
    for (const [folder, severity] of [
      ["notes", "warning"],
      ["nimbus", "error"],
    ]) {
      const { examine } = await setUp({ "/conf/storm.yaml": "storm.local.dir: /local", [`/local/${folder}/file`]: "" });
      assert.deepEqual(
        new Set((await examine("/conf")).findings.map((finding) => finding.severity)),
        new Set([severity]),
      );
    }
  });
});

describe("the command on the PATH", { skip: posixOnly("the startup files of shells") }, () => {
  const HOME = "/home/li";
  const script = `${HOME}/.local/bin/storm-lab`;

  it("needs a line in the file that the shell reads, unless its folder is on the PATH", async () => {
    const { runtime, finish } = await setUp({ [`${HOME}/.bash_profile`]: "" });
    for (const [variables, platform, expected] of [
      [{ SHELL: "/bin/bash" }, "linux", `${HOME}/.bashrc`],
      [{ SHELL: "/bin/bash" }, "darwin", `${HOME}/.bash_profile`],
      [{ SHELL: "/bin/zsh", ZDOTDIR: "/zsh" }, "darwin", "/zsh/.zshrc"],
      [{ SHELL: "/bin/fish" }, "linux", `${HOME}/.config/fish/conf.d/storm-lab.fish`],
      [{ SHELL: "/bin/dash" }, "linux", `${HOME}/.profile`],
      [{ PATH: `/bin:${HOME}/bin` }, "linux", undefined],
    ] as const)
      assert.equal(
        (await finish(planUserCommand(runtime.fs, { HOME, ...variables }, platform))).startup?.file,
        expected,
      );
  });

  it("is added once, and its removal leaves only the user's own lines", async () => {
    const profile = `${HOME}/.profile`;
    for (const [before, after] of [
      [null, null],
      ["umask 022", "umask 022\n"],
      ["# 我的\n", "# 我的\n"],
    ] as const) {
      const {
        machine,
        runtime: { fs },
        finish,
      } = await setUp(before === null ? {} : { [profile]: before });
      for (const program of ["/old", "/new"])
        await finish(addUserCommand(fs, await finish(planUserCommand(fs, { HOME }, "linux")), [program]));
      assert.match((await machine.read(script)) ?? "", /^exec '?\/new/m);
      assert.equal((await machine.read(profile))?.match(/^export PATH/gm)?.length, 1);
      assert.deepEqual(await finish(removeUserCommand(fs, { HOME })), [script, profile]);
      assert.deepEqual([await machine.read(script), await machine.read(profile)], [null, after]);
    }
  });

  it("never replaces or removes somebody else's file", async () => {
    const { runtime, finish } = await setUp({ [script]: "#!/bin/sh\necho mine\n" });
    await assert.rejects(finish(planUserCommand(runtime.fs, { HOME }, "linux")), { code: "SL-PATH-TAKEN" });
    assert.deepEqual(await finish(removeUserCommand(runtime.fs, { HOME })), []);
  });
});
