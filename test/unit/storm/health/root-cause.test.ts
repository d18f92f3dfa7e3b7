/** Checks that one root cause replaces its symptoms, and that its advice corrects any mix-up of addresses. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import * as fc from "fast-check";
import { suggestCommand, verbatim } from "../../../../src/platform/base/index.ts";
import { wrapText } from "../../../../src/platform/i18n/index.ts";
import {
  buildHealthReport,
  describeProblem,
  findHostProblem,
  findProblems,
  type HealthFacts,
  type HostSurvey,
  type MachineReport,
  problemTexts,
  type SurveyedHost,
} from "../../../../src/storm/health/index.ts";
import { findDaemonSeverity } from "../../../../src/storm/health/report.ts";
import { hostTexts } from "../../../../src/storm/health/texts/host-texts.ts";
import { silentExecutor, withDaemons, withTopology } from "../../../kit/health-facts.ts";
import { inOrder, textPattern } from "../../../kit/index.ts";

type HostsFile = Record<string, string>;
const names = ["node1", "node2", "node3"];
const usual: HostsFile = { node1: "10.0.0.1", node2: "10.0.0.2", node3: "10.0.0.3" };

interface Network {
  /** The hosts' real addresses. A host without one is off. */
  readonly addresses?: HostsFile;
  /** The hosts files that differ from the usual one, by machine. The observer is `laptop`. */
  readonly files?: Record<string, HostsFile>;
}

/** Surveys clones, which share one host key, so that every login succeeds. */
function survey(
  { addresses = usual, files = {} }: Network,
  changes: Record<string, Partial<SurveyedHost>> = {},
): HostSurvey {
  const getReport = (name: string): MachineReport => ({
    hostName: "localhost",
    isOffline: false,
    addresses: [addresses[name] ?? "", "10.0.2.15"],
    names: files[name] ?? usual,
    installed: { node: name, name },
  });
  const hosts = names.map((name): SurveyedHost => {
    const address = (files.laptop ?? usual)[name] ?? null;
    const there = names.find((each) => addresses[each] === address);
    const route = { name, address, port: 22, file: "/etc/hosts", isDirect: true };
    const login =
      there === undefined ? { report: null, failure: "EHOSTUNREACH" } : { report: getReport(there), failure: null };
    return { node: name, title: name, name, route, ...login, changedKey: null, found: null, ...changes[name] };
  });
  return { hosts, ownNode: null };
}

const stopped = { process: "stopped", responds: false } as const;
const lost = { process: "lost", responds: false } as const;
const noWorker = withTopology({ executors: [silentExecutor] });
const noNimbus = { ...withTopology(), summary: null, topologies: [] };
const onNode2 = /zookeeper2|supervisor1/;
const withoutNode2 = { node1: "10.0.0.1", node3: "10.0.0.3" };
const on = (found: HostSurvey, facts = withTopology()): HealthFacts => ({ ...facts, survey: found });
const literal = (address: string, more: Partial<SurveyedHost>): Partial<SurveyedHost> => ({
  name: address,
  route: { name: null, address, port: 22, file: "cluster.yaml", isDirect: true },
  report: null,
  ...more,
});
const knownAt = (line: number) => ({
  location: `known_hosts:${line}`,
  removal: "ssh-keygen -R it",
  isOfOtherHost: true,
});
const holding = (node: string, address: string) => ({
  report: {
    hostName: node,
    isOffline: false,
    addresses: [address],
    names: usual,
    installed: { node, name: usual[node] ?? "" },
  },
});
const foundAt = (address: string) => ({
  found: { hostName: "localhost", isOffline: false, addresses: [address], names: usual, installed: null },
});
const engineError = {
  what: verbatim("no engine"),
  why: verbatim("ENOENT"),
  hint: suggestCommand("systemctl start docker"),
};

const cases: Record<string, readonly [facts: HealthFacts, expected: string, text?: RegExp]> = {
  "a healthy cluster": [on(survey({})), ""],
  "all daemons are stopped": [
    withDaemons(/./, stopped, noNimbus),
    "error CLUSTER-STOPPED",
    /\nstorm-lab up --cluster c$/,
  ],
  "the cluster was stopped for being idle, and another one has taken its ports": [
    { ...withDaemons(/./, stopped, noNimbus), idleStop: { limit: "2h", atMs: 0 }, otherNimbus: "127.0.0.1:6627" },
    "error CLUSTER-IDLE",
    inOrder(textPattern(problemTexts["SL-DOCTOR-CLUSTER-IDLE"].what, { limit: "2h" }), "`storm-lab up --cluster c`"),
  ],
  "one node is stopped": [
    withDaemons(onNode2, stopped, noWorker),
    "error NODE-STOPPED",
    textPattern(problemTexts["SL-DOCTOR-NODE-STOPPED"].what, { nodes: /node2\n/ }),
  ],
  "a node and another daemon are stopped": [
    withDaemons(/zookeeper2|supervisor1|drpc/, stopped),
    "error NODE-STOPPED, error STOPPED",
  ],
  "a stopped node and another server take the quorum with them": [
    withDaemons(/zookeeper3/, { mode: "looking" }, withDaemons(/zookeeper[12]|supervisor1/, stopped)),
    "error NODE-STOPPED, error ZK-MAJORITY, error STOPPED",
  ],
  "a host is off": [
    on(survey({ addresses: withoutNode2 }), withDaemons(onNode2, lost, noWorker)),
    "error HOST-DOWN",
    /^cannot reach node2 at 10.0.0.2: no response \(EHOSTUNREACH\)\nPower on or resume node2\./,
  ],
  "a name does not resolve, and may be mistyped": [
    on(survey({ addresses: withoutNode2, files: { laptop: withoutNode2 } }, { node2: { failure: "ENOTFOUND" } })),
    "error HOST-DOWN",
    /cannot be resolved \(ENOTFOUND\)\nCheck the spelling of node2/,
  ],
  "a forwarded port refuses connections, which says nothing about sshd": [
    on(
      survey(
        {},
        {
          node2: {
            report: null,
            failure: "ECONNREFUSED",
            route: { name: null, address: "127.0.0.1", port: 22, file: "config", isDirect: false },
          },
        },
      ),
    ),
    "",
  ],
  "no host can be reached": [on(survey({ addresses: {} }), withDaemons(/./, lost, noNimbus)), "unknown HOST-DOWN"],
  "only SSH fails": [
    on(
      survey({ addresses: withoutNode2 }),
      withDaemons(/zookeeper2/, { process: "lost", address: { host: "node2", port: 2181 } }),
    ),
    "unknown HOST-DOWN",
    /although daemons are running there\n(?!Power)/,
  ],
  "an error has no known cause": [
    {
      ...withDaemons(/nimbus/, lost, noNimbus),
      processes: [{ id: "nimbus1", host: "node1", state: "lost", error: engineError }],
    },
    "unknown UNREACHED",
    /^cannot check node1: no engine \(ENOENT\)\nsystemctl start docker$/,
  ],
  "the ui daemon sees a host without working daemons": [
    { ...on(survey({}), withDaemons(onNode2, { process: "unknown", responds: false })), isInside: true },
    "error NODE-STOPPED",
  ],
  "the observer's own cable is unplugged": [
    on({
      ...survey(
        { addresses: { node1: "10.0.0.1" } },
        { node1: { found: { ...foundAt("10.0.0.1").found, isOffline: true } } },
      ),
      ownNode: "node1",
    }),
    "error HOST-OFFLINE",
    /^node1 is disconnected from the network.*\nPlug in the network cable of node1/,
  ],
  "a host was reverted": [
    on(
      survey(
        {},
        {
          node2: {
            report: { hostName: "localhost", isOffline: false, addresses: ["10.0.0.2"], names: usual, installed: null },
          },
        },
      ),
      withDaemons(onNode2, stopped),
    ),
    "error FILES-MISSING",
  ],
  "a running host's files were deleted": [
    {
      ...withDaemons(/supervisor1/, { responds: false }),
      processes: [{ id: "supervisor1", host: "node2", state: "running", isOrphan: true }],
    },
    "error FILES-DELETED",
    /files on node2 were deleted or moved, leaving 1 process running/,
  ],
  "a host is a clone of another": [
    on(
      survey(
        {},
        {
          node3: {
            report: {
              hostName: "localhost",
              isOffline: false,
              addresses: ["10.0.0.3"],
              names: usual,
              installed: { node: "node2", name: "node2" },
            },
          },
        },
      ),
    ),
    "error FILES-MISSING",
    /missing on node3\n/,
  ],
  "the original of a renamed clone is off": [
    on(
      survey(
        { addresses: withoutNode2 },
        {
          node3: {
            report: {
              hostName: "node3",
              isOffline: false,
              addresses: ["10.0.0.3"],
              names: usual,
              installed: { node: "node2", name: "node2" },
            },
          },
        },
      ),
    ),
    "error HOST-DOWN",
    /^cannot reach node2 /,
  ],
  "clones that are given by address have swapped them": [
    on(
      survey(
        {},
        {
          node2: literal("10.0.0.2", holding("node3", "10.0.0.2")),
          node3: literal("10.0.0.3", holding("node2", "10.0.0.3")),
        },
      ),
    ),
    "error HOST-MOVED",
    /node2 and node3 have swapped addresses\nstorm-lab up/,
  ],
  "that clone shows the key of its original": [
    on(survey({}, { node3: { report: null, changedKey: knownAt(3) } })),
    "error HOST-CLONED",
    /`ssh-keygen -R it`\. Then run/,
  ],
  "a host resolves its own name to loopback": [
    on(survey({ files: { node2: { ...usual, node2: "127.0.1.1" } } })),
    "error HOSTS-FILE",
    /^\/etc\/hosts on node2 must .*: node2 points to 127.0.1.1, but its address is 10.0.0.2\n/,
  ],
  "a host lacks a name": [
    on(survey({ files: { node1: withoutNode2 } })),
    "error HOSTS-FILE",
    /node2 has no entry\nOn node1, .* "10.0.0.2 node2"/,
  ],
  "two clones have swapped addresses": [
    on(survey({ addresses: { ...usual, node2: "10.0.0.3", node3: "10.0.0.2" } })),
    "error HOSTS-FILE",
    /node2 and node3 have swapped addresses.*\n.* "10.0.0.3 node2" and "10.0.0.2 node3"/,
  ],
  "cluster.yaml has an old address": [
    on(survey({}, { node1: literal("10.0.0.9", foundAt("10.0.0.1")) })),
    "error HOST-MOVED",
    /\nIn cluster.yaml, change 10.0.0.9 to 10.0.0.1\./,
  ],
  "hosts that are given by address have swapped them": [
    on(
      survey(
        {},
        {
          node2: literal("10.0.0.2", { ...foundAt("10.0.0.3"), changedKey: knownAt(2) }),
          node3: literal("10.0.0.3", { ...foundAt("10.0.0.2"), changedKey: knownAt(3) }),
        },
      ),
    ),
    "error HOST-MOVED",
    /\nSwap .* between known_hosts:2 and known_hosts:3\./,
  ],
};

describe("the root cause", () => {
  for (const [title, [facts, expected, text]] of Object.entries(cases))
    it(`when ${title}: ${expected || "none"}`, () => {
      const { problems } = buildHealthReport(facts, "--cluster c");
      assert.equal(
        problems.map(({ severity, code }) => `${severity} ${code.slice("SL-DOCTOR-".length)}`).join(", "),
        expected,
      );
      const [first] = problems;
      if (first === undefined) return;
      if (text !== undefined) assert.match(`${first.what.en}\n${first.next?.en}`, text);
      for (const language of ["en", "zh"] as const) {
        const message: string = `${first.what[language]} ${first.next?.[language]}`;
        assert.doesNotMatch(message, /\{\w+\}|undefined|null| 本机|本机 上/);
        assert.ok(wrapText(message, 76).length <= 10, message);
      }
    });

  it("has a case for each code", () => {
    const tested = Object.values(cases).flatMap(([facts]) => findProblems(facts)[0]?.code ?? []);
    assert.deepEqual(new Set(tested), new Set(Object.keys(hostTexts)));
  });

  it("marks the daemons whose problems it replaces, and no others", () => {
    const { problems, daemons } = buildHealthReport(withDaemons(onNode2, stopped), "");
    const marked = daemons.filter((daemon) => findDaemonSeverity(problems, daemon) !== null).map(({ id }) => id);
    assert.deepEqual(marked, ["zookeeper2", "supervisor1"]);
  });
});

it("leads from any addresses and hosts files to correct ones, and names only real addresses", async () => {
  const pool = [1, 2, 3, 4, 5].map((last) => `10.0.0.${last}`);
  const toFile = (addresses: readonly string[]) =>
    Object.fromEntries(names.map((name, at) => [name, addresses[at] ?? ""]));
  const anyFile = fc.array(fc.constantFrom(...pool), { minLength: 3, maxLength: 3 }).map(toFile);
  const anyFiles = fc.record(
    { laptop: anyFile, node1: anyFile, node2: anyFile, node3: anyFile },
    { noNullPrototype: true },
  );
  const follow = (addresses: HostsFile, files: Record<string, HostsFile>) => {
    const followed = new Set<string>();
    for (
      let problem = findHostProblem(survey({ addresses, files }));
      problem !== null;
      problem = findHostProblem(survey({ addresses, files }))
    ) {
      const advice = describeProblem(problem, "").next?.en ?? "";
      assert.ok(!followed.has(advice), `this advice leads back to itself: ${advice}`);
      followed.add(advice);
      const where = (/^On (.*), edit/.exec(advice)?.[1] ?? "this machine").replace("this machine", "laptop");
      const entries = [...advice.matchAll(/"(\S+) (node\d)"|(?:resume|,| and) (node\d)(?=.*already running)/g)];
      for (const [, address = "ADDRESS", listed, name = listed ?? ""] of entries) {
        assert.ok([addresses[name], "ADDRESS"].includes(address), advice);
        for (const [machine] of where.matchAll(/laptop|node\d/g))
          files[machine] = { ...files[machine], [name]: addresses[name] ?? "" };
      }
    }
    for (const file of Object.values(files)) assert.deepEqual(file, addresses);
  };
  await fc.assert(
    fc.property(fc.shuffledSubarray(pool, { minLength: 3, maxLength: 3 }).map(toFile), anyFiles, follow),
    {
      numRuns: 500,
    },
  );
});
