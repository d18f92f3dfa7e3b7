/** Tests a spout that is a process. It gets one `next` at a time, even if it is slow or does not answer something. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { ShellSpout, TopologyBuilder } from "../../../../src/index.ts";
import { type Handshake, jsonCodec, type SpoutCommand } from "../../../../src/platform/wire/multilang/index.ts";
import type { Program } from "../../../../src/runtime/simulated/index.ts";
import { basicBolt } from "../../../kit/scripted-components.ts";
import { WorkerFixture } from "../worker/worker-fixture.ts";

const here = [
  [1, 1, "s1", 6700],
  [2, 2, "s1", 6700],
  [3, 3, "s1", 6700],
] as const;

/** The commands that the process received, and the maximum number of outstanding `next` commands. */
interface ReceivedCommands {
  readonly acks: unknown[];
  nexts: number;
  mostAtOnce: number;
}

/** Emits a number for each `next`, after `nextMs`. It does not answer the commands in `mute`. */
function createNumberProgram(
  received: ReceivedCommands,
  nextMs: number,
  mute: readonly SpoutCommand["command"][],
): Program {
  return (runtime) =>
    new Promise((resolve) => {
      const pipe = runtime.processes.openStdio();
      const reader = jsonCodec.createReader();
      const writer = jsonCodec.createWriter();
      let isGreeted = false;
      let waiting = 0;
      const send = (message: unknown): void => {
        writer.write(message);
        pipe.write(writer.take());
      };
      const handleCommand = ({ command, id }: SpoutCommand): void => {
        if (command === "ack") received.acks.push(id);
        if (command !== "next") {
          if (!mute.includes(command)) send({ command: "sync" });
          return;
        }
        received.mostAtOnce = Math.max(received.mostAtOnce, ++waiting);
        runtime.timers.after(nextMs, () => {
          waiting--;
          send({ command: "emit", tuple: [received.nexts], id: received.nexts++, need_task_ids: false });
          send({ command: "sync" });
        });
      };
      const take = (message: Handshake | SpoutCommand): void => {
        if (isGreeted) handleCommand(message as SpoutCommand);
        else send({ pid: runtime.processes.pid });
        isGreeted = true;
      };
      pipe.handle({
        data: (bytes) => {
          reader.push(bytes);
          for (let message = reader.next(); message !== undefined; message = reader.next()) take(message as Handshake);
        },
        close: () => resolve(0),
      });
    });
}

class Numbers extends ShellSpout {
  override declareOutputFields(declarer: Parameters<ShellSpout["declareOutputFields"]>[0]): unknown {
    return declarer.declare(["number"]);
  }
}

describe("a spout that is a process", () => {
  const cases: readonly (readonly [what: string, nextMs: number, mute: readonly SpoutCommand["command"][]])[] = [
    ["quick", 5, []],
    ["slow", 4000, []],
    ["quick, and answers next alone", 5, ["activate", "ack"]],
    ["slow, and answers next alone", 4000, ["activate", "ack"]],
  ];
  for (const [what, nextMs, mute] of cases) {
    it(`gets one next command at a time, and every ack: ${what}`, async () => {
      const received: ReceivedCommands = { acks: [], nexts: 0, mostAtOnce: 0 };
      const fixture = new WorkerFixture({ conf: { "supervisor.worker.timeout.secs": 30 } }, () => {
        const builder = new TopologyBuilder();
        const source = builder.setSpout("numbers", new Numbers("python3", "numbers.py"));
        builder.setBolt("sink", basicBolt({ execute: () => {} })).shuffleGrouping(source);
        return builder.createTopology();
      });
      fixture.world.registerProgram("python3", createNumberProgram(received, nextMs, mute));
      await fixture.begin(here);
      const life = await fixture.start(1, 6700);
      await fixture.until(() => received.acks.length >= 12 || life.outcome !== null, "twelve acks", 120_000);
      assert.equal(life.outcome, null);
      assert.deepEqual(received.acks.slice(0, 12), [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]);
      assert.equal(received.mostAtOnce, 1);
    });
  }
});
