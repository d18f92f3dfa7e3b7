/** Reads the lines in which ConnectionHooks.java reports the addresses that a program uses. This code is pure. */

import type { Text } from "../../platform/i18n/index.ts";
import { type Server, serverTitles } from "../../services/index.ts";
import { isRedirected, parseRoute, type Route } from "../../services/routes.ts";
import { findOtherService } from "./clients.ts";
import { describeMovedPort } from "./web-port.ts";

export interface Connection {
  readonly host: string;
  /** The port, or null if the program only resolved the host name. */
  readonly port: number | null;
  /** The kind of server, such as `Kafka` or `HBase`, or null if neither the client nor the port identifies it. */
  readonly server: string | null;
  /** Why the connection has failed, or null. */
  readonly failure: keyof typeof failureReasons | null;
  /** Null unless the connection concerns one of storm-lab's services, or a server in cluster.yaml. */
  readonly route: Route | null;
}

const connectionLine = /storm-lab: connection to (.*):(\d+) \((\w+)\) by (\S+): (\w+(?: \S+)?)$/;

/** Parses the agent's report of a connection. Returns null for other lines. */
export function parseConnection(line: string): Connection | null {
  const [, host, port, server = "", caller = "", outcome = ""] = connectionLine.exec(line.trimEnd()) ?? [];
  if (host === undefined) return null;
  return {
    host,
    port: Number(port) || null,
    server: server === "other" ? findOtherService(caller, Number(port)) : serverTitles[server as Server],
    failure: Object.hasOwn(failureReasons, outcome) ? (outcome as Connection["failure"]) : null,
    route: parseRoute(`${server} ${host}:${port} ${outcome}`),
  };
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
  const { failure, route } = connection;
  const start = { en: `The program connects to ${target.en}`, zh: `程序连接 ${target.zh}` };
  if (route !== null && isRedirected(route))
    return {
      en: `${start.en}, which is redirected to ${route.service}.`,
      zh: `${start.zh}，已重定向到 ${route.service}。`,
    };
  if (failure === null) return { en: `${start.en}.`, zh: `${start.zh}。` };
  const reason = failureReasons[failure];
  return { en: `${start.en}, but ${reason.en}.`, zh: `${start.zh}，但${reason.zh}。` };
}

/** Why a connection has failed. */
export const failureReasons = {
  blocked: { en: "storm-lab blocked the connection", zh: "该连接已被 storm-lab 拦截" },
  refused: { en: "nothing is listening at that address", zh: "该地址上没有程序在监听" },
  unreachable: { en: "the host is not responding", zh: "目标主机无响应" },
  unknownHost: { en: "the host name cannot be resolved", zh: "无法解析主机名" },
  foreignServer: {
    en: "the connection is not redirected, because the server on this machine was not started by storm-lab",
    zh: "本机上的该服务器不是由 storm-lab 启动的，因此未重定向",
  },
  serviceDown: {
    en: "the storm-lab server that it is redirected to is not responding",
    zh: "作为重定向目标的 storm-lab 服务器无响应",
  },
} as const;
