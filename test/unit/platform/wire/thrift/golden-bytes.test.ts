/**
 * Reads every struct and message that Apache Storm's own classes have written, and writes it again to the same bytes.
 * test/interop/thrift/golden-bytes.java makes the fixtures.
 */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { describe, it } from "node:test";
import * as thriftModule from "../../../../../src/platform/wire/thrift/index.ts";
import { toPlain } from "./plain.ts";

interface GoldenStruct {
  readonly name: string;
  readonly value: unknown;
  readonly bytes: string;
  readonly gzip: string;
}

interface GoldenReply {
  /** The id of the response's field: 0 for the result, or −1 if the handler failed with an undeclared error. */
  readonly field: number;
  readonly exception?: string;
  readonly value?: unknown;
  readonly bytes: string;
}

interface GoldenMessage {
  readonly service: string;
  readonly method: string;
  readonly args: unknown;
  readonly call: string;
  readonly replies: readonly GoldenReply[];
}

const { messageType, readMessageHead, ThriftReader, ThriftWriter } = thriftModule;
/** NullStruct occurs only inside Grouping, whose fixture covers both. */
const structs = readFixture<GoldenStruct>("structs").filter(({ name }) => name !== "NullStruct");
const messages = readFixture<GoldenMessage>("messages");
const structTypes = thriftModule as unknown as Readonly<Record<string, thriftModule.StructType<unknown>>>;
const services: Readonly<Record<string, thriftModule.Service>> = {
  Nimbus: thriftModule.Nimbus,
  Supervisor: thriftModule.Supervisor,
  DistributedRPC: thriftModule.DistributedRPC,
  DistributedRPCInvocations: thriftModule.DistributedRPCInvocations,
};

function readFixture<T>(name: string): readonly T[] {
  return JSON.parse(readFileSync(new URL(`fixtures/${name}.json`, import.meta.url), "utf8")) as T[];
}

function fromBase64(base64: string): Buffer {
  return Buffer.from(base64, "base64");
}

/** Returns a reader for the message in a frame. */
function createReader(frame: Buffer): InstanceType<typeof ThriftReader> {
  assert.equal(frame.readInt32BE(0), frame.length - 4);
  return new ThriftReader(frame.subarray(4));
}

function toFramed(write: (writer: InstanceType<typeof ThriftWriter>) => void): Buffer {
  const writer = new ThriftWriter();
  writer.i32(0);
  write(writer);
  writer.patchI32(0, writer.length - 4);
  return writer.flush();
}

describe("a struct of Apache Storm", () => {
  const names = [...new Set(structs.map(({ name }) => name))];

  it("has a storm-lab type of the same name", () => {
    assert.ok(names.length > 80);
    assert.deepEqual(
      names.filter((name) => structTypes[name]?.name !== name),
      [],
    );
  });

  for (const name of names) {
    it(`${name} decodes to the expected value, and encodes to the same bytes`, () => {
      const type = structTypes[name]!;
      for (const golden of structs.filter((each) => each.name === name)) {
        const value = type.decode(fromBase64(golden.bytes));
        assert.deepEqual(toPlain(value), golden.value);
        assert.equal(Buffer.from(type.encode(value)).toString("base64"), golden.bytes);
        const packed = thriftModule.gzipThrift(type);
        assert.deepEqual(packed.decode(fromBase64(golden.gzip)), value);
        assert.deepEqual(packed.decode(packed.encode(value)), value);
      }
    });
  }
});

/** The methods that only storm-lab has. Apache Storm rejects them as unknown. */
const ownMethods = [
  "DistributedRPCInvocations.fetchRequests",
  "DistributedRPCInvocations.results",
  "Nimbus.beginDrain",
  "Nimbus.renewDrain",
  "Nimbus.endDrain",
  "Nimbus.getWorkerResults",
  "Nimbus.getServiceResults",
  "Supervisor.getWorkerResults",
  "Supervisor.listLogs",
  "Supervisor.readLog",
];

describe("a message of Apache Storm", () => {
  it("is recorded for every method of every service, except storm-lab's own methods", () => {
    const theirs = messages.map(({ service, method }) => `${service}.${method}`).sort();
    const ours = Object.values(services).flatMap(({ name, methods }) =>
      Object.keys(methods).map((m) => `${name}.${m}`),
    );
    assert.deepEqual(ours.filter((name) => !ownMethods.includes(name)).sort(), theirs);
    for (const name of ownMethods) assert.ok(ours.includes(name), `${name} is no method any more`);
  });

  for (const { service, method: methodName, ...golden } of messages) {
    const method = services[service]!.methods[methodName]!;

    it(`${service}.${methodName} has the same request bytes in storm-lab`, () => {
      const call = fromBase64(golden.call);
      const reader = createReader(call);
      const { sequenceId, ...head } = readMessageHead(reader);
      assert.deepEqual(head, { type: messageType.call, name: methodName });
      const args = method.args.read(reader);
      assert.equal(reader.remaining, 0);
      assert.deepEqual(toPlain(args), golden.args);
      assert.deepEqual(
        toFramed((writer) => method.writeCall(writer, sequenceId, args)),
        call,
      );
    });

    it(`${service}.${methodName} has the same response bytes in storm-lab`, () => {
      for (const reply of golden.replies) checkReply(method, reply);
    });
  }
});

function checkReply(method: thriftModule.Method<unknown, unknown>, golden: GoldenReply): void {
  const frame = fromBase64(golden.bytes);
  const reader = createReader(frame);
  const { type, name, sequenceId } = readMessageHead(reader);
  assert.equal(name, method.name);
  if (golden.field < 0) {
    assert.equal(type, messageType.exception);
    const error = thriftModule.readApplicationException(reader);
    assert.equal(error.kind, "INTERNAL_ERROR");
    const again = toFramed((writer) => {
      thriftModule.writeMessageHead(writer, messageType.exception, name, sequenceId);
      thriftModule.writeApplicationException(writer, "INTERNAL_ERROR", `Internal error processing ${name}`);
    });
    assert.deepEqual(again, frame);
    return;
  }
  assert.equal(type, messageType.reply);
  let result: unknown = null;
  try {
    result = method.readReply(reader);
  } catch (error) {
    if (golden.field === 0)
      assert.ok(golden.value === undefined && thriftModule.isApplicationError(error, "MISSING_RESULT"));
    else checkException(method, golden, error, frame, sequenceId);
    if (golden.field > 0) return;
  }
  assert.equal(reader.remaining, 0);
  if (result !== null) assert.deepEqual(toPlain(result), golden.value);
  assert.deepEqual(
    toFramed((writer) => method.writeReply(writer, sequenceId, result)),
    frame,
  );
}

function checkException(
  method: thriftModule.Method<unknown, unknown>,
  golden: GoldenReply,
  error: unknown,
  frame: Buffer,
  sequenceId: number,
): void {
  const exception = method.exceptions[golden.field - 1];
  assert.equal(exception?.name, golden.exception);
  assert.ok(exception?.is(error), String(error));
  assert.deepEqual(toPlain(error.value), golden.value);
  const again = toFramed((writer) => assert.ok(method.writeException(writer, sequenceId, error)));
  assert.deepEqual(again, frame);
}
