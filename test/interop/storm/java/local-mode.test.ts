/**
 * Tests Java programs under `storm-lab local`: other machines cannot reach their LocalCluster,
 * and a run does not end too early.
 */

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { mkdir, symlink } from "node:fs/promises";
import { basename, join } from "node:path";
import { after, before, it } from "node:test";
import {
  apacheStormVersion,
  fetchStormJars,
  olderApacheStormVersion,
} from "../../../../scripts/interop/apache-storm-jars.ts";
import { commandTexts } from "../../../../src/cli/index.ts";
import { failureReasons } from "../../../../src/java/index.ts";
import { exitCodes } from "../../../../src/platform/base/index.ts";
import {
  createTemporaryDirectory,
  findFreePort,
  findListeningSockets,
  inOrder,
  isSoak,
  startStormLab,
  type TemporaryDirectory,
  textPattern,
  timeouts,
} from "../../../kit/index.ts";
import { interopSkipped } from "../../interop.ts";
import { exhaustedEnd } from "../../output-patterns.ts";
import { warmHome } from "../../warm-home.ts";
import { buildJar, compileJava } from "../../word-count-jar.ts";

const refused = textPattern(failureReasons.refused).source;

let folder: TemporaryDirectory;
before(async () => {
  if (interopSkipped) return;
  folder = await createTemporaryDirectory();
  await warmHome(folder.join("home"));
  for (const version of [apacheStormVersion, olderApacheStormVersion]) {
    await mkdir(folder.join(version));
    await symlink(await fetchStormJars(version), folder.join(version, "lib"));
  }
});
after(() => folder?.[Symbol.asyncDispose]());

/** Runs `source` of this folder as a jar, on that version of Storm. `argv`: the main class and its arguments. */
async function startLocal(version: string, source: string, argv: readonly string[]) {
  const classes = folder.join(basename(source, ".java"));
  const jar = `${classes}.jar`;
  if (!existsSync(jar)) await buildJar(jar, await compileJava(classes, [join(import.meta.dirname, source)]), ["."]);
  const env = { STORM_LAB_HOME: folder.join("home"), STORM_HOME: folder.join(version) };
  return startStormLab(["local", jar, ...argv], { cwd: folder.path, env });
}

for (const version of [apacheStormVersion, olderApacheStormVersion])
  it(`a LocalCluster of Storm ${version} listens only on loopback`, { skip: interopSkipped }, async () => {
    const nimbusPort = await findFreePort();
    await using local = await startLocal(version, "own-cluster.java", ["OwnCluster", `${nimbusPort}`]);
    const [, pid] = await local.waitForLine(/a word came in process (\d+)/, timeouts.largeCluster);
    const sockets = findListeningSockets(Number(pid));
    local.signal("SIGINT");
    await local.exit(timeouts.command);
    assert.deepEqual(
      sockets.map(({ isLoopback }) => isLoopback),
      [true, true, true, true],
      `ZooKeeper, nimbus and two workers: ${JSON.stringify(sockets)}`,
    );
    assert.doesNotMatch(local.stdout + local.stderr, textPattern(commandTexts.opensZooKeeper));
  });

it("a local run waits for spouts and bolts that start slowly", { skip: interopSkipped }, async () => {
  await using local = await startLocal(apacheStormVersion, "slow-start.java", ["SlowStart"]);
  await local.waitForLine(/executed storm$/, timeouts.largeCluster);
  await local.assertExit(0, timeouts.process);
});

// The test of the sockets shows that the hooks fit the older version too.
for (const version of isSoak ? [apacheStormVersion, olderApacheStormVersion] : [apacheStormVersion])
  it(`a local run on Storm ${version} ends with a tick for each bolt, in graph order`, {
    skip: interopSkipped,
  }, async () => {
    await using local = await startLocal(version, "last-ticks.java", ["LastTicks"]);
    await local.assertExit(0, timeouts.largeCluster);
    const sums = (local.stdout + local.stderr).match(/(?<=sum of ).*/g);
    assert.deepEqual(sums, ["first: 6", "first: 6", "second: 12", "last: 18"]);
  });

const shortRun = (...args: readonly string[]) =>
  startLocal(apacheStormVersion, "short-run.java", ["org.apache.storm.example.ShortRun", ...args]);

it("a run of one second shows its log, its debug lines and its counts", { skip: interopSkipped }, async () => {
  await using local = await shortRun("--conf", "words=60");
  await local.assertExit(0, timeouts.largeCluster);
  assert.match(local.stderr, /\[INFO\] counted 60$/m);
  assert.match(local.stdout, /^count +1 +0 +60 /m);
  assert.equal(local.stderr.match(/Emitting Tuple|Processing received/g)?.length, 100);
  assert.doesNotMatch(local.stderr, /__ack|\[WARN\]/);
});

it("a run that emits no tuple fails, and shows the first warning of its log", { skip: interopSkipped }, async () => {
  await using local = await shortRun("--conf", "words=0");
  await local.assertExit(exitCodes.refused, timeouts.largeCluster);
  assert.match(local.stderr, /SL-JAR-NO-TUPLES.*\n.*Client \[WARN\] no broker/);
  assert.doesNotMatch(local.stdout, textPattern(commandTexts.doneIn));
});

it("a run fails when its worker dies after main has returned", { skip: interopSkipped }, async () => {
  await using local = await shortRun("returns", "--conf", "words=-1");
  await local.assertExit(exitCodes.refused, timeouts.largeCluster);
  assert.match(local.stderr, /SL-JAR-FAILED.*no input\n.*org\.apache\.storm\.example\.ShortRun/);
});

it("a local run ends although a bolt emits at every tick, and the slow downstream bolt finishes", {
  skip: interopSkipped,
}, async () => {
  await using local = await startLocal(apacheStormVersion, "frequent-ticks.java", ["FrequentTicks"]);
  await local.assertExit(0, timeouts.largeCluster);
  assert.match(local.stdout, /^word 40$.*^count 40$/ms);
});

it("a window that stays open does not get its tuples again", { skip: interopSkipped }, async () => {
  await using local = await startLocal(apacheStormVersion, "quiet-window.java", ["QuietWindow"]);
  await local.assertExit(0, timeouts.largeCluster);
  assert.deepEqual(local.stdout.match(/^sum \d+$/gm), ["sum 106"]);
});

for (const [title, argv, exitCode, pattern] of [
  [
    "ends at once, but only after a sparse spout and a slow bolt",
    ["Endings", "one", "two"],
    0,
    inOrder(exhaustedEnd, /^slow +3 +0 +9 /),
  ],
  [
    "ends although Trident goes on with empty batches",
    ["EmptyBatches"],
    0,
    inOrder(/^total 3$/, /\d.* --until ctrl-c$/),
  ],
  [
    "names a refused connection that was only logged for debugging, and shows a repeated trace once",
    ["Troubles", "connect"],
    exitCodes.refused,
    new RegExp(
      `^(?!.*(Source\\.connect.*){2}).*Source\\.connect.*SL-JAR-NO-TUPLES.* 127\\.0\\.0\\.1:1\\W+${refused}`,
      "s",
    ),
  ],
  [
    "names the close that throws at its end",
    ["Troubles", "close"],
    exitCodes.refused,
    /SL-JAR-FAILED.*not closed\n.*Troubles\$Source\.close/,
  ],
  ["says that main has submitted nothing", ["Endings"], 0, /^! Endings .*storm-lab run\b/m],
  [
    "fails if only ticks have moved",
    ["Endings", "silent", "--conf", "topology.tick.tuple.freq.secs=2"],
    exitCodes.refused,
    /SL-JAR-NO-TUPLES/,
  ],
] as const)
  it(`a local run ${title}`, { skip: interopSkipped }, async () => {
    await using local = await startLocal(apacheStormVersion, "endings.java", argv);
    await local.assertExit(exitCode, timeouts.largeCluster);
    assert.match(local.stdout + local.stderr, pattern);
  });
