/**
 * Runs scripts in Apache ZooKeeper's shell and in ours, against both servers, and compares the outputs word by word.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { startApacheZooKeeper } from "../../../scripts/interop/apache-zookeeper.ts";
import { runZooKeeperMain } from "../../../scripts/interop/zoo-keeper-main.ts";
import { tickTimeMs } from "../../contract/zookeeper/contract.ts";
import { startOurs } from "../../contract/zookeeper/our-servers.ts";
import { startStormLab, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";

const nodes = [
  "create /a hello",
  "create /a again",
  "create /no/parent x",
  "create -e /ephemeral x",
  "create /ephemeral/child x",
  "create -s /a/n- 1",
  "create -s /a/n- 2",
  "create -e -s /a/e- 3",
  "create -c /container",
  "create -t 60000 /mortal x",
  "create /词 数据",
  "get -s /a",
  "get /missing",
  "stat /a",
  "ls /",
  "ls -s /a",
  "ls -R /a",
  "set -s /a world",
  "set -v 7 /a never",
  "set -v 1 /a third",
  "get -s /词",
  "delete /a",
  "delete -v 3 /a/n-0000000000",
  "delete /a/n-0000000000",
  "getEphemerals",
  "getEphemerals /a",
  "getAllChildrenNumber /",
  "getAllChildrenNumber /a",
  "sync /a",
  "stat /ephemeral",
  "stat /container",
  "stat /mortal",
];
const rights = [
  "getAcl -s /a",
  "setAcl -s /a world:anyone:crwda",
  "setAcl -v 9 /a world:anyone:r",
  "setAcl /a ip:127.0.0.1:cdrwa",
  "getAcl /a",
  "setAcl /a moon:man:r",
  "addauth digest ada:pw",
  "whoami",
  "create /secret s auth::cdrwa",
  "getAcl /secret",
  "get /secret",
  "create /closed c world:anyone:r",
  "set /closed x",
  "create /closed/child x",
  "setAcl /closed world:anyone:cdrwa",
];
const quotas = [
  "setquota -n 2 /container",
  "listquota /container",
  "create /container/one 1",
  "listquota /container",
  "setquota -b 100 /container",
  "listquota /container",
  "ls -R /zookeeper/quota",
  "delquota -n /container",
  "delquota /container",
  "listquota /container",
];
const rest = [
  "stat /zookeeper/config",
  "getAcl /zookeeper/config",
  "delete /zookeeper/config",
  "reconfig -remove 1",
  "removewatches /a",
  "deleteall /a",
  "ls /",
  "delete /closed",
  "get /a",
];

/** The client's own last event. zkCli may exit before its event thread has printed it, or halfway through. */
const closedEvent = /\n*(WATCHER::\n*(WatchedEvent state:Closed .*\n*)?)?$/;

/**
 * Removes what always differs: prompts and the echo of commands (another thread prints them), times, session ids,
 * and the order of hash sets.
 */
function normalise(output: string, commands: readonly string[]): string {
  return output
    .replaceAll(/\[zk: [^\]]*\] /g, "")
    .replaceAll(/^(c|m)time = .*$/gm, "$1time = …")
    .replaceAll(/^ephemeralOwner = 0x[1-9a-f][0-9a-f]*$/gm, "ephemeralOwner = a session")
    .replaceAll(/^\[(.*)\]$/gm, (_, list: string) => `[${list.split(", ").sort().join(", ")}]`)
    .replaceAll(/^(?:(?:ip|digest): .*\n)+/gm, (lines) => `${lines.trim().split("\n").sort().join("\n")}\n`)
    .replaceAll(/127\.0\.0\.1:\d+/g, "the server")
    .split("\n")
    .filter((line) => !commands.includes(line) && line !== "quit")
    .join("\n")
    .replace(closedEvent, "");
}

/** Commands that trigger watches. Only their events are compared, because an event may be printed at any point. */
const watching = [
  "create /watched 0",
  "get -w /watched",
  "set /watched 1",
  "ls -w /watched",
  "create /watched/child x",
  "stat -w /watched/child",
  "delete /watched/child",
  "addWatch -m PERSISTENT_RECURSIVE /watched",
  "create /watched/other x",
  "set /watched/other y",
  "removewatches /watched",
  "delete /watched/other",
  "sync /watched",
];

/**
 * Returns the events that the server sent. `Closed` is left out: the client creates that event itself, and zkCli may
 * exit before its event thread has printed it.
 */
function parseEvents(transcript: string): string[] {
  return [...transcript.matchAll(/WatchedEvent state:(\w+) type:(\w+) path:(\S+)/g)]
    .filter(([, state]) => state !== "Closed")
    .map((match) => match.slice(1).join(" "));
}

test("zkCli prints the same output against our server as against Apache's", { skip: interopSkipped }, async () => {
  const apache = await startApacheZooKeeper({ tickTimeMs });
  const ours = await startOurs(1);
  try {
    const commands = [...nodes, ...rights, ...quotas, ...rest];
    const theirRun = await runZooKeeperMain(apache.connectString, commands);
    const ourRun = await runZooKeeperMain(ours.connectString, commands);
    assert.equal(ourRun.code, theirRun.code);
    assert.equal(normalise(ourRun.stderr, commands), normalise(theirRun.stderr, commands));
    assert.equal(normalise(ourRun.stdout, commands), normalise(theirRun.stdout, commands));
    const theirEvents = await runZooKeeperMain(apache.connectString, watching);
    const ourEvents = await runZooKeeperMain(ours.connectString, watching);
    assert.ok(parseEvents(theirEvents.stdout).length > 4, theirEvents.stdout);
    assert.deepEqual(parseEvents(ourEvents.stdout), parseEvents(theirEvents.stdout));
  } finally {
    await Promise.all([apache.stop(), ours.stop()]);
  }
});

const shellOnly = [
  "create /none",
  "get /none",
  'create /none/quoted "two words"',
  "get /none/quoted watch",
  'create /none/json {"a":1}',
  "get -b /none/json",
  "set -b /none/json aGk=",
  "get /none/json",
  "create /none/json/deep x",
  "create /none/quoted/deep x",
  "create /none/json/deep/er x",
  "ls -R /none",
  "ls /none true",
  "removewatches /none -c",
  "removewatches /none/quoted -d",
  "setAcl -R /none world:anyone:cdr",
  "getAcl /none/json/deep",
  "setquota -N 9 /none/json",
  "setquota -n 5 /none",
  "listquota /none/json",
  "delquota /none/json",
  "delquota /none/json",
  "printwatches",
  "redo 1",
  "history",
];

/** zkCli prints these to standard error, among its errors. Our shell prints them with the results. */
const notice = /^(Created |quota for )/;
const refusal = /^(Node |Ephemerals |version No |Insufficient |Acl is |\S+ has a child )/;

/**
 * Groups the lines of stdout and stderr by kind. Events are kept separate, because zkCli prints them from another
 * thread.
 */
function sortOutput({ stdout, stderr }: { stdout: string; stderr: string }, commands: readonly string[]) {
  const withoutEvents = stdout.replaceAll(/\nWATCHER::\n|\nWatchedEvent .*\n/g, "");
  const results = normalise(withoutEvents, commands).split("\n");
  const errors = stderr.split("\n").map((line) => line.replace(/^✗ SL-[A-Z-]+ /, ""));
  return {
    results: results.filter(
      (line) => line !== "" && !notice.test(line) && !/^(Connecting to|Welcome|JLine)/.test(line),
    ),
    notices: [...results, ...errors].filter((line) => notice.test(line)),
    refusals: errors.filter((line) => refusal.test(line)),
    events: parseEvents(stdout),
  };
}

test("storm-lab zk prints what zkCli prints", { skip: interopSkipped }, async () => {
  const commands = [...nodes, ...rights, ...quotas, ...watching, ...shellOnly, "deleteall /a", "ls /"];
  const [first, second] = await Promise.all([startOurs(1), startOurs(1)]);
  try {
    const theirs = sortOutput(await runZooKeeperMain(first.connectString, commands), commands);
    const input = `${commands.join("\n")}\n`;
    // The subject is the wording of zkCli, which is English.
    const env = { NO_COLOR: "1", FORCE_COLOR: undefined, STORM_LAB_LANG: "en" };
    await using shell = startStormLab(["zk", "-server", second.connectString], { input, env });
    await shell.assertExit(0, timeouts.command);
    assert.ok(theirs.results.length > 100 && theirs.refusals.length > 10 && theirs.events.length > 6);
    assert.deepEqual(sortOutput(shell, commands), theirs);
  } finally {
    await Promise.all([first.stop(), second.stop()]);
  }
});
