/**
 * Sends one harmless request to each port from a chosen address, and prints what came back as JSON.
 * It uses only Node's own sockets.
 * Arguments: the local address, then `HOST PORT` for each port, or `HOST PORT java` for that of a Java worker.
 */
import { connect } from "node:net";
import { timeouts } from "../kit/timeouts.ts";

const http = Buffer.from("GET /metrics HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
/** The signature and the major version of ZMTP 3, with which a peer begins. */
const zeromq = Buffer.from("ff00000000000000017f03", "hex");
/** What a Java worker sends after its tuples. Source: ControlMessage.EOB_MESSAGE of Storm 2.8. */
const endOfBatch = Buffer.from("ff37", "hex");
/**
 * The first packet of an observer with id 9: type 16, zxid 0, then its id, protocol and configuration. Source:
 * ZooKeeper's Learner.
 */
const observerInfo = Buffer.from(
  `00000010${"0".repeat(16)}00000014${"9".padStart(16, "0")}00010000${"0".repeat(16)}ffffffff`,
  "hex",
);
/**
 * The election greeting of server 9: the protocol version, its id, and its address. Source: ZooKeeper's
 * QuorumCnxManager.
 */
const electionHello = Buffer.concat([
  Buffer.from(`ffffffffffff0000${"9".padStart(16, "0")}0000000e`, "hex"),
  Buffer.from("127.0.0.1:3888"),
]);

/** ApiVersions, version 0, from a client without a name. Source: Kafka's protocol guide. */
const apiVersions = Buffer.from("0000000a00120000000000010000", "hex");
/** Kafka, Redis and MySQL keep a connection open, so their first response is enough. */
const servicePorts = [9092, 6379, 3306];

/** A framed call without arguments, in Thrift's binary protocol. */
function encodeCall(method: string): Buffer {
  const call = Buffer.concat([
    Buffer.from([0x80, 1, 0, 1, 0, 0, 0, method.length]),
    Buffer.from(method),
    Buffer.from([0, 0, 0, 1, 0]),
  ]);
  return Buffer.concat([Buffer.from([0, 0, 0, call.length]), call]);
}

function getRequest(port: number, isJava: boolean): Buffer {
  if (port === 2181) return Buffer.from("ruok");
  if (port === 9092) return apiVersions;
  if (port === 6379) return Buffer.from("PING\r\n");
  // In MySQL's protocol, the server sends the first packet.
  if (port === 3306) return Buffer.alloc(0);
  if (port === 6627) return encodeCall("getLeader");
  if (port === 6628) return encodeCall("getLocalAssignmentForStorm");
  if (port === 3772) return encodeCall("execute");
  if (port === 3773) return encodeCall("fetchRequest");
  if (port === 3774 || (port >= 7000 && port <= 8080)) return http;
  if (port === 2888) return observerInfo;
  if (port === 3888) return electionHello;
  return isJava ? endOfBatch : zeromq;
}

/** Returns all that the server has sent before it closed the connection, or null if it has kept the connection open. */
function ask(localAddress: string, host: string, port: number, isJava: boolean): Promise<string | null> {
  return new Promise((resolve) => {
    const chunks: Buffer[] = [];
    const socket = connect({ host, port, localAddress, timeout: timeouts.process }, () =>
      socket.write(getRequest(port, isJava)),
    );
    socket.on("data", (bytes: Buffer) => {
      chunks.push(bytes);
      if (servicePorts.includes(port)) socket.destroy();
    });
    socket.on("timeout", () => {
      resolve(null);
      socket.destroy();
    });
    socket.on("error", (error: NodeJS.ErrnoException) => error.syscall === "connect" && resolve(`${error.code}`));
    socket.on("close", () => resolve(Buffer.concat(chunks).toString("utf8")));
  });
}

const [from = "", ...targets] = process.argv.slice(2);
const answers = targets.map((target) => {
  const [host = "", port, kind] = target.split(" ");
  return ask(from, host, Number(port), kind === "java");
});
process.stdout.write(JSON.stringify(await Promise.all(answers)));
