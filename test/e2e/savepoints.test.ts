/**
 * Moves word counts from one state to another with savepoints, on a cluster of real processes.
 * STORM_LAB_KEYS sets the number of words.
 */
import assert from "node:assert/strict";
import { appendFileSync } from "node:fs";
import { copyFile, readdir, readFile, writeFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import { exitCodes } from "../../src/platform/base/index.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { toBlobKey } from "../../src/storm/savepoint/index.ts";
import { assertMessage, eventually, timeouts } from "../kit/index.ts";
import { type ClusterHome, createClusterHome } from "./cluster-processes.ts";
import { assertNoBlobsLeft, CountedText, name, save, savedCounts } from "./savepoints.ts";

const words = Number(process.env.STORM_LAB_KEYS ?? 3000);
/** Prevents timeouts on a busy machine, because a stateful bolt would count a replayed line twice. */
const noReplays = ["-c", "topology.message.timeout.secs=600"];

const neverAcks = `import { BaseRichBolt, FileSpout, TopologyBuilder } from "storm-lab";
class Hold extends BaseRichBolt {
  prepare() {}
  execute() {
    console.log("holds a line");
  }
}
export default ([file]) => {
  const builder = new TopologyBuilder();
  builder.setSpout("lines", new FileSpout(file));
  builder.setBolt("hold", () => new Hold()).shuffleGrouping("lines");
  return { name: "holds", conf: { "topology.message.timeout.secs": 600 }, topology: builder.createTopology() };
};
`;

/** Counts the lines, and separately the lines of the windows that have closed. A line has a key and a second. */
const windowedCounts = `import * as storm from "storm-lab";
class Parse extends storm.BaseBasicBolt {
  execute(tuple, collector) {
    const [key, second] = tuple.getString(0).split(" ");
    collector.emit([key, second * 1000]);
  }
  declareOutputFields(declarer) {
    declarer.declare(["key", "ts"]);
  }
}
class Pass extends storm.BaseWindowedBolt {
  prepare(conf, context, collector) {
    this.collector = collector;
  }
  execute(window) {
    for (const tuple of window.get()) this.collector.emit(tuple.getValues());
  }
  declareOutputFields(declarer) {
    declarer.declare(["key", "ts"]);
  }
}
class Count extends storm.BaseStatefulBolt {
  prepare(conf, context, collector) {
    this.context = context;
    this.collector = collector;
  }
  initState(state) {
    this.state = state;
    this.context.publish("counts", state);
  }
  execute(tuple) {
    const key = tuple.getSourceComponent() === "parse" ? "read" : "windowed";
    this.state.put(key, this.state.get(key, 0) + 1);
    this.collector.ack(tuple);
  }
}
export default ([file, provider, id, tasks]) => {
  const builder = new storm.TopologyBuilder();
  builder.setSpout("lines", new storm.FileSpout(file));
  builder.setBolt("parse", new Parse()).shuffleGrouping("lines");
  const window = new Pass().withTumblingWindow(storm.Duration.seconds(10)).withTimestampField("ts");
  builder.setBolt(id, window, Number(tasks)).fieldsGrouping("parse", ["key"]);
  builder.setBolt("count", new Count()).globalGrouping("parse").globalGrouping(id);
  return { name: "windowed", conf: { "topology.state.provider": provider }, topology: builder.createTopology() };
};
`;

describe("a savepoint", { timeout: timeouts.test }, () => {
  let lab: ClusterHome;
  const toAddress = (file: string) => `sqlite:${lab.directory.join(file)}`;

  before(async () => {
    lab = await createClusterHome();
    await writeFile(
      lab.directory.join("cluster.yaml"),
      "zookeeper: { servers: 1 }\nsupervisors: { count: 1, slots: 4 }\n",
    );
    await lab.up("-f", "cluster.yaml");
  });
  after(() => lab[Symbol.asyncDispose]());

  it("counts each line once if the topology is replaced, restarted or upgraded while lines keep coming", async () => {
    const path = lab.directory.join("flowing.txt");
    await writeFile(lab.directory.join("windowed.mjs"), windowedCounts);
    await writeFile(path, "");
    const submit = (id: string) => ["submit", "--replace", "windowed.mjs", path, "sqlite", id, "2"];
    const readCounts = async () =>
      JSON.parse(await lab.run(["results", "windowed", "--output", "json"])).values?.counts;
    const waitForLines = (count: number, windowed = 0) => {
      const look = async () => {
        const counts = await readCounts();
        return counts?.read >= count && (counts.windowed ?? 0) >= windowed ? counts : undefined;
      };
      return eventually(look, timeouts.job, `${count} lines to be counted`);
    };
    await lab.run([...submit("window"), "--fresh"]);
    let lines = 0;
    // All lines belong to one window, which stays open.
    const { timers } = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
    const writer = timers.every(50, () => appendFileSync(path, `${++lines} 1\n`));
    try {
      await waitForLines(1);
      // A renamed window would start over, and so delete the counts from their database.
      await assert.rejects(lab.run(submit("renamed")), /SL-STATE-LOSS/);
      await assert.rejects(lab.run([...submit("window"), "-c", "topology.message.timeout.secs=5"]), /SL-WINDOW-LIMIT/);
      for (const command of [submit("window"), ["restart"], ["upgrade", "--yes"]]) {
        await waitForLines(lines + 5);
        await lab.run(command);
      }
    } finally {
      writer.cancel();
    }
    appendFileSync(path, "a 11\nb 12\nc 13\nd 14\n".repeat(2));
    assert.deepEqual(await waitForLines(lines + 8, lines), { read: lines + 8, windowed: lines });
    await lab.run(["kill", "windowed", "-w", "0"]);
  });

  it("moves a Trident state through every kind of state, and a task count change", async () => {
    const text = new CountedText(lab, "trident.txt", words);
    await text.addRound();
    await lab.run(["submit", savedCounts, text.path, "memory"]);
    await text.assertCounted();
    await text.addRound();
    // The topology is busy, so it must drain first.
    assert.equal(await save(lab, "memory.savepoint", "--kill"), words);
    await lab.run(["submit", "--from", "memory.savepoint", savedCounts, text.path, "rows", toAddress("rows.db"), "3"]);
    await text.addRound();
    assert.equal(await save(lab, "rows.savepoint"), words);
    const changelog = [savedCounts, text.path, "changelog", toAddress("changelog.db"), "2"];
    await lab.run(["submit", "--replace", "--from", "rows.savepoint", ...changelog]);
    await text.addRound();
    await text.assertCounted();
    // Restore a savepoint that is older than the counts in the database.
    await lab.run(["submit", "--replace", "--from", "memory.savepoint", ...changelog]);
    await text.assertCounted();
    await lab.run([
      "submit",
      "--replace",
      "--from",
      "memory.savepoint",
      savedCounts,
      text.path,
      "rows",
      toAddress("rows.db"),
      "2",
    ]);
    await save(lab, "last.savepoint", "--kill");
    // Delete the stream's position, which survives even --fresh. Otherwise a later test would continue in this file.
    await lab.run(["zk", "delete", "--recursive", "--yes", "/transactional/lines"]);
    await lab.run(["submit", "--from", "last.savepoint", savedCounts, text.path, "memory", "-", "1"]);
    await text.assertCounted();
    await assertNoBlobsLeft(lab);
  });

  for (const provider of ["memory", "sqlite"])
    it(`carries open windows over to other tasks, with the counts in ${provider}`, async () => {
      const path = lab.directory.join(`${provider}-seconds.txt`);
      await writeFile(lab.directory.join("windowed.mjs"), windowedCounts);
      const submit = (...args: string[]) => ["submit", "--replace", "windowed.mjs", path, provider, ...args];
      const assertCounted = async (last: number, windowed: number) => {
        const lines = Array.from({ length: last }, (_, index) => [..."abc"].map((key) => `${key} ${index + 1}\n`));
        await writeFile(path, lines.flat().join(""));
        const look = async () => {
          const counts = JSON.parse(await lab.run(["results", "windowed", "--output", "json"])).values?.counts;
          return counts?.read >= 3 * last && counts?.windowed >= 3 * windowed ? counts : undefined;
        };
        const counts = await eventually(look, timeouts.job, `${last} seconds to be counted`);
        assert.deepEqual(counts, { read: 3 * last, windowed: 3 * windowed });
      };
      await writeFile(path, "");
      await lab.run([...submit("window", "1"), "--fresh"]);
      await assertCounted(17, 10);
      await lab.run(["savepoint", "windowed", "--to", `${provider}-windows.savepoint`]);
      await lab.run(submit("window", "3"));
      await assertCounted(25, 20);
      await lab.run([...submit("window", "2"), "--from", `${provider}-windows.savepoint`]);
      await assertCounted(31, 30);
      if (provider === "memory") {
        await lab.run(submit("renamed", "1"));
        await assertCounted(42, 40);
      }
      await lab.run(["kill", "windowed", "-w", "0"]);
    });

  it("moves a stateful bolt's state and offset to more tasks, and a mismatched restore stops nothing", async (t) => {
    const text = new CountedText(lab, "bolt.txt", words);
    await text.addRound();
    await lab.run([
      "submit",
      "--replace",
      "--fresh",
      ...noReplays,
      savedCounts,
      text.path,
      "bolt",
      toAddress("first.db"),
    ]);
    await text.assertCounted();
    assert.equal(await save(lab, "bolt.savepoint"), words);
    await text.addRound();
    await text.assertCounted();

    const second = [...noReplays, savedCounts, text.path, "bolt", toAddress("second.db")];
    const whole = await readFile(lab.directory.join("bolt.savepoint"));
    await writeFile(lab.directory.join("cut.savepoint"), whole.subarray(0, whole.length - 100));
    const before = await lab.run(["list", "--output", "json"]).then((json) => /saved-counts-\d+-\d+/.exec(json)?.[0]);
    assert.match(
      await lab.run(["submit", "--replace", "--from", "cut.savepoint", ...second], exitCodes.refused),
      /SL-SAVEPOINT-FILE/,
    );
    assertMessage(
      t,
      await lab.run(
        ["submit", "--replace", "--from", "bolt.savepoint", savedCounts, text.path, "memory"],
        exitCodes.refused,
      ),
      /SL-SAVEPOINT-RESTORE .*\n.*/,
    );
    assertMessage(
      t,
      await lab.run(["savepoint", name, "--to", "bolt.savepoint"], exitCodes.refused),
      /✗ SL-\S+ .*bolt\.savepoint.*\n.*/,
    );
    assert.match(await lab.run(["list", "--output", "json"]), new RegExp(`"${before}"`));

    await lab.run([
      "submit",
      "--replace",
      "--from",
      "bolt.savepoint",
      "-c",
      "storm-lab.state.changelog=true",
      ...second,
      "3",
    ]);
    await text.addRound();
    await text.assertCounted();
    await assertNoBlobsLeft(lab);
  });

  for (const kind of ["bolt", "changelog"]) {
    it(`resumes in a copy of the input file, and reports a file with different content (${kind})`, async () => {
      const createText = (file: string) => new CountedText(lab, `${kind}-${file}.txt`, 100);
      const submit = ({ path }: CountedText, ...options: string[]) =>
        lab.run(["submit", "--replace", ...options, savedCounts, path, kind, toAddress(`${kind}-copies.db`), "1"]);
      const original = createText("original");
      await original.addRound();
      await submit(original, "--fresh");
      await original.assertCounted();
      await save(lab, `${kind}-original.savepoint`);

      const copy = createText("copy");
      await copyFile(original.path, copy.path);
      copy.rounds = original.rounds;
      await submit(copy, "--from", `${kind}-original.savepoint`);
      // The restored position in the copy must survive a resubmit, although no new line has been read.
      await submit(copy);
      await copy.addRound();
      await save(lab, `${kind}-copy.savepoint`);
      await copy.assertCounted();

      // Change only the start of the file, so that the text just before the saved position still matches.
      await writeFile(original.path, (await readFile(original.path, "utf8")).replace("word0", "other"));
      await submit(original, "--from", `${kind}-original.savepoint`);
      await lab.runUntilMatch(["get-errors", name], /savepoint.*original\.txt ?\W690 B\W/);
    });
  }

  it("holds the offset of a FileSpout that is the source of a Trident stream", async () => {
    const text = new CountedText(lab, "file-spout.txt", 10);
    const topology = [savedCounts, text.path, "file-spout"];
    await text.addRound();
    await lab.run(["submit", "--replace", "--fresh", ...topology]);
    await text.assertCounted();
    await save(lab, "file-spout.savepoint", "--kill");
    // A spout that restarted from the beginning would count three rounds in its first batch.
    await text.addRound();
    await lab.run(["submit", "--from", "file-spout.savepoint", ...topology]);
    await text.assertCounted();
  });

  it("leaves no partly restored topology running, and no blobs", async (t) => {
    const text = new CountedText(lab, "half.txt", 10);
    const good = [savedCounts, text.path, "bolt", toAddress("half.db")];
    await text.addRound();
    await lab.run(["submit", "--replace", "--fresh", ...good]);
    await text.assertCounted();
    const leaveBlob = (kind: string) =>
      lab.run(["blobstore", "create", toBlobKey(name, kind, "dead", 0), "-f", text.path]);
    await leaveBlob("save");
    await save(lab, "half.savepoint");
    await assertNoBlobsLeft(lab);

    await writeFile(lab.directory.join("text.db"), "no database\n".repeat(100));
    const restore = ["submit", "--replace", "--from", "half.savepoint"];
    const noDatabase = [savedCounts, text.path, "bolt", toAddress("text.db")];
    assertMessage(t, await lab.run([...restore, ...noDatabase], exitCodes.refused), /✗ SL-.*not a database/s);
    await text.addRound();
    await text.assertCounted();

    assertMessage(
      t,
      await lab.run([...restore, ...good, "--conf", "saved-counts.fails=true"], exitCodes.refused),
      /SL-SAVEPOINT-RESTORE .*\Wcount\W.*a mistake in prepare/s,
    );
    assertMessage(
      t,
      await lab.run(["submit", ...good], exitCodes.refused),
      /SL-STATE-MISMATCH .*half\.db.*--fresh.*--from FILE/s,
    );
    await leaveBlob("restore");
    await lab.run(["submit", "--from", "half.savepoint", ...good]);
    await assertNoBlobsLeft(lab);
    await lab.run(["submit", "--replace", ...good]);
    await text.addRound();
    await text.assertCounted();
  });

  it("is refused for a topology that was never active, with a hint to activate it", async () => {
    await lab.run([
      "submit",
      "--replace",
      "--fresh",
      "--inactive",
      savedCounts,
      lab.directory.join("none.txt"),
      "memory",
    ]);
    assert.match(await lab.run(["savepoint", name, "--timeout", "1"], exitCodes.refused), /storm-lab activate/);
  });

  it("is not written for a topology that does not come to rest", async (t) => {
    await writeFile(lab.directory.join("holds.mjs"), neverAcks);
    await writeFile(lab.directory.join("held.txt"), "a line\n");
    await lab.run(["submit", "holds.mjs", lab.directory.join("held.txt")]);
    await lab.runUntilMatch(["results", "holds"], /holds a line/);
    assertMessage(
      t,
      await lab.run(["savepoint", "holds", "--timeout", "5"], exitCodes.refused),
      /SL-SAVEPOINT-NO-REST.*\n {2}\S+ {2}lines /,
    );
    assert.deepEqual(
      (await readdir(lab.directory.path)).filter((file) => file.startsWith("holds.savepoint")),
      [],
    );
  });
});
