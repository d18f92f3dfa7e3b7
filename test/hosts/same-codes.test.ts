/**
 * Causes each fault of one table on a local cluster and on three hosts, and requires the same codes from `status`,
 * `doctor`, the dashboard and the web UI. Both targets need root, to shrink a file system.
 */

import assert from "node:assert/strict";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { must } from "../../src/platform/base/index.ts";
import { type ProblemCode, problemTexts } from "../../src/storm/health/index.ts";
import { dashboardMessages } from "../../src/tui/dashboard/index.ts";
import { createClusterHome } from "../e2e/cluster-processes.ts";
import {
  eventually,
  isSoak,
  type RunningProcess,
  repositoryRoot,
  startProcess,
  testLanguage,
  textPattern,
  timeouts,
  waitForOutput,
} from "../kit/index.ts";
import { openDashboard } from "../tui/dashboard-terminal.ts";
import { TestTerminal } from "../tui/terminal.ts";
import {
  hostsHome,
  preinstallProgram,
  program,
  startKnownHosts,
  startStormLab,
  writeClusterFile,
} from "./control-machine.ts";
import { startAtHome } from "./home-override.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { hostUser } from "./ssh-hosts.ts";

type Name<Code = ProblemCode> = Code extends `SL-DOCTOR-${infer Rest}` ? Rest : never;

interface Target {
  readonly start: (args: readonly string[]) => RunningProcess;
  readonly dashboard: TestTerminal;
  readonly url: string;
  /** Runs a shell line as root on the machine of node2. `$disk` is the file system with the cluster's folder. */
  readonly runAsRoot: (line: string) => Promise<string>;
  readonly powerOff?: () => Promise<void>;
}

/** A storm-lab command line, or another action. */
type Step = string | ((target: Target) => Promise<unknown> | undefined);

interface Fault {
  readonly cause: readonly Step[];
  /** Default: `fault heal`. */
  readonly repair?: readonly Step[];
  readonly codes: readonly Name[];
  readonly needsHosts?: true;
  /** True if the facts come from the host's own storm-lab. The other faults run on hosts only in a soak. */
  readonly differsOnHosts?: true;
}

const topologyFile = join(repositoryRoot, "test/kit/faulty-topology/topology.ts");
const cluster = "supervisors: { count: 2, slots: 1 }\n";
/** A tmpfs takes only the memory that its files need. */
const diskSize = "size=4g";
/** No sentence is wrapped on a screen of this size. */
const screen = { columns: 300, rows: 60 };
/** What the doctor may say about a busy test machine. */
const ofTestMachine: readonly Name[] = ["MEMORY", "OPEN-FILES", "HOST-NAME", "HOST-CLOCK", "ZK-FSYNC", "ZK-SESSIONS"];

const asRoot =
  (line: string): Step =>
  ({ runAsRoot }) =>
    runAsRoot(line);
const fillDisk = asRoot(`mount -o remount,size=$(($(df -Pk "$disk" | awk 'NR == 2 { print $3 }') + 3000))k "$disk"`);
const freeDisk = asRoot(`mount -o remount,${diskSize} "$disk"`);

function submit(mistake: string, codes: readonly Name[], options = ""): Fault {
  return { cause: [`submit --no-wait ${options} FILE ${mistake}`], repair: [`kill ${mistake} -w 0`], codes };
}

const faults: Readonly<Record<string, Fault>> = {
  "the disk is full": { cause: [fillDisk], repair: [freeDisk], codes: ["DISK"], differsOnHosts: true },
  "the disk is full, and DRPC is killed": {
    cause: ["fault kill drpc1", fillDisk],
    repair: [freeDisk, "fault heal"],
    codes: ["DISK", "STOPPED"],
  },
  "a bolt fails every tenth tuple": submit("fails", ["TUPLES-FAILED"]),
  "a window has dropped a tuple": submit("late", ["RESULTS"]),
  "there are too few slots": submit("good", ["SLOTS"], "--conf topology.workers=3"),
  "a topology names a wrong host": submit("good", ["TOPOLOGY-HOST"], "--conf storm-lab.topology.host=nowhere"),
  "a supervisor is killed": { cause: ["fault kill supervisor2"], codes: ["STOPPED"] },
  "a supervisor is paused": { cause: ["fault pause supervisor1"], codes: ["PAUSED"], differsOnHosts: true },
  "nimbus is killed": { cause: ["fault kill nimbus1"], codes: ["STOPPED"] },
  "a ZooKeeper server is killed": { cause: ["fault kill zookeeper2"], codes: ["STOPPED"] },
  "ZooKeeper has no quorum": {
    cause: ["fault kill zookeeper2", "fault kill zookeeper3"],
    codes: ["STOPPED", "STOPPED", "ZK-MAJORITY"],
  },
  "a node is stopped": {
    cause: ["stop node3"],
    repair: ["start node3"],
    codes: ["NODE-STOPPED"],
    differsOnHosts: true,
  },
  "a node is cut off": { cause: ["fault partition node3"], codes: ["NETWORK-FAULT"], differsOnHosts: true },
  "a firewall blocks a host": {
    cause: [asRoot("iptables -A INPUT -i eth0 -p tcp ! --dport 22 -j REJECT --reject-with icmp-host-prohibited")],
    repair: [asRoot("iptables -F")],
    codes: ["HOST-FIREWALL"],
    needsHosts: true,
  },
  // This comes last, because the host loses its tmpfs.
  "a host is off": { cause: [({ powerOff }) => powerOff?.()], repair: [], codes: ["HOST-DOWN"], needsHosts: true },
};

async function openLocalCluster(resources: AsyncDisposableStack): Promise<Target> {
  const lab = await createClusterHome();
  const runAsRoot = (line: string) =>
    waitForOutput(startProcess("sh", ["-ec", line], { env: { disk: lab.home } }), timeouts.command);
  resources.use(lab);
  await mkdir(lab.home, { recursive: true });
  await runAsRoot(`mount -t tmpfs -o ${diskSize},mode=700 none "$disk"`);
  resources.defer(async () => {
    await lab.run(["down", "--yes"]).finally(() => runAsRoot('umount --lazy "$disk"'));
  });
  await writeFile(lab.directory.join("small.yaml"), `name: classroom\n${cluster}`);
  await lab.up("--file", "small.yaml");
  const [url] = must(/http:\S+/.exec(await lab.run(["status"])), "the address of the page");
  return {
    start: (args) => lab.start(args),
    dashboard: resources.use(openDashboard(lab, [], { size: screen, env: { STORM_LAB_LANG: testLanguage } })),
    url,
    runAsRoot,
  };
}

async function openHostsCluster(resources: AsyncDisposableStack): Promise<Target> {
  const lab = resources.use(await startKnownHosts());
  const start = (args: readonly string[]) => startStormLab(lab, ...args);
  const root = `root@${must(lab.hosts[1], "node2").address}`;
  const runAsRoot = (line: string) =>
    waitForOutput(startAtHome(lab.localHome, ["ssh", root, `disk=${hostsHome}/clusters; ${line}`]), timeouts.command);
  await writeClusterFile(lab, cluster);
  await preinstallProgram(lab);
  await runAsRoot(`mkdir "$disk" && mount -t tmpfs -o ${diskSize},mode=700,uid=${hostUser.id} none "$disk"`);
  await waitForOutput(start(["up", "--yes"]), timeouts.largeCluster);
  const [url] = await resources.use(start(["open"])).waitForLine(/^http:\/\/127\.0\.0\.1:\d+\/$/, timeouts.command);
  const env = { HOME: lab.localHome, STORM_LAB_HOME: join(lab.localHome, ".storm-lab") };
  const dashboard = resources.use(new TestTerminal([program, "dashboard"], env, screen, lab.localHome));
  return { start, dashboard, url, runAsRoot, powerOff: () => must(lab.hosts[2], "node3").powerOff() };
}

for (const [title, open] of Object.entries({ "a local cluster": openLocalCluster, hosts: openHostsCluster }))
  describe(`on ${title}, all views report the same codes`, { skip: hostsSkipped }, () => {
    const resources = new AsyncDisposableStack();
    let target: Target;
    before(async () => {
      target = await open(resources);
    });
    after(() => resources.disposeAsync());

    for (const [name, { cause, repair = ["fault heal"], codes, needsHosts, differsOnHosts }] of Object.entries(
      faults,
    )) {
      if (needsHosts && open !== openHostsCluster) continue;
      if (open === openHostsCluster && !(needsHosts || differsOnHosts || isSoak)) continue;
      it(`when ${name}`, async () => {
        await requireCodes(target, []);
        await run(target, cause);
        await requireCodes(target, codes).finally(() => run(target, repair));
      });
    }
  });

async function run(target: Target, steps: readonly Step[]): Promise<void> {
  for (const step of steps) {
    if (typeof step !== "string") await step(target);
    else
      await waitForOutput(
        target.start(step.split(/ +/).map((word) => (word === "FILE" ? topologyFile : word))),
        timeouts.largeCluster,
      );
  }
}

/** Waits until each view has exactly these codes. */
async function requireCodes(target: Target, codes: readonly Name[]): Promise<void> {
  const runForCodes = async (command: string) => {
    await using child = target.start([command, "-o", "json"]);
    await child.exit(timeouts.cluster);
    return listCodes(JSON.parse(child.stdout));
  };
  const fetchCodes = async () => listCodes(await (await fetch(new URL("/api/v1/storm-lab/health", target.url))).json());
  await requireView("the web UI", codes, fetchCodes);
  await requireView("the dashboard", codes, async () => readScreen(target.dashboard.text, codes));
  await requireView("status", codes, () => runForCodes("status"));
  const runDoctor = async () => (await runForCodes("doctor")).filter((code) => !ofTestMachine.includes(code as Name));
  await requireView("doctor", codes, runDoctor);
}

async function requireView(view: string, codes: readonly Name[], read: () => Promise<string[]>): Promise<void> {
  let found: string[] = [];
  const matches = async () => {
    found = (await read()).sort();
    return isDeepStrictEqual(found, codes.toSorted()) || undefined;
  };
  await eventually(matches, timeouts.process, view).catch((error: unknown) =>
    assert.fail(`${view} has [${found}] instead of [${codes}]: ${error}`),
  );
}

function listCodes(json: unknown): string[] {
  const { problems, findings } = json as Record<string, { readonly code: string }[] | undefined>;
  return must(problems ?? findings, "the problems").map(({ code }) => code.replace("SL-DOCTOR-", ""));
}

/** The dashboard shows no codes, so its sentences are matched with those of `codes`. Others are returned whole. */
function readScreen(text: string, codes: readonly Name[]): string[] {
  if (!text.includes("DRPC")) return [text];
  const box = new RegExp(`┌ ${textPattern(dashboardMessages.problems).source} ?─[^└]*`).exec(text)?.[0] ?? "";
  return [...box.matchAll(/│ [✗?⚠✓i] (.*)/g)].map(
    ([, line = ""]) => codes.find((name) => textPattern(problemTexts[`SL-DOCTOR-${name}`].what).test(line)) ?? line,
  );
}
