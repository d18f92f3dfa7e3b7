/**
 * Tests bolts that are real processes. They are written in Node without an adapter, and they split, get killed or leak.
 */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type Conf, LocalCluster, ShellBolt, StormLabError, TopologyBuilder } from "../../../../src/index.ts";
import { posixOnly } from "../../../kit/index.ts";
import { ListRecord, listSpout } from "../../../kit/list-spout.ts";
import { basicBolt } from "../../../kit/scripted-components.ts";

/** A bolt that splits sentences, and treats some of them as commands. */
const splitter = `
  const kept = [];
  const say = (message) => process.stdout.write(JSON.stringify(message) + "\\nend\\n");
  let text = "";
  let isGreeted = false;
  const take = (message) => {
    if (!isGreeted) { isGreeted = true; say({ pid: process.pid }); return; }
    if (Array.isArray(message)) return;
    const { id, stream, tuple: [sentence] } = message;
    if (stream === "__heartbeat") return say({ command: "sync" });
    if (sentence === "die") process.kill(process.pid, "SIGKILL");
    if (sentence === "leak") return void kept.push(Buffer.alloc(300e6, 1));
    for (const word of sentence.split(" ")) say({ command: "emit", anchors: [id], tuple: [word], need_task_ids: false });
    say({ command: "ack", id });
  };
  process.stdin.setEncoding("utf8").on("data", (more) => {
    text += more;
    for (let end = text.indexOf("\\nend\\n"); end >= 0; end = text.indexOf("\\nend\\n")) {
      take(JSON.parse(text.slice(0, end)));
      text = text.slice(end + 5);
    }
  }).on("end", () => process.exit());
`;

class Splitter extends ShellBolt {
  constructor() {
    super(process.execPath, "--eval", splitter);
    this.changeChildCWD(false);
  }
  override declareOutputFields(declarer: Parameters<ShellBolt["declareOutputFields"]>[0]): unknown {
    return declarer.declare(["word"]);
  }
}

async function count(sentences: readonly string[], conf: Conf = {}): Promise<Map<string, number>> {
  const words = new Map<string, number>();
  const builder = new TopologyBuilder();
  const texts = builder.setSpout(
    "say",
    listSpout(
      sentences.map((sentence) => [sentence]),
      new ListRecord(),
    ),
  );
  const split = builder.setBolt("split", new Splitter(), 2).shuffleGrouping(texts);
  const add = (word: string) => void words.set(word, (words.get(word) ?? 0) + 1);
  builder.setBolt("count", basicBolt({ execute: (tuple) => add(tuple.getString(0)) })).fieldsGrouping(split, ["word"]);
  await using cluster = new LocalCluster({ onError: () => {} });
  const topology = await cluster.submitTopology("words", conf, builder.createTopology());
  await topology.waitForCompletion();
  return words;
}

function isError(code: string, what: RegExp) {
  return (thrown: unknown) => thrown instanceof StormLabError && thrown.code === code && what.test(thrown.message);
}

describe("a bolt that is a real process", () => {
  it("gets every tuple, and its words are counted when the run ends", async () => {
    const words = await count(Array.from({ length: 500 }, () => "the cow über the moon"));
    assert.deepEqual(Object.fromEntries(words), { the: 1000, cow: 500, über: 500, moon: 500 });
  });

  it("is reported with its command, pid and signal when it is killed", {
    skip: posixOnly("POSIX signals"),
  }, async () => {
    const killed = isError(
      "SL-MULTILANG-ENDED",
      /^component "split" \(task \d+\): .*node.* \(pid \d+\) exited: SIGKILL$/s,
    );
    await assert.rejects(count(["the cow", "die"]), killed);
  });

  it("fails with SL-MULTILANG-MEMORY when it exceeds its memory limit", async () => {
    const large = isError("SL-MULTILANG-MEMORY", / \d+ MB of memory$/);
    await assert.rejects(count(["leak"], { "storm-lab.subprocess.memory.max.mb": 200 }), large);
  });
});
