/** Reads the lines in which ConnectionHooks.java reports the addresses that a program uses. This code is pure. */

import type { Text } from "../../platform/i18n/index.ts";
import { isLoopback } from "../../runtime/index.ts";
import { type Server, serverTitles, servicePorts } from "../../services/index.ts";
import { findOtherService } from "./clients.ts";
import { describeMovedPort } from "./web-port.ts";

export interface Connection {
  readonly host: string;
  /** The port, or null if the program only resolved the host name. */
  readonly port: number | null;
  /** The kind of server, such as `Kafka` or `HBase`, or null if neither the client nor the port identifies it. */
  readonly server: string | null;
  /** `mapped`: redirected to storm-lab's service. `direct`: not redirected. The other values are failures. */
  readonly outcome: "mapped" | "direct" | "blocked" | "refused" | "unreachable" | "unknownHost";
}

const connectionLine = /storm-lab: connection to (.*):(\d+) \((\w+)\) by (\S+): (\w+)$/;

/** Parses the agent's report of a connection. Returns null for other lines. */
export function parseConnection(line: string): Connection | null {
  const [, host, port, server = "", caller = "", outcome] = connectionLine.exec(line.trimEnd()) ?? [];
  if (host === undefined) return null;
  const title = server === "other" ? findOtherService(caller, Number(port)) : serverTitles[server as Server];
  return { host, port: Number(port) || null, server: title, outcome: outcome as Connection["outcome"] };
}

/** Describes a server with the details that are known, such as "Kafka at node1:9092". */
export function describeTarget({
  host,
  port,
  server,
}: {
  host: string | null;
  port: number | null;
  server: string | null;
}): Text {
  const address = host === null || port === null ? host : `${host}:${port}`;
  if (address === null) return { en: server ?? "a server", zh: server ?? "服务器" };
  return server === null
    ? { en: address, zh: address }
    : { en: `${server} at ${address}`, zh: `${address} 上的 ${server}` };
}

/** Converts a line from the agent to a message for the user. Returns null for other lines. */
export function describeAgentLine(line: string): Text | null {
  const connection = parseConnection(line);
  return connection === null ? describeMovedPort(line) : describeConnection(connection);
}

function describeConnection(connection: Connection): Text {
  const target = describeTarget(connection);
  const { outcome, host, port } = connection;
  const start = { en: `The program connects to ${target.en}`, zh: `程序连接 ${target.zh}` };
  const isUsual = isLoopback(host) && Object.values<number | null>(servicePorts).includes(port);
  if (outcome === "direct" || (outcome === "mapped" && isUsual)) return { en: `${start.en}.`, zh: `${start.zh}。` };
  if (outcome === "mapped")
    return { en: `${start.en}, which is redirected to this machine.`, zh: `${start.zh}，已被引到本机。` };
  const reason = failureReasons[outcome];
  return { en: `${start.en}, but ${reason.en}.`, zh: `${start.zh}，但${reason.zh}。` };
}

/** Why a connection has failed. */
export const failureReasons = {
  blocked: { en: "storm-lab has blocked it", zh: "这个连接被 storm-lab 拦下了" },
  refused: { en: "nothing listens there", zh: "那里没有程序在监听" },
  unreachable: { en: "that machine does not answer", zh: "那台机器没有响应" },
  unknownHost: { en: "no machine has that name", zh: "没有叫这个名字的机器" },
} as const;
