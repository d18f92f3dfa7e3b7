/** Resubmits topologies on a real cluster: they resume and report that, or start from scratch with --fresh. */
import assert from "node:assert/strict";
import { appendFile, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { exitCodes } from "../../src/platform/base/index.ts";
import { Engine } from "../interop/engines/engine.ts";
import { assertMessage, eventually, timeouts } from "../kit/index.ts";

const topology = join(import.meta.dirname, "fresh-submit-topology.ts");

describe("a second submit under the same name", { timeout: timeouts.job }, () => {
  let engine: Engine;
  before(async () => {
    engine = await Engine.start("zookeeper: { servers: 1 }\nsupervisors: { count: 1, slots: 2 }\n");
  });
  after(() => engine.lab[Symbol.asyncDispose]());

  /** Submits the topology, and returns the notes that `submit` prints besides its result. */
  async function submit(kind: string, run: string, ...more: string[]): Promise<string> {
    await using child = engine.lab.start(["submit", "--no-wait", topology, kind, engine.getPath(""), run, ...more]);
    await child.assertExit(0, timeouts.largeCluster);
    return child.stderr;
  }
  const waitForTotal = (kind: string, run: string, total: number) =>
    eventually(
      async () => {
        const lines = (await readFile(engine.getPath(`${kind}.txt`), "utf8").catch(() => "")).split("\n");
        return lines.includes(`${run} ${total}`) ? lines.filter((line) => line.startsWith(`${run} `)) : undefined;
      },
      timeouts.largeCluster,
      `the total ${total} of ${kind} in the run ${run}`,
    );
  const listNodes = async (path: string): Promise<readonly string[]> =>
    (await engine.run(["zk", "ls", `/transactional/${path}`])).match(/\d+/g) ?? [];
  /** Waits until the spout has stored this byte offset in ZooKeeper. */
  const waitForOffset = (position: number) =>
    eventually(
      async () => {
        const [generation] = await listNodes("__topologies/bolt");
        const folder =
          generation === undefined ? "files/bolt/lines" : `__topologies/bolt/${generation}/files/bolt/lines`;
        const [inode] = await listNodes(folder).catch(() => []);
        const text = inode === undefined ? "" : await engine.run(["zk", "get", `/transactional/${folder}/${inode}`]);
        return text.includes(`"position":${position},`) || undefined;
      },
      timeouts.largeCluster,
      `the offset ${position}`,
    );
  const kill = (...names: string[]) => engine.run(["kill", ...names, "-w", "0"]);

  it("resumes offsets and states and reports that; --fresh starts over while the old worker exits", async (t) => {
    await writeFile(engine.getPath("input.txt"), "a\nb\n");
    assert.doesNotMatch(await submit("bolt", "first"), /--fresh/);
    await waitForOffset(4);
    await kill("bolt");
    assert.doesNotMatch(await submit("bolt", "fresh", "--fresh"), /--fresh/);
    assert.deepEqual(await waitForTotal("bolt", "fresh", 2), ["fresh 1", "fresh 2"]);
    await waitForOffset(4);
    await engine.killTopologies("bolt");

    await appendFile(engine.getPath("input.txt"), "c\n");
    // Another task count would start over, and so delete the state from the user's database.
    const resized = await engine.lab.run(
      ["submit", topology, "bolt", engine.getPath(""), "resized", "2"],
      exitCodes.refused,
    );
    assertMessage(t, resized, /SL-STATE-MISMATCH.*task\D* 1 \D+ 2\b/s);
    const said = await submit("bolt", "again");
    assertMessage(t, said, /^.*\Wbolt\W.*\Wlines\W+count\W.* --replace --fresh\W$/m);
    assert.deepEqual(await waitForTotal("bolt", "again", 3), ["again 3"]);
    await engine.killTopologies("bolt");

    const [old] = await listNodes("__topologies/bolt");
    assert.doesNotMatch(await submit("bolt", "last", "2", "--fresh"), /--fresh/);
    assert.deepEqual(await waitForTotal("bolt", "last", 3), ["last 1", "last 2", "last 3"]);
    assert.ok(old !== undefined && !(await listNodes("__topologies/bolt")).includes(old), "the old generation is gone");
    await kill("bolt");
  });

  it("starts over for a longer event-time window, whose first total would be too low", async () => {
    const listSeconds = (first: number, last: number) =>
      Array.from({ length: last - first + 1 }, (_, index) => `${first + index}\n`).join("");
    await writeFile(engine.getPath("input.txt"), listSeconds(1, 7));
    await submit("window", "short", "5");
    await waitForTotal("window", "short", 5);
    await appendFile(engine.getPath("input.txt"), listSeconds(8, 12));
    assert.match(await submit("window", "long", "10", "--replace"), /\Wsize\W/);
    assert.deepEqual(await waitForTotal("window", "long", 10), ["long 10"]);
    await engine.killTopologies("window");
  });

  it("starts over for a longer count window that is empty", async () => {
    await writeFile(engine.getPath("input.txt"), "a\nb\nc\n");
    await submit("count", "short", "3");
    await waitForTotal("count", "short", 3);
    assert.match(await submit("count", "long", "6", "--replace"), /\Wsize\W/);
    await appendFile(engine.getPath("input.txt"), "d\ne\nf\n");
    assert.deepEqual(await waitForTotal("count", "long", 6), ["long 3", "long 6"]);
    await engine.killTopologies("count");
  });

  it("starts a Trident stream from scratch with --fresh, unless the user's database has its state", async (t) => {
    await writeFile(engine.getPath("input.txt"), "a\nb\n");
    for (const kind of ["memory", "database"]) assert.doesNotMatch(await submit(kind, "first"), /--fresh/);
    for (const kind of ["memory", "database"]) await waitForTotal(kind, "first", 2);
    await engine.killTopologies("memory", "database");
    await appendFile(engine.getPath("input.txt"), "c\n");
    assert.doesNotMatch(await submit("memory", "fresh", "--fresh"), /--fresh/);
    assertMessage(
      t,
      await submit("database", "fresh", "--fresh"),
      /^.*\Wtotal\W.*--replace --fresh --accept-state-loss.*/m,
    );
    for (const kind of ["memory", "database"]) await waitForTotal(kind, "fresh", 3);
    await submit("database", "emptied", "--replace", "--fresh", "--accept-state-loss");
    assert.deepEqual(await waitForTotal("database", "emptied", 3), ["emptied 3"]);
    assert.doesNotMatch(await submit("memory", "renamed", "--replace"), /--fresh/);
    assert.deepEqual(await waitForTotal("memory", "renamed", 3), ["renamed 3"]);
  });
});
