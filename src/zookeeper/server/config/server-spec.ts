/** Reads `server.N=host:quorumPort:electionPort[:participant|observer][;[clientHost:]clientPort]` of zoo.cfg. */

import { defineError, exitCodes, type Property } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";

export interface ServerSpec {
  readonly id: number;
  /** The host name or address, without brackets for IPv6. */
  readonly host: string;
  readonly quorumPort: number;
  readonly electionPort: number;
  readonly type: "participant" | "observer";
  /** The client address, which follows the `;` in the line. */
  readonly client: { readonly host: string | null; readonly port: number } | null;
}

/** With higher ids, session ids would look like the owner field of a TTL node. */
const serverIdMax = 254;

export function parseServer(source: string, property: Property, id: number): ServerSpec {
  const badSpecError = (why: Text): Error =>
    zkConfigServerError({
      what: {
        en: `${source}, line ${property.line}: ${property.key}=${property.value} is not a valid server address: ${why.en}`,
        zh: `${source} 第 ${property.line} 行：${property.key}=${property.value} 不是有效的服务器地址：${why.zh}`,
      },
      why: {
        en: "the format is server.N=host:quorumPort:electionPort, as in server.1=127.0.0.1:8001:9001",
        zh: "格式是 server.N=host:quorumPort:electionPort，比如 server.1=127.0.0.1:8001:9001",
      },
      hint: {
        en: "specify the host, the quorum port and the election port, in that order",
        zh: "请依次指定主机、quorum 端口和选举端口",
      },
    });
  if (id < 0 || id > serverIdMax)
    throw badSpecError({ en: `N must be between 0 and ${serverIdMax}`, zh: `N 必须在 0 到 ${serverIdMax} 之间` });
  const [servers, clientText] = property.value.trim().split(";");
  if (servers === undefined || servers.includes("|"))
    throw badSpecError({ en: "only one address is allowed", zh: "只能指定一个地址" });
  const parts = splitAddress(servers.trim());
  const [host, quorumText, electionText, typeText] = parts;
  if (host === undefined || host === "" || parts.length < 3 || parts.length > 4)
    throw badSpecError({ en: "a host and two ports are required", zh: "必须指定一个主机和两个端口" });
  const quorumPort = parsePort(quorumText);
  const electionPort = parsePort(electionText);
  if (quorumPort === null || electionPort === null)
    throw badSpecError({ en: "a port must be a number from 1 to 65535", zh: "端口必须是 1 到 65535 之间的数字" });
  const type = (typeText ?? "participant").toLowerCase();
  if (type !== "participant" && type !== "observer")
    throw badSpecError({ en: "the role must be participant or observer", zh: "角色必须是 participant 或 observer" });
  const client = clientText === undefined ? null : parseClientAddress(clientText.trim());
  if (clientText !== undefined && client === null)
    throw badSpecError({
      en: "the semicolon must be followed by the client port or host:port",
      zh: "分号之后必须是客户端端口或 host:port",
    });
  return { id, host, quorumPort, electionPort, type, client };
}

/** Splits at colons, except those of an IPv6 address in brackets. */
function splitAddress(text: string): string[] {
  if (!text.startsWith("[")) return text.split(":");
  const end = text.indexOf("]");
  if (end < 0) return [];
  const rest = text.slice(end + 1);
  return [text.slice(1, end), ...(rest.startsWith(":") ? rest.slice(1).split(":") : [])];
}

function parsePort(text: string | undefined): number | null {
  if (text === undefined || !/^\d{1,5}$/.test(text.trim())) return null;
  const port = Number(text);
  return port >= 1 && port <= 65_535 ? port : null;
}

function parseClientAddress(text: string): ServerSpec["client"] {
  const parts = splitAddress(text);
  const port = parsePort(parts.at(-1));
  if (port === null || parts.length > 2) return null;
  return { host: parts.length === 2 ? (parts[0] ?? null) : null, port };
}

/** Throws if two servers use the same address and port, which is a common copy-and-paste mistake. */
export function requireDistinctServers(source: string, servers: readonly ServerSpec[]): void {
  const users = new Map<string, Text>();
  for (const server of servers) {
    for (const [port, use] of [
      [server.quorumPort, { en: "quorum port", zh: "quorum 端口" }],
      [server.electionPort, { en: "election port", zh: "选举端口" }],
      [server.client?.port ?? null, { en: "client port", zh: "客户端端口" }],
    ] as const) {
      if (port === null) continue;
      const name = { en: `the ${use.en} of server.${server.id}`, zh: `server.${server.id} 的 ${use.zh}` };
      const address = `${server.host}:${port}`;
      const other = users.get(address);
      if (other !== undefined) {
        throw zkConfigServerError({
          what: {
            en: `${source}: ${address} is both ${other.en} and ${name.en}`,
            zh: `${source}：${address} 既是 ${other.zh}，又是 ${name.zh}`,
          },
          why: {
            en: "each server needs its own ports when several run on one machine",
            zh: "多个服务器在同一台机器上运行时，每个都需要自己的端口",
          },
          hint: {
            en: "use different ports on every server line, and keep the list the same in every zoo.cfg",
            zh: "请为每个 server 行使用不同的端口，并确保所有 zoo.cfg 中的列表一致",
          },
        });
      }
      users.set(address, name);
    }
  }
}

const zkConfigServerError = defineError({
  code: "SL-ZK-CONFIG-SERVER",
  meaning: {
    en: "A server.N line is malformed, or two lines use the same address and port.",
    zh: "server.N 行格式错误，或有两行使用了相同的地址和端口。",
  },
  hint: {
    en: "Use server.N=host:quorumPort:electionPort, with different ports for each server on the same machine.",
    zh: "格式应为 server.N=host:quorumPort:electionPort；同一台机器上的各个服务器必须使用不同的端口。",
  },
  exitCode: exitCodes.preflight,
});
