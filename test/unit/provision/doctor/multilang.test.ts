/**
 * Checks components that break the multilang protocol, each in its own way. The doctor must find exactly that problem.
 */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { examineComponent } from "../../../../provision/doctor/index.ts";
import {
  type Handshake,
  jsonCodec,
  type SpoutCommand,
  type TupleMessage,
} from "../../../../src/platform/wire/multilang/index.ts";
import type { Runtime } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import type { Problem } from "../../../../src/storm/health/index.ts";

type TopologyCode = Extract<Problem["code"], `SL-DOCTOR-SHELL-${string}`>;

/** A component in any language. */
interface Script {
  /** The text that the component sends instead of its pid. */
  readonly greeting?: string;
  readonly makesNoFile?: boolean;
  readonly hearsAnswers?: boolean;
  /** Returns the response to a message, or a number to exit with that code. Default: respond like Storm's adapters. */
  respond?(message: TupleMessage & SpoutCommand): string | number | undefined;
}

const formatMessage = (message: unknown): string => `${JSON.stringify(message)}\nend\n`;
const sync = formatMessage({ command: "sync" });
const ack = formatMessage({ command: "ack", id: "1" });
const emit = (fields: object) => formatMessage({ command: "emit", tuple: ["a"], ...fields });

const goodBolt: Script = {
  respond: ({ stream }) => (stream === "__heartbeat" ? sync : emit({ anchors: ["1"] }) + ack),
};
/** A correct spout. It exits with code 1 if it is sent a tuple, as a bolt would be. */
const goodSpout: Script = {
  respond: ({ command }) => {
    if (command === undefined) return 1;
    return command === "next" ? emit({ id: 0 }) + sync : sync;
  },
};
const onTuple = (text: string | number): Script => ({
  respond: ({ stream }) => (stream === "__heartbeat" ? sync : text),
});

const faults: Readonly<Record<Exclude<TopologyCode, "SL-DOCTOR-SHELL-PROGRAM">, Script>> = {
  "SL-DOCTOR-SHELL-START": { greeting: "exit" },
  "SL-DOCTOR-SHELL-PID": { greeting: "" },
  "SL-DOCTOR-SHELL-FIRST": { greeting: formatMessage({ command: "log", msg: "hello" }) },
  "SL-DOCTOR-SHELL-END": { greeting: '{"pid": 5}\n' },
  "SL-DOCTOR-SHELL-NOISE": onTuple(`splitting\n${ack}`),
  "SL-DOCTOR-SHELL-PID-FILE": { ...goodBolt, makesNoFile: true },
  "SL-DOCTOR-SHELL-HEARTBEAT": { respond: ({ stream }) => (stream === "__heartbeat" ? "" : ack) },
  "SL-DOCTOR-SHELL-SYNC": { respond: ({ command }) => goodSpout.respond?.({ command } as never) && emit({ id: 0 }) },
  "SL-DOCTOR-SHELL-ACK": onTuple(emit({ anchors: ["1"] })),
  "SL-DOCTOR-SHELL-ENDED": onTuple(1),
  "SL-DOCTOR-SHELL-ERROR": onTuple(formatMessage({ command: "error", msg: "Trace\nKeyError" }) + ack),
  "SL-DOCTOR-SHELL-MESSAGE": onTuple(ack + ack + formatMessage({ command: "ack", id: "1" })),
};

async function run(
  runtime: Runtime,
  { greeting, makesNoFile = false, hearsAnswers = false, respond }: Script,
): Promise<number> {
  const pipe = runtime.processes.openStdio();
  const reader = jsonCodec.createReader();
  const { promise: ended, resolve: end } = Promise.withResolvers<number>();
  let isGreeted = false;
  const send = (text: string): void => void pipe.write(new TextEncoder().encode(text));
  const onMessage = async (message: Handshake & TupleMessage & SpoutCommand): Promise<void> => {
    // The message holds the task ids of an emit.
    if (Array.isArray(message) && !hearsAnswers) return;
    if (isGreeted) {
      const response = respond?.(message) ?? "";
      if (typeof response === "number") end(response);
      else send(response);
      return;
    }
    isGreeted = true;
    const { pid } = runtime.processes;
    if (greeting === "exit") end(1);
    else send(greeting ?? formatMessage({ pid }));
    if (!makesNoFile) await runtime.fs.writeFile(`${message.pidDir}/${pid}`, new Uint8Array());
  };
  pipe.handle({
    data: (bytes) => {
      reader.push(bytes);
      for (let message = reader.next(); message !== undefined; message = reader.next())
        void onMessage(message as never);
    },
    end: () => end(0),
    close: () => end(0),
  });
  return ended;
}

async function examine(script: Script, program = "storm-lab") {
  const world = new SimulatedWorld({ seed: 1 });
  world.registerProgram("storm-lab", (runtime) => run(runtime, script));
  const { runtime } = world.start({ host: "a" });
  await world.finish(runtime.fs.makeDirectory(runtime.fs.temporaryDirectory), { what: "a folder" });
  const argv = [program, "x"];
  const component = { argv, folder: "/", tuple: ["a b"], conf: {}, role: "bolt" as const, timeoutMs: 1000 };
  const examined = await world.finish(examineComponent(runtime, component), { what: "the end" });
  return { ...examined, codes: [...new Set(examined.findings.map(({ code }) => code))] };
}

describe("the doctor of multilang components", () => {
  it("finds nothing wrong with a correct bolt or spout, and detects which of the two it is", async () => {
    for (const [script, role] of [
      [goodBolt, "bolt"],
      [goodSpout, "spout"],
    ] as const)
      assert.deepEqual(await examine(script), { findings: [], codes: [], role, emitted: [["a"]] });
  });

  for (const [code, script] of Object.entries(faults)) {
    it(`finds ${code}`, async () => {
      assert.deepEqual((await examine(script)).codes, [code]);
    });
  }

  it("gives up on a component that emits endlessly, and reports the missing ack", async () => {
    // Emits again after each answer to an emit.
    const endless: Script = { respond: ({ stream }) => (stream === "__heartbeat" ? sync : emit({ anchors: ["1"] })) };
    assert.deepEqual((await examine({ ...endless, hearsAnswers: true })).codes, ["SL-DOCTOR-SHELL-ACK"]);
  });

  it("reports a program that does not exist", async () => {
    assert.deepEqual((await examine(goodBolt, "python9")).codes, ["SL-DOCTOR-SHELL-PROGRAM"]);
  });
});
