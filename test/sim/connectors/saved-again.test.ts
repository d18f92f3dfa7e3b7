/** Saves, copies, moves and rotates files, as editors, generators and logrotate do, around each of the file spouts. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { FileSpout, TopologyBuilder } from "../../../src/index.ts";
import { dirname } from "../../../src/platform/base/paths.ts";
import { pause, SeededRandom } from "../../../src/runtime/index.ts";
import { MemoryTransactionalState, type TopologyContext, toSystemContext } from "../../../src/storm/topology/index.ts";
import { FileBatchSpout, FixedBatchSpout, TridentTopology } from "../../../src/trident/index.ts";
import { generateSeeds } from "../../kit/index.ts";
import { basicBolt, spout } from "../../kit/scripted-components.ts";
import { VirtualCluster } from "../../kit/virtual-cluster.ts";

const path = "/in/data.txt";
const rewritten = "SL-FILE-REWRITTEN";
const hundred = String.fromCodePoint(...Array.from({ length: 100 }, (_, index) => 0x4e00 + index));

/** `share` gives a task the ZooKeeper that outlives the topology. */
type Build = (
  pattern: string,
  lines: string[],
  share: (context: TopologyContext) => void,
) => Parameters<VirtualCluster["submit"]>[0];

const withFileSpout =
  (tasks: number): Build =>
  (pattern, lines, share) => {
    class SharingSpout extends FileSpout {
      override open(...args: Parameters<FileSpout["open"]>) {
        share(args[1]);
        return super.open(...args);
      }
    }
    const builder = new TopologyBuilder();
    builder.setSpout("lines", () => new SharingSpout(pattern), tasks);
    builder.setSpout("endless", spout({ nextTuple() {} }));
    const note = basicBolt({ execute: (tuple) => void lines.push(tuple.getString(0)) });
    builder.setBolt("note", note).globalGrouping("lines");
    return builder.createTopology();
  };

const withTrident: Build = (pattern, lines, share) => {
  class SharingSpout extends FileBatchSpout {
    override getCoordinator(...args: Parameters<FileBatchSpout["getCoordinator"]>) {
      share(args[2]);
      return super.getCoordinator(...args);
    }
  }
  const topology = new TridentTopology();
  topology.newStream("lines", new SharingSpout(pattern)).peek((tuple) => lines.push(tuple.getString(0)));
  topology.newStream("endless", new FixedBatchSpout(["none"], 1, [0]).setCycle(true));
  return topology.build();
};

/** Reads a file with a line for each letter of `letters`. */
async function start(build: Build, letters = "abc", pattern = "/in") {
  const cluster = new VirtualCluster();
  const { fs, timers } = cluster.runtime;
  const transactional = new MemoryTransactionalState();
  const share = (context: TopologyContext) => void Object.assign(toSystemContext(context), { transactional });
  const lines: string[] = [];
  const write = (to: string, text: string) =>
    fs.makeDirectory(dirname(to)).then(() => fs.writeFile(to, Buffer.from(text.replaceAll(/./g, "$&\n"))));
  /** Returns the sorted new lines and the codes of the new errors. */
  const step = async (...changes: (() => Promise<unknown>)[]) => {
    for (const change of changes) {
      await cluster.world.run({ forMs: 10 });
      await cluster.finish(change(), "a change");
    }
    await cluster.world.run({ forMs: 9000 });
    return [lines.splice(0).sort().join(""), ...cluster.errors.splice(0).map(({ code }) => code)];
  };
  const submit = () =>
    cluster.submit(build(pattern, lines, share), { "topology.sleep.spout.wait.strategy.time.ms": 100 });
  await cluster.finish(write(path, letters), "the file");
  let running = await submit();
  assert.deepEqual(await step(), [[...letters].sort().join("")]);
  return {
    fs,
    step,
    write:
      (text: string, to = path) =>
      () =>
        write(to, text),
    move: (from: string, to: string) => () => fs.rename(from, to),
    remove: (file: string) => () => fs.remove(file),
    wait: (delayMs: number) => () => pause(timers, delayMs),
    /** Changes the pattern of the next submit. */
    choose: (next: string) => async () => {
      pattern = next;
    },
    whileKilled: async (...changes: (() => Promise<unknown>)[]) => {
      await cluster.finish(running.kill(), "the end");
      await step(...changes);
      running = await submit();
      return step();
    },
    /** Stores the offsets under their inodes, with only the fields that 92f5a384b has stored. */
    downgrade: async () => {
      const { texts } = transactional as unknown as { texts: Map<string, string> };
      const newer = [
        "key",
        "moves",
        "inode",
        "end",
        "checksum",
        "head",
        "lineCount",
        "samples",
        "tail",
        "matchedPath",
        "createdMs",
      ];
      const strip = (_key: string, value: Record<string, unknown> | null) =>
        value?.mark === undefined
          ? value
          : Object.fromEntries(
              Object.entries(value).filter(([key]) => !newer.includes(key) || (key === "inode" && "to" in value)),
            );
      for (const [key, text] of [...texts].filter(([, each]) => each.includes('"mark"'))) {
        const stored = JSON.parse(text) as { inode?: string };
        texts.delete(key);
        texts.set(stored.inode ? `${dirname(key)}/${stored.inode}` : key, JSON.stringify(stored, strip));
      }
    },
  };
}

for (const [name, build] of Object.entries({
  FileSpout: withFileSpout(1),
  "FileSpout with three tasks": withFileSpout(3),
  FileBatchSpout: withTrident,
}))
  describe(name, () => {
    it("reads only the added lines of a file that an editor replaces or backs up", async () => {
      const { step, write, move } = await start(build);
      assert.deepEqual(await step(move(path, `${path}~`), write("abcd")), ["d"]);
      assert.deepEqual(await step(move(path, `${path}~`), write("abcd")), [""]);
      assert.deepEqual(await step(move(path, `${path}.bak`), write("abcde")), ["e"]);
      assert.deepEqual(await step(write("abcde", `${path}.bak`), write("abcdef")), ["f"]);
    });

    it("doesn't count an editor's temporary file", async () => {
      const { step, write, move } = await start(build);
      assert.deepEqual(await step(write("abc", "/in/#data.txt#"), write("abcd", `${path}.tmp`)), [""]);
      assert.deepEqual(await step(move(`${path}.tmp`, path)), ["d"]);
    });

    it("reports a changed line and reads only the added ones, even far from the end and at the same size", async () => {
      const { step, write, move, whileKilled } = await start(build, `abc${hundred}`);
      assert.deepEqual(await step(write(`abd${hundred}`)), ["", rewritten]);
      assert.deepEqual(await step(write(`abe${hundred}`, "/in/sed4Xk9pQ"), move("/in/sed4Xk9pQ", path)), [
        "",
        rewritten,
      ]);
      assert.deepEqual(await step(write(`abe${hundred}x`)), ["x"]);
      assert.deepEqual(await step(write(`abf${hundred}xy`)), ["y", rewritten]);
      assert.deepEqual(await whileKilled(write(`abg${hundred}xyz`)), ["z", rewritten]);
    });

    it("keeps its place in an edited file after a restart", async () => {
      const { step, write, move, whileKilled } = await start(build, hundred);
      assert.deepEqual(await step(write(hundred.slice(0, 90), "/away"), move("/away", path)), ["", rewritten]);
      assert.deepEqual(await whileKilled(write(`${hundred.slice(0, 90)}x`)), ["x"]);
      assert.deepEqual(await step(write(hundred.slice(0, 80))), ["", rewritten]);
      assert.deepEqual(await whileKilled(write(`${hundred.slice(0, 80)}y`)), ["y"]);
    });

    it("keeps its place when lines are inserted, deleted or sorted", async () => {
      const { step, write } = await start(build, hundred);
      const reversed = [...`${hundred.slice(60)}xy`].reverse().join("");
      assert.deepEqual(await step(write(`abc${hundred}x`)), ["x", rewritten]);
      assert.deepEqual(await step(write(`${hundred.slice(60)}xy`)), ["y", rewritten]);
      assert.deepEqual(await step(write(reversed)), ["", rewritten]);
      assert.deepEqual(await step(write(reversed.slice(0, 20))), ["", rewritten]);
      assert.deepEqual(await step(write(`${reversed.slice(0, 20)}z`)), ["z"]);
    });

    it("reads a file with a long header of the same lines from its start", async () => {
      const { step, write } = await start(build, `abcdef${hundred.slice(0, 50)}`);
      assert.deepEqual(await step(write(`abcdef${hundred.slice(50)}`)), [`abcdef${hundred.slice(50)}`]);
    });

    it("reads a file with other lines without a report, even if it has the same header", async () => {
      const { step, write, remove } = await start(build);
      assert.deepEqual(await step(write("ade")), ["ade"]);
      assert.deepEqual(await step(remove(path), write("wxyz")), ["wxyz"]);
      assert.deepEqual(await step(write("v")), ["v"]);
    });

    it("counts every file that has the same lines under another name", async () => {
      const { step, write, move, remove } = await start(build);
      assert.deepEqual(await step(write("abc", "/in/copy.txt")), ["abc"]);
      assert.deepEqual(await step(remove("/in/copy.txt"), write("abcd", "/in/next.txt")), ["abcd"]);
      assert.deepEqual(await step(write("abc", `${path}.2`)), ["abc"]);
      assert.deepEqual(await step(move(path, `${path}.1`), write("abcd")), ["abcd"]);
    });

    for (const pattern of ["/in", path])
      it(`follows a log that is copied and truncated, with the pattern ${pattern}`, async () => {
        const { step, write, move, remove, wait } = await start(build, "abc", pattern);
        assert.deepEqual(await step(write("abcde"), write("abcde", `${path}.1`), write("fg")), ["defg"]);
        const slowly = [write("f", `${path}.1`), wait(2000), write("fg", `${path}.1`), wait(2000), write("")];
        assert.deepEqual(await step(move(`${path}.1`, `${path}.2`), ...slowly), [""]);
        assert.deepEqual(await step(write("h"), remove(`${path}.1`)), ["h"]);
        assert.deepEqual(await step(write("h", `${path}.1`), wait(3000), write("i")), ["i"]);
      });

    it("reads only the added lines of a file that is slowly generated again", async () => {
      const { step, write, wait } = await start(build);
      assert.deepEqual(await step(write(""), wait(8000), write("ab"), wait(3000), write("abcd")), ["d"]);
    });

    it("continues a file that was moved away and back", async () => {
      const { step, write, move, whileKilled } = await start(build);
      assert.deepEqual(await step(move(path, "/away")), [""]);
      assert.deepEqual(await step(move("/away", path), write("abcd")), ["d"]);
      await step(write("z", "/in/other.txt"), move(path, "/away"));
      assert.deepEqual(await whileKilled(), [""]);
      assert.deepEqual(await step(move("/away", path), write("abcde")), ["e"]);
    });

    it("continues 300 files that were moved away and back, also as copies", async () => {
      const { step, write, move, remove } = await start(build);
      const names = Array.from({ length: 300 }, (_, index) => `/in/${index}.txt`);
      assert.deepEqual(await step(...names.map((name) => write("x", name))), ["x".repeat(300)]);
      assert.deepEqual(await step(move("/in", "/away")), [""]);
      assert.deepEqual(await step(move("/away", "/in")), [""]);
      assert.deepEqual(await step(...names.map(remove)), [""]);
      assert.deepEqual(await step(...names.map((name) => write("x", name))), [""]);
    });

    it("continues a file that comes back under another name, or after its inode went to another file", async () => {
      const { step, write, move } = await start(build);
      assert.deepEqual(await step(move(path, "/away")), [""]);
      assert.deepEqual(await step(move("/away", "/in/back.txt")), [""]);
      assert.deepEqual(await step(move("/in/back.txt", "/away"), write("yz", "/away"), move("/away", path)), ["yz"]);
      assert.deepEqual(await step(write("abcd", "/in/back.txt")), ["d"]);
    });

    it("keeps its place in a file that is both renamed and changed", async () => {
      const { step, write, move, whileKilled } = await start(build, hundred);
      const b = "/in/b.txt";
      const c = "/in/c.txt";
      const d = "/in/d.txt";
      assert.deepEqual(await step(write(hundred, "/saved"), move("/saved", path)), [""]);
      assert.deepEqual(await step(move(path, "/away")), [""]);
      assert.deepEqual(await step(write(`${hundred}x`, "/away"), move("/away", b)), ["x"]);
      assert.deepEqual(await whileKilled(move(b, c), write(`a${hundred}xy`, c)), ["y", rewritten]);
      assert.deepEqual(await step(move(c, "/away")), [""]);
      assert.deepEqual(await step(write(`ba${hundred}xyz`, "/away"), move("/away", d)), ["z", rewritten]);
    });

    it("reads a file that reuses the inode of a deleted one with the same lines", async ({ mock }) => {
      const { step, write, remove, whileKilled, fs } = await start(build, "aabb");
      const stat = fs.stat.bind(fs);
      mock.method(fs, "stat", (file: string) => stat(file).then((found) => found && { ...found, inode: "7" }));
      assert.deepEqual(await step(), [""]);
      assert.deepEqual(await step(remove(path)), [""]);
      assert.deepEqual(await step(write("aabb", "/in/b.txt")), ["aabb"]);
      assert.deepEqual(await whileKilled(remove("/in/b.txt"), write("abab", "/in/c.txt")), ["aabb"]);
    });

    it("reads a log with few distinct lines whole if it is refilled after a while", async () => {
      const { step, write, move, remove, wait } = await start(build, "abb".repeat(30));
      const sorted = (a: number, b: number) => ["a".repeat(a) + "b".repeat(b)];
      assert.deepEqual(await step(remove(path), wait(20_000), write("ba".repeat(40))), sorted(40, 40));
      assert.deepEqual(await step(write(""), wait(20_000), write("aab".repeat(10))), sorted(20, 10));
      const edited = write(`b${"aab".repeat(10)}`, "/away");
      assert.deepEqual(await step(move(path, "/away"), wait(20_000), edited, move("/away", path)), ["", rewritten]);
    });

    it("keeps its place in a file that is deleted, and restored with an edit after a while", async () => {
      const { step, write, remove, wait } = await start(build, hundred);
      assert.deepEqual(await step(remove(path), wait(20_000), write(`a${hundred}x`)), ["x", rewritten]);
    });

    it("continues the files of a folder that was restored and rotated", async () => {
      const { step, write, remove, whileKilled } = await start(build);
      const first = [write("de", `${path}.1`), write("ssss", "/in/same.txt"), write("ss", "/in/same.txt.1")];
      assert.deepEqual(await step(...first), ["dessssss"]);
      const old = [path, `${path}.1`, "/in/same.txt", "/in/same.txt.1"].map(remove);
      const logs = [write("de", `${path}.2`), write("abcf", `${path}.1`), write("g")];
      const same = [write("ss", "/in/same.txt.1"), write("sssss", "/in/same.txt")];
      assert.deepEqual(await whileKilled(...old, ...logs, ...same), ["fgs"]);
    });

    it("reads each line once, whatever happens to a log in turn", async () => {
      for (const seed of generateSeeds({ smoke: 2 })) {
        const random = new SeededRandom(seed, "changes");
        const { step, write, move, wait } = await start(build);
        const changes: (() => Promise<unknown>)[] = [];
        let text = "abc";
        let added = "";
        for (let turn = 1; turn <= 12; turn++) {
          const line = String.fromCodePoint(0x4e00 + turn);
          const [rotated, backup] = [`.${turn}`, "~"].map((suffix) => path + suffix) as [string, string];
          const choice = random.below(5);
          if (choice === 0) changes.push(move(path, rotated));
          if (choice === 1) changes.push(write(text, rotated));
          if (choice === 2) changes.push(move(path, backup));
          if (choice === 3) changes.push(move(path, "/away"), wait(random.below(4000)), move("/away", path));
          text = choice < 2 ? line : text + line;
          added += line;
          changes.push(write(text), wait(random.below(4000)));
        }
        assert.deepEqual(await step(...changes), [added], `seed ${seed}`);
      }
    });

    for (const isOld of [false, true]) {
      const stored = isOld ? "an old offset" : "an offset";

      it(`stops at ${stored} while the pattern excludes its file, and then continues`, async () => {
        const { step, write, choose, whileKilled, downgrade } = await start(build, "abc", "/in/**");
        const old = "/in/old/a.txt";
        assert.deepEqual(await step(write("de", old)), ["de"]);
        assert.deepEqual(await whileKilled(...(isOld ? [downgrade] : []), choose("/in/*"), write("def", old)), [""]);
        assert.deepEqual(await step(write("defg", old), write("abch")), ["h"]);
        assert.deepEqual(await whileKilled(choose("/other/**"), write("xy", "/other/old/a.txt")), ["xy"]);
        assert.deepEqual(await step(write("abchi")), [""]);
        assert.deepEqual(await whileKilled(choose("/in/**"), write("xyz", "/other/old/a.txt")), ["fgi"]);
      });

      it(`finishes a rotated file from ${stored} after a restart, also with a wider pattern`, async () => {
        const { write, move, choose, whileKilled, downgrade } = await start(build, "abc", path);
        const rotated = isOld ? `${path}.1` : "/in/previous.log";
        assert.deepEqual(await whileKilled(move(path, rotated), write("abcd", rotated), write("x")), ["dx"]);
        assert.deepEqual(await whileKilled(...(isOld ? [downgrade] : []), write("abcde", rotated)), ["e"]);
        assert.deepEqual(await whileKilled(choose("/in/*.txt"), write("abcdef", rotated)), ["f"]);
      });
    }

    it("leaves a file for another one in its folder, and finishes it later although it was rotated", async () => {
      const { write, move, choose, whileKilled } = await start(build, "abc", path);
      assert.deepEqual(await whileKilled(choose("/in/b.txt"), write("x", "/in/b.txt"), write("abcd")), ["x"]);
      assert.deepEqual(await whileKilled(move(path, `${path}.1`), write("e")), [""]);
      assert.deepEqual(await whileKilled(choose(path)), ["de"]);
      assert.deepEqual(await whileKilled(choose(`${path}*`)), [""]);
      assert.deepEqual(await whileKilled(choose(path), write("abcdf", `${path}.1`)), [""]);
    });

    it("keeps the offsets of many excluded files, even if their folder is renamed", async () => {
      const { step, write, move, choose, whileKilled } = await start(build, "abc", "/in/**");
      const files = Array.from({ length: 260 }, (_, index) => write("x", `/in/old/${index}.txt`));
      assert.deepEqual(await step(...files), ["x".repeat(260)]);
      assert.deepEqual(await whileKilled(choose("/in/*")), [""]);
      assert.deepEqual(await whileKilled(move("/in/old", "/in/older"), choose("/in/**")), [""]);
    });

    it("keeps the offset of an excluded file whose inode goes to another file", async () => {
      const { step, write, move, choose, whileKilled } = await start(build);
      assert.deepEqual(await whileKilled(choose("/new"), write("x", "/new/x.txt")), ["x"]);
      assert.deepEqual(await step(write("yz"), move(path, "/new/y.txt"), write("abcd")), ["yz"]);
      assert.deepEqual(await whileKilled(choose("/in")), ["d"]);
    });

    it("resumes from an offset without a checksum, and then notices a change", async () => {
      const { step, write, whileKilled, downgrade } = await start(build, `a${hundred}`);
      assert.deepEqual(await whileKilled(downgrade, write(`a${hundred}b`)), ["b"]);
      assert.deepEqual(await step(write(`c${hundred}bd`)), ["d", rewritten]);
    });
  });
