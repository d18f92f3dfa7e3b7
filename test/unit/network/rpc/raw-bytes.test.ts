/** Tests Thrift with hand-written bytes: old headers, one sequence id for all calls, and malformed messages. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  DistributedRPC,
  messageType,
  readApplicationException,
  readMessageHead,
  ThriftReader,
  ThriftWriter,
  writeMessageHead,
} from "../../../../src/platform/wire/thrift/index.ts";
import { Harness, type RawLine, toFrame } from "./harness.ts";

/** Returns a string in Thrift's format, in hexadecimal. */
function encodeString(value: string): string {
  const bytes = Buffer.from(value);
  return `${bytes.length.toString(16).padStart(8, "0")}${bytes.toString("hex")}`;
}

const callHead = (sequenceId: string) => `80010001 ${encodeString("execute")} ${sequenceId}`;
const encodeArgs = (value: string) => `0b0001 ${encodeString("f")} 0b0002 ${encodeString(value)} 00`;

interface RawReply {
  readonly type: number;
  readonly name: string;
  readonly sequenceId: number;
  /** The response, or the server's error. */
  readonly text: string;
}

function parseReplies({ received }: RawLine): RawReply[] {
  const answers: RawReply[] = [];
  let at = 0;
  while (at + 4 <= received.length) {
    const end = at + 4 + received.readInt32BE(at);
    if (end > received.length) break;
    const reader = new ThriftReader(received.subarray(at + 4, end));
    const head = readMessageHead(reader);
    const isRefusal = head.type === messageType.exception;
    const message = isRefusal
      ? readApplicationException(reader).message
      : DistributedRPC.methods.execute.readReply(reader);
    answers.push({ ...head, text: message });
    at = end;
  }
  return answers;
}

async function exchange(hex: readonly string[], answers: number): Promise<RawReply[]> {
  const harness = new Harness({
    service: DistributedRPC,
    handlers: { execute: ({ funcArgs = "nothing" }) => `${funcArgs}!` },
  });
  await harness.serve();
  const line = await harness.connectRaw();
  for (const body of hex) line.socket.write(toFrame(body));
  await harness.waitUntil(() => parseReplies(line).length >= answers || line.isClosed, "the answers");
  assert.equal(line.isClosed, false, "the connection lives");
  return parseReplies(line);
}

describe("a Thrift server", () => {
  it("reads strict and old headers, and echoes the name and sequence id", async () => {
    const old = `${encodeString("execute")} 01 00000007 ${encodeArgs("old")}`;
    assert.deepEqual(await exchange([`${callHead("fffffffe")} ${encodeArgs("strict")}`, old], 2), [
      { type: 2, name: "execute", sequenceId: -2, text: "strict!" },
      { type: 2, name: "execute", sequenceId: 7, text: "old!" },
    ]);
  });

  it("accepts a call without an optional argument, and rejects one without a required argument", async () => {
    const [withoutArgs, without] = await exchange(
      [
        `${callHead("00000001")} 0b0001 ${encodeString("f")} 00`,
        `${callHead("00000002")} 0b0002 ${encodeString("x")} 00`,
      ],
      2,
    );
    assert.equal(withoutArgs?.text, "nothing!");
    assert.match(without?.text ?? "", /PROTOCOL_ERROR.*functionName: the required field is absent/);
  });

  it("skips unknown arguments of later versions", async () => {
    const later = `${callHead("00000001")} 0d0009 0b0c 00000001 ${encodeString("k")} 00 ${encodeArgs("known")}`;
    assert.equal((await exchange([later], 1))[0]?.text, "known!");
  });

  it("returns errors for unknown methods, wrong message types and bad arguments, and keeps serving", async () => {
    const unknown = `80010001 ${encodeString("noSuchCall")} 00000001 00`;
    const reply = `80010002 ${encodeString("execute")} 00000002 00`;
    const brokenArgs = `${callHead("00000003")} 0b0001 7fffffff 61`;
    const answers = await exchange([unknown, reply, brokenArgs, `${callHead("00000004")} ${encodeArgs("next")}`], 4);
    assert.deepEqual(
      answers.map(({ type, sequenceId }) => [type, sequenceId]),
      [
        [3, 1],
        [3, 2],
        [3, 3],
        [2, 4],
      ],
    );
    assert.match(answers[0]?.text ?? "", /UNKNOWN_METHOD: Invalid method name: 'noSuchCall'/);
    assert.match(answers[1]?.text ?? "", /INVALID_MESSAGE_TYPE/);
    assert.match(answers[2]?.text ?? "", /PROTOCOL_ERROR/);
    assert.equal(answers[3]?.text, "next!");
  });

  it("sends no response to a one-way call", async () => {
    const oneway = `80010004 ${encodeString("execute")} 00000001 ${encodeArgs("quiet")}`;
    const onewayUnknown = `80010004 ${encodeString("other")} 00000002 00`;
    const answers = await exchange([oneway, onewayUnknown, `${callHead("00000003")} ${encodeArgs("loud")}`], 1);
    assert.deepEqual(
      answers.map(({ text: message }) => message),
      ["loud!"],
    );
  });

  it("runs calls with the same sequence id sequentially, because their client cannot tell the responses apart", async () => {
    const running: string[] = [];
    const ends = new Map<string, () => void>();
    const harness = new Harness({
      service: DistributedRPC,
      handlers: {
        execute: ({ funcArgs = "" }) => {
          running.push(funcArgs);
          return new Promise<string>((resolve) => {
            ends.set(funcArgs, () => resolve(funcArgs));
          });
        },
      },
    });
    await harness.serve();
    const line = await harness.connectRaw();
    const calls = ["a", "b", "c"].map((name) => toFrame(`${callHead("00000000")} ${encodeArgs(name)}`));
    line.socket.write(Buffer.concat([...calls, toFrame(`${callHead("00000001")} ${encodeArgs("d")}`)]));
    await harness.waitUntil(() => running.length > 0, "the first");
    await harness.world.run({ forMs: 1000 });
    assert.deepEqual(running, ["a"]);
    ends.get("a")?.();
    await harness.waitUntil(() => running.length > 1, "the second");
    ends.get("b")?.();
    await harness.waitUntil(() => running.length === 4, "the third, and the one with an id of its own");
    ends.get("d")?.();
    ends.get("c")?.();
    await harness.waitUntil(() => parseReplies(line).length === 4, "all answers");
    assert.deepEqual(
      parseReplies(line).map(({ text: message }) => message),
      ["a", "b", "d", "c"],
    );
  });

  it("still responds to a client that has half-closed the connection", async () => {
    const answer = Promise.withResolvers<string>();
    const harness = new Harness({ service: DistributedRPC, handlers: { execute: () => answer.promise } });
    await harness.serve();
    const line = await harness.connectRaw();
    for (const id of ["00000001", "00000001"]) line.socket.write(toFrame(`${callHead(id)} ${encodeArgs("late")}`));
    line.socket.end();
    await harness.world.run({ forMs: 1000 });
    answer.resolve("here");
    await harness.waitUntil(() => line.isClosed, "the end");
    assert.deepEqual(
      parseReplies(line).map(({ text: message }) => message),
      ["here", "here"],
    );
  });

  it("closes a connection that sends no Thrift, and logs a warning", async () => {
    const bodies = ["", "80020001", `80010009 ${encodeString("execute")} 00000001 00`, "ffffffff", "00000001"];
    for (const body of bodies) {
      const harness = new Harness({ service: DistributedRPC, handlers: {} });
      await harness.serve();
      const line = await harness.connectRaw();
      line.socket.write(toFrame(body));
      await harness.waitUntil(() => line.isClosed, `the end after ${body}`);
      assert.match(
        harness.warnings.join("\n"),
        /DistributedRPC: closing the connection of 10\.0\.0\.2:\d+: it sent no Thrift/,
      );
    }
  });
});

describe("a Thrift client", () => {
  async function getCloseReason(answer: (sequenceId: number) => Uint8Array): Promise<string> {
    const harness = new Harness({ service: DistributedRPC, handlers: {} });
    const { net } = harness.serverProcess.runtime;
    const listening = net.listen({ port: 6627 }, (socket) => {
      socket.handle({
        data: (bytes) => void socket.write(answer(Buffer.from(bytes).readInt32BE(19))),
        close: () => {},
      });
    });
    await harness.finish(listening, "a server of another kind");
    const { calls } = await harness.connect({ maxFrameBytes: 1000 });
    const error = await harness.catchError(calls.execute({ functionName: "f" }), "lost");
    return (error as Error).message;
  }

  const encodeReply = (type: number, name: string, sequenceId: number): Buffer => {
    const writer = new ThriftWriter();
    writeMessageHead(writer, type, name, sequenceId);
    writer.stop();
    return toFrame(writer.flush());
  };

  it("rejects a call when the response is unsolicited or malformed", async () => {
    assert.match(
      await getCloseReason((id) => encodeReply(messageType.reply, "execute", id + 1)),
      /a response to an unknown call/,
    );
    assert.match(
      await getCloseReason((id) => encodeReply(messageType.reply, "result", id)),
      /a response to an unknown call/,
    );
    assert.match(
      await getCloseReason((id) => encodeReply(messageType.call, "execute", id)),
      /unexpected message type 1/,
    );
    assert.match(await getCloseReason(() => toFrame("00")), /bytes wanted/);
    assert.match(await getCloseReason(() => Buffer.from("GET / HTTP/1.1\r\n")), /frame of 1195725856 bytes/);
    assert.match(await getCloseReason((id) => encodeReply(messageType.reply, "execute", id)), /MISSING_RESULT/);
  });
});
