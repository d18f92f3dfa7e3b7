/** Tests a cluster on hosts from `up` to `down`, also when a host is off or another computer has made the cluster. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  addNetworkFault,
  adoptFromFile,
  changeAllowList,
  createSite,
  type DownOptions,
  down,
  healNetwork,
  listClusterNames,
  listSteps,
  loadCluster,
  type PlanStep,
  readAllowList,
  readDeployedEngine,
  readLogs,
  readNetworkFaults,
  up,
} from "../../../provision/index.ts";
import { getAccessKeyPath, pause } from "../../../src/runtime/index.ts";
// Preload this lazily imported module, because virtual time does not wait for imports.
import "../../../src/storm/cluster-state/index.ts";
import { LabCluster } from "../../../src/teaching/lab-engine/index.ts";
import { createHosts, SimulatedHost } from "./simulated-hosts.ts";
import { SimulatedMachine } from "./simulated-machine.ts";

const file = "/course/cluster.yaml";
const executable = "/bin/storm-lab";
const allRoles = [["nimbus", "service", "zookeeper"], ["service", "supervisor"], ["service", "supervisor"], []];

/** The cluster runs on the first three of four hosts. */
async function setUp() {
  const machine = new SimulatedMachine();
  const hosts = ["h1", "h2", "h3", "h4"].map((name) => new SimulatedHost(machine, name));
  const context = { ...machine.context, executable, hosts: createHosts(hosts) };
  const finish = machine.finish.bind(machine);
  const steps: PlanStep[] = [];
  const callbacks = { ...machine.callbacks, onStep: (step: PlanStep) => steps.push(step) };
  const runUp = async (names = "h1, h2, h3", { home = "/opt/lab", acceptStateLoss = false } = {}) => {
    const sizes = "zookeeper: {servers: 1}\nsupervisors: {count: 2}\ndrpc: {count: 0}\nui: {count: 0}\n";
    await machine.write(file, `name: c\ntarget: ssh\nhome: ${home}\nhosts: [${names}]\n${sizes}`);
    return finish(up(context, { name: null, file }, { acceptStateLoss }, callbacks));
  };
  await machine.write(executable, "version 1");
  const { layout } = await runUp();
  return {
    machine,
    hosts,
    context,
    finish,
    steps,
    layout,
    runUp,
    third: hosts[2] as SimulatedHost,
    site: createSite(context, layout),
    listRoles: () => hosts.map(({ roles }) => roles),
    runDown: (options: DownOptions = {}) =>
      finish(down(context, "c", { consent: { isGiven: true }, ...options }, callbacks)),
  };
}

describe("requests to a host", () => {
  it("share one process, which ends when it is idle", async () => {
    const { third, site, finish } = await setUp();
    await finish(Promise.all([site.list(), site.list(), site.readResults("none")]));
    assert.equal(third.serverStarts, 1);
    await finish(pause(third.runtime.timers, 31_000));
    assert.deepEqual(
      (await finish(site.list())).map(({ state }) => state),
      Array(4).fill("running"),
    );
    assert.equal(third.serverStarts, 2);
  });

  it("are answered beside an endless one, and survive its cancellation", async () => {
    const { context, layout, site, finish } = await setUp();
    const stop = new AbortController();
    const following = readLogs(context, layout, { count: 1, follow: true, signal: stop.signal }, () => {});
    const rows = await finish(site.list());
    const stopping = site.stop(rows);
    await finish(site.list());
    stop.abort();
    assert.deepEqual(await finish(following), { lostHosts: [], failures: [] });
    assert.equal((await finish(stopping)).length, rows.length);
  });
});

describe("up on hosts", () => {
  it("installs the program and a unit, starts the daemons, counts its steps, and has nothing to do afterwards", async () => {
    const { machine, third, steps, listRoles, runUp } = await setUp();
    assert.deepEqual([listRoles(), machine.events], [allRoles, ['create cluster "c"', "done"]]);
    assert.equal(third.program, "version 1");
    assert.match(third.unit, /ExecStart=\/opt\/lab\/clusters\/c\/keep-running\.sh/);
    const done = steps.filter(({ state }) => state === "done");
    assert.deepEqual([done.at(-1)?.step, done.at(-1)?.total], [done.length, done.length]);
    assert.deepEqual(listSteps((await runUp()).plan), []);
  });

  it("upgrades one host after the other, and asks first", async () => {
    const { machine, third, site, finish, runUp } = await setUp();
    const before = (await finish(site.list())).map(({ pid }) => pid);
    await machine.write(executable, "version 2");
    const kinds = listSteps((await runUp()).plan).map(({ action }) => action.kind);
    assert.equal(
      kinds.filter((kind) => kind === "install" || kind === "verify").join(" "),
      "install verify install verify install verify",
    );
    assert.deepEqual([third.program, machine.events[2]], ["version 2", "confirm 7 critical"]);
    assert.deepEqual(
      (await finish(site.list())).filter(({ pid }) => pid === null || before.includes(pid)),
      [],
    );
  });

  it("lets the hosts ask each other about accounts only when all have been upgraded", async () => {
    const { machine, hosts, finish, runUp } = await setUp();
    const path = getAccessKeyPath("/opt/lab/clusters/c");
    for (const { runtime } of hosts) await finish(runtime.fs.remove(path));
    await machine.write(executable, "version 2");
    const steps = listSteps((await runUp()).plan).map(({ action }) =>
      action.kind === "file" ? action.path : action.kind,
    );
    assert.deepEqual(steps.slice(steps.indexOf(path) - 1), ["verify", path, path, path]);
  });

  it("keeps the access daemons until the whole cluster is stopped, and starts them all with any daemon", async () => {
    const { site, finish, listRoles } = await setUp();
    const onlyAccess = [["service"], ["service"], ["service"], []];
    await finish(site.signal(await finish(site.list()), "SIGKILL"));
    assert.deepEqual(listRoles(), onlyAccess);
    await finish(site.stop(await finish(site.list())));
    assert.deepEqual(listRoles().flat(), []);
    await finish(site.start((await finish(site.list())).filter(({ role }) => role === "zookeeper")));
    assert.deepEqual(listRoles(), onlyAccess.with(0, ["service", "zookeeper"]));
  });

  it("cleans up a replaced host, even if it only comes back later", async () => {
    const { third, hosts, runUp } = await setUp();
    third.isLost = true;
    await assert.rejects(runUp("h1, h2, h4"), { code: "SL-STATE-LOSS" });
    await runUp("h1, h2, h4", { acceptStateLoss: true });
    assert.deepEqual(
      [third.roles, hosts[3]?.roles],
      [
        ["service", "supervisor"],
        ["service", "supervisor"],
      ],
    );
    third.isLost = false;
    await runUp("h1, h2, h4", { acceptStateLoss: true });
    assert.deepEqual([third.roles, third.program, third.unit], [[], null, ""]);
  });

  it("never separates a node from its data", async () => {
    const { machine, listRoles, runUp } = await setUp();
    await assert.rejects(runUp("h1, h3, h4"), /h3 is node3 .*"c".* node2/);
    await assert.rejects(runUp("h1, h2, h3", { home: "/opt/other" }), { code: "SL-CLUSTER-MOVED" });
    await runUp("h3, h2, h1");
    assert.match(machine.events.join("\n"), /order.*: h1, h2, h3/);
    assert.deepEqual(listRoles(), allRoles);
  });

  it("rejects with the error of a host's daemon", async () => {
    const { machine, site, finish } = await setUp();
    await finish(site.stop(await finish(site.list())));
    machine.crashingRoles.add("supervisor");
    await assert.rejects(finish(site.start((await finish(site.list())).slice(-1))), { code: "SL-DAEMON-ENDED" });
  });

  it("fails if a started daemon has exited, although nimbus still lists it", async () => {
    const { machine, site, finish, runUp } = await setUp();
    await finish(site.stop((await finish(site.list())).slice(-1)));
    machine.lateCrashMs.set("supervisor", 5000);
    machine.listsExitedSupervisors = true;
    await assert.rejects(runUp(), { code: "SL-DAEMON-ENDED", message: /supervisor2 exited during startup: / });
  });

  it("reports the exit of a daemon that the cluster needs at once, and not as a timeout", async () => {
    const { machine, context, site, finish, runUp } = await setUp();
    await finish(site.stop(await finish(site.list())));
    machine.lateCrashMs.set("nimbus", 2000);
    const startedMs = context.runtime.clock.monotonicMs();
    await assert.rejects(runUp(), { code: "SL-DAEMON-ENDED", message: /^nimbus1 exited/ });
    assert.ok(context.runtime.clock.monotonicMs() - startedMs < 4000);
  });

  it("fails if the nimbus that responds has another cluster id", async () => {
    const { machine, runUp } = await setUp();
    machine.otherClusterId = "theirs";
    await assert.rejects(runUp(), { code: "SL-UP-OTHER-CLUSTER" });
  });
});

describe("a cluster on hosts", () => {
  it("is discovered by another computer, including its password, even while a host is off", async () => {
    const { machine, context, third, layout, finish } = await setUp();
    const other = { ...context, home: "/other" };
    third.isLost = true;
    assert.equal(await finish(adoptFromFile(other, null, file)), "c");
    const { clientYaml } = await finish(loadCluster(other, "c"));
    const readPassword = async (path: string) =>
      /auth\.payload: .*/.exec((await machine.read(path)) ?? "")?.[0] ?? assert.fail(path);
    assert.equal(await readPassword(clientYaml), await readPassword(layout.clientYaml));
    assert.equal(await finish(readDeployedEngine(other, "c")), "storm-lab");
  });

  it("lists a lost host's daemons as lost, and reports how far a command got", async () => {
    const { site, third, finish } = await setUp();
    const rows = await finish(site.list());
    third.isLost = true;
    assert.deepEqual(await finish(site.signal(rows.slice(0, 1), "SIGSTOP")), ["zookeeper1"]);
    await assert.rejects(finish(site.stop(rows.slice(2))), /succeeded for supervisor1.* failed on h3/);
    await assert.rejects(finish(site.stop(rows.slice(3))), { code: "SL-HOST-LOST" });
    assert.deepEqual(
      (await finish(site.list())).map(({ state }) => state),
      ["paused", "running", "stopped", "lost"],
    );
  });

  it("is partitioned by firewalls until it is healed or stopped", async () => {
    const { context, layout, hosts, third, finish, runDown } = await setUp();
    for (const end of [() => finish(healNetwork(context, layout, null)), () => runDown({ keepData: true })]) {
      const { isForAll, fault } = await finish(
        addNetworkFault(context, layout, { kind: "partition", a: ["h3"], b: [], delayMs: 0 }),
      );
      assert.deepEqual([isForAll, hosts.map(({ blocked }) => blocked)], [true, [["h3"], ["h3"], ["h1", "h2"], []]]);
      assert.deepEqual(
        await finish(readNetworkFaults({ ...context, runtime: third.runtime, home: third.home }, layout)),
        [fault],
      );
      await end();
      assert.deepEqual(
        hosts.flatMap(({ blocked }) => blocked),
        [],
      );
    }
    assert.deepEqual([third.roles, third.program], [[], "version 1"]);
  });

  it("needs all hosts to grant access but not to revoke it, and reports a host that missed the change", async () => {
    const { machine, context, third, finish } = await setUp();
    const change = (isRemoval: boolean) =>
      finish(
        changeAllowList(context, "c", { sources: ["192.0.2.7"], services: [], isRemoval }, machine.controller.signal),
      );
    await change(false);
    assert.match((await machine.read(file)) ?? "", /192\.0\.2\.7/);
    third.isLost = true;
    assert.deepEqual((await change(true)).lostHosts, ["h3"]);
    await assert.rejects(change(false), { code: "SL-HOST-LOST" });
    assert.deepEqual((await finish(readAllowList(context, "c"))).lostHosts, ["h3"]);
    third.isLost = false;
    const { layout, permissiveHosts } = await finish(readAllowList(context, "c"));
    assert.deepEqual(layout.spec.allow, []);
    assert.deepEqual(permissiveHosts, [
      { host: "h3", sources: "192.0.2.7", command: "storm-lab allow 192.0.2.7 --remove --cluster c" },
    ]);
  });

  for (const forget of [false, true])
    it(`stays known after down until a lost host is ${forget ? "forgotten" : "cleared"}`, async () => {
      const { context, third, finish, listRoles, runDown } = await setUp();
      third.isLost = true;
      await assert.rejects(runDown(), { code: "SL-HOST-LEFT" });
      assert.deepEqual(
        [listRoles().flat(), await finish(listClusterNames(context))],
        [["service", "supervisor"], ["c"]],
      );
      third.isLost = forget;
      await runDown({ forget });
      assert.deepEqual([third.program, await finish(listClusterNames(context))], [forget ? "version 1" : null, []]);
    });
});

describe("a host whose address now leads to a classmate's cluster of the same name", () => {
  async function setUpForeign(count: number) {
    const setup = await setUp();
    const foreign = setup.hosts.slice(3 - count, 3);
    const yaml = Buffer.from('storm.zookeeper.auth.payload: "storm:theirs"\n');
    for (const { runtime } of foreign)
      await setup.finish(runtime.fs.writeFile("/opt/lab/clusters/c/conf/storm.yaml", yaml));
    // Each command logs in again, and so gets new objects for the hosts.
    const { getHost } = setup.context.hosts;
    setup.context.hosts.getHost = async (spec, number) => {
      const host = await getHost(spec, number);
      return new Proxy(host, { get: (_, key: keyof typeof host) => bindTo(host, host[key]) });
    };
    const describeForeign = () => foreign.map(({ roles, program, unit }) => ({ roles, program, unit }));
    const before = describeForeign();
    return { ...setup, assertUntouched: () => assert.deepEqual(describeForeign(), before) };
  }
  const bindTo = (owner: object, value: unknown) => (typeof value === "function" ? value.bind(owner) : value);

  for (const count of [1, 3])
    it(`is left alone by up and down, if ${count} of three hosts are affected`, async () => {
      const { runUp, runDown, assertUntouched, context, finish, listRoles } = await setUpForeign(count);
      await assert.rejects(runUp(), { code: "SL-CLUSTER-FOREIGN" });
      await assert.rejects(runDown(), { code: "SL-HOST-LEFT" });
      await runDown({ forget: true });
      assertUntouched();
      assert.deepEqual(
        [
          listRoles()
            .slice(0, 3 - count)
            .flat(),
          await finish(listClusterNames(context)),
        ],
        [[], []],
      );
    });

  it("is not cleaned up as a former host once the address is corrected", async () => {
    const { runUp, assertUntouched, hosts } = await setUpForeign(1);
    await runUp("h1, h2, h4", { acceptStateLoss: true });
    assertUntouched();
    assert.deepEqual(hosts[3]?.roles, ["service", "supervisor"]);
  });
});

describe("a lab's check on hosts", () => {
  it("reports a host that is off, and does not mistake it for a host without workers", async () => {
    const { context, layout, third, finish } = await setUp();
    const cluster = new LabCluster(context, layout, new AbortController().signal);
    assert.equal((await finish(cluster.listProcesses())).length, 4);
    third.isLost = true;
    await assert.rejects(finish(cluster.listProcesses()), { code: "SL-LAB-UNREACHABLE", message: /reach h3/ });
    await assert.rejects(finish(cluster.readPublished("t-1-1")), { code: "SL-HOST-LOST" });
    await assert.rejects(finish(cluster.readWorkerLogs({ id: "t-1-1", workers: [] })), /h3|node3/);
  });
});
