/**
 * Lists every decoder of `src/platform/wire`, with valid sample messages. The samples are recordings from Storm and
 * ZooKeeper where available, and otherwise come from storm-lab's encoders.
 */
import { readFileSync } from "node:fs";
import { HttpRequestReader, HttpResponseReader } from "../../../../src/platform/wire/http/index.ts";
import { type Codec, jsonCodec, loadMsgpackCodec } from "../../../../src/platform/wire/multilang/index.ts";
import * as thrift from "../../../../src/platform/wire/thrift/index.ts";
import {
  encodeHelloFrame,
  encodePressureFrame,
  FrameReader,
  FrameWriter,
  readHeader,
  readPressure,
} from "../../../../src/platform/wire/tuple/index.ts";
import * as zk from "../../../../src/platform/wire/zookeeper/index.ts";
import * as quorum from "../../../../src/platform/wire/zookeeper/quorum/index.ts";
import { createAddressedTuple } from "../../../kit/addressed-tuple.ts";

export interface Decoder {
  readonly name: string;
  readonly examples: readonly Uint8Array[];
  /** Decodes as much as possible. May throw only the decoder's own errors. */
  read(bytes: Buffer): void;
}

const bodyBytesMax = 10_000;
const nobody = {
  onHead: () => {},
  onBody: () => {},
  end: () => {},
  onError: () => {},
};

export async function loadAllDecoders(): Promise<Decoder[]> {
  return [
    ...createHttpDecoders(),
    createMultilangDecoder("multilang JSON", jsonCodec),
    createMultilangDecoder("multilang MessagePack", await loadMsgpackCodec()),
    ...createThriftDecoders(),
    ...createTupleDecoders(),
    ...createZooKeeperDecoders(),
    ...createQuorumDecoders(),
  ];
}

function createHttpDecoders(): Decoder[] {
  return [
    {
      name: "HTTP requests",
      examples: [
        "GET /a?b=c HTTP/1.1\r\nHost: x\r\n\r\nGET / HTTP/1.1\r\n\r\n",
        "POST / HTTP/1.1\r\nContent-Length: 3\r\nExpect: 100-continue\r\n\r\nabc",
        "POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n3;a=b\r\nabc\r\n0\r\nX: y\r\n\r\n",
      ].map((text) => Buffer.from(text)),
      read: (bytes) => {
        const reader = new HttpRequestReader(bodyBytesMax);
        for (const piece of splitInHalves(bytes)) {
          reader.push(piece);
          for (let read = reader.read(); read !== null && (read === "continue" || !("status" in read));)
            read = reader.read();
        }
      },
    },
    {
      name: "HTTP answers",
      examples: [
        "HTTP/1.1 200 OK\r\nContent-Length: 3\r\n\r\nabc",
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n0\r\n\r\n",
        "HTTP/1.1 204 No Content\r\nA: b\r\n\r\n",
      ].map((text) => Buffer.from(text)),
      read: (bytes) => {
        const reader = new HttpResponseReader(nobody);
        for (const piece of splitInHalves(bytes)) reader.push(piece);
        reader.onClose();
      },
    },
  ];
}

function createMultilangDecoder(name: string, codec: Codec): Decoder {
  const writer = codec.createWriter();
  const messages = [{ pid: 7 }, { command: "emit", tuple: ["é", 1.5, null, [true], { a: -3 }] }, [3, 4]];
  return {
    name,
    examples: messages.map((message) => {
      writer.write(message);
      return writer.take();
    }),
    read: (bytes) => {
      const reader = codec.createReader();
      for (const piece of splitInHalves(bytes)) {
        reader.push(piece);
        while (reader.next() !== undefined);
      }
    },
  };
}

interface StormBytes {
  readonly name?: string;
  readonly service?: string;
  readonly method?: string;
  readonly bytes?: string;
  readonly call?: string;
  readonly replies?: readonly { readonly bytes: string }[];
}

/** Uses the structs and messages that Apache Storm's classes have written. Every fourth one is enough. */
function createThriftDecoders(): Decoder[] {
  const types = thrift as unknown as Readonly<Record<string, thrift.StructType<unknown>>>;
  const services = [thrift.Nimbus, thrift.Supervisor, thrift.DistributedRPC, thrift.DistributedRPCInvocations];
  const methods = new Map<string, thrift.Method<unknown, unknown>>();
  for (const { methods: own } of services as readonly thrift.Service[])
    for (const [name, method] of Object.entries(own)) methods.set(name, method);
  const structs = readFixture("structs").filter((_, index) => index % 4 === 0);
  const messages = readFixture("messages").filter((_, index) => index % 4 === 0);
  const names = [...new Set(structs.map(({ name = "" }) => name))].filter((name) => types[name]?.decode !== undefined);
  return [
    {
      name: "Thrift messages",
      examples: messages.flatMap(({ call = "", replies = [] }) =>
        [call, ...replies.map(({ bytes }) => bytes)].map((text) => Buffer.from(text, "base64").subarray(4)),
      ),
      read: (bytes) => {
        const reader = new thrift.ThriftReader(bytes);
        const { name, type } = thrift.readMessageHead(reader);
        const method = methods.get(name);
        if (type === thrift.messageType.call) method?.args.read(reader);
        else method?.readReply(reader);
      },
    },
    ...names.map((name) => ({
      name: `Thrift ${name}`,
      examples: structs.filter((each) => each.name === name).map(({ bytes = "" }) => Buffer.from(bytes, "base64")),
      read: (bytes: Buffer) => void types[name]?.decode(bytes),
    })),
  ];
}

function readFixture(name: string): readonly StormBytes[] {
  const file = new URL(`../../../unit/platform/wire/thrift/fixtures/${name}.json`, import.meta.url);
  return JSON.parse(readFileSync(file, "utf8")) as StormBytes[];
}

function createTupleDecoders(): Decoder[] {
  const identity = { topology: 1, session: 2, sender: 3 };
  const writer = new FrameWriter(identity);
  writer.append(createAddressedTuple(8, 4, 1, 0, 0, 0, 0, null, ["word", 1, -2.5, true, null, 7n]));
  writer.append(
    createAddressedTuple(9, 4, 1, 1, 2, 3, 4, [5, 6, 7, 8], [{ a: [1] }, new Map([["k", new Set([1])]]), new Date(0)]),
  );
  return [
    {
      name: "frames of tuples",
      examples: [writer.finish(), encodePressureFrame(identity, [1, 2]), encodeHelloFrame(identity)],
      read: (bytes) => {
        const { kind } = readHeader(bytes);
        if (kind === "pressure") readPressure(bytes);
        else new FrameReader().read(bytes, { onTuple: () => {} });
      },
    },
  ];
}

function createZooKeeperDecoders(): Decoder[] {
  const acl = [{ perms: 31, scheme: "world", id: "anyone" }];
  const create: zk.CreateRequest = { op: "create", path: "/a", data: Buffer.from("x"), acl, flags: 0 };
  const requests: zk.ClientRequest[] = [
    create,
    { op: "setData", path: "/a", data: null, version: -1 },
    { op: "setAcl", path: "/a", acl, version: 1 },
    { op: "getData", path: "/a", watch: true },
    { op: "multi", operations: [create, { op: "check", path: "/a", version: 0 }] },
    { op: "multiRead", operations: [{ op: "getData", path: "/a" }] },
    { op: "auth", scheme: "digest", auth: Buffer.from("a:b") },
    {
      op: "setWatches2",
      relativeZxid: 7,
      watches: { data: ["/a"], exist: [], child: ["/b", "/c"], persistent: [], persistentRecursive: [] },
    },
  ];
  const examples = requests.map((request) => zk.encodeRequest(1, request).subarray(12));
  const readers: Readonly<Record<string, (reader: zk.JuteReader) => unknown>> = {
    "create requests": (reader) => zk.readCreateBody(reader, zk.opCode.create2),
    "setData requests": zk.readSetDataBody,
    "setAcl requests": zk.readSetAclBody,
    "auth requests": zk.readAuthBody,
    "setWatches requests": (reader) => zk.readSetWatches(reader, true),
    "multi requests": zk.readMultiParts,
    "connect requests": zk.readConnectRequest,
    "connect answers": zk.readConnectResponse,
    "watch events": zk.readWatcherEvent,
    "getData answers": (reader) => zk.readReply("getData", reader),
    "getChildren2 answers": (reader) => zk.readReply("getChildren2", reader),
    "getAcl answers": (reader) => zk.readReply("getAcl", reader),
    "multi answers": (reader) => zk.readReply("multi", reader),
    "multiRead answers": (reader) => zk.readReply("multiRead", reader),
  };
  return [
    ...Object.entries(readers).map(([name, read]) => ({
      name: `ZooKeeper ${name}`,
      examples,
      read: (bytes: Buffer) => void read(new zk.JuteReader(bytes)),
    })),
    {
      name: "ZooKeeper transactions",
      examples: [
        "01000016b6880000000000000000000100000001000001a20729a831fffffff600004e20000000020000000051c6d660",
        "0100000000000000000000010000000100000002000001a20729a83100000005000000022f61000000017800000001",
      ].map((text) => Buffer.from(text, "hex")),
      read: (bytes) => void zk.decodeProposal(bytes),
    },
  ];
}

function createQuorumDecoders(): Decoder[] {
  const authInfo = [{ scheme: "ip", id: "127.0.0.1" }];
  const packet = { type: quorum.packetType.request, zxid: 7, data: Buffer.from("abcdef"), authInfo };
  const request = { sessionId: 1n, cxid: 2, type: 1, body: Buffer.from("body") };
  return [
    {
      name: "quorum packets",
      examples: [quorum.encodeQuorumPacket(packet)],
      read: (bytes) => {
        const stream = new quorum.QuorumStream();
        for (const piece of splitInHalves(bytes)) {
          stream.push(piece);
          while (stream.next() !== null);
        }
      },
    },
    {
      name: "quorum payloads",
      examples: [
        quorum.encodeForwardedRequest(request),
        quorum.encodeRevalidateResponse(7n, true),
        quorum.encodeTouchedSessions([{ sessionId: 7n, timeoutMs: 4000 }]),
        quorum.encodeLearnerInfo({ sid: 1n, protocolVersion: 0x10000, configVersion: 0n }),
      ],
      read: (bytes) => {
        quorum.decodeForwardedRequest(bytes);
        quorum.decodeTouchedSessions(bytes);
        quorum.decodeRevalidateResponse(bytes);
        quorum.decodeLearnerInfo(bytes);
      },
    },
    {
      name: "election messages",
      examples: [quorum.encodeInitialMessage(1, "127.0.0.1:42321")],
      read: (bytes) => {
        quorum.readInitialMessage(bytes);
        quorum.decodeNotification(bytes);
      },
    },
  ];
}

/** Splits the bytes, since a stream may be cut anywhere. */
function splitInHalves(bytes: Buffer): Buffer[] {
  const at = Math.floor(bytes.length / 2);
  return [bytes.subarray(0, at), bytes.subarray(at)];
}
