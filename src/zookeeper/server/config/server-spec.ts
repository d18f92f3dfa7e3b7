/** Reads `server.N=host:quorumPort:electionPort[:participant|observer][;[clientHost:]clientPort]` of zoo.cfg. */
import type { Property } from "../../../platform/base/index.ts";
import { configError } from "../errors.ts";

export interface ServerSpec {
  readonly id: number;
  /** An IPv6 address has no brackets here. */
  readonly host: string;
  readonly quorumPort: number;
  readonly electionPort: number;
  readonly type: "participant" | "observer";
  /** The part after `;`. */
  readonly client: { readonly host: string | null; readonly port: number } | null;
}

/** With higher ids, session ids would look like TTL marks. */
const serverIdMax = 254;

export function parseServer(source: string, property: Property, id: number): ServerSpec {
  const badSpecError = (why: string): Error =>
    configError(
      "SL-ZK-CONFIG-SERVER",
      `${source}, line ${property.line}: ${property.key}=${property.value} is not an address of a server: ${why}`,
      "the form is server.N=host:quorumPort:electionPort, as in server.1=127.0.0.1:8001:9001",
      "write the host, the port for followers, and the port for elections, in this order",
    );
  if (id < 0 || id > serverIdMax) throw badSpecError(`N must be 0 to ${serverIdMax}`);
  const [servers, clientText] = property.value.trim().split(";");
  if (servers === undefined || servers.includes("|")) throw badSpecError("it may have only one address");
  const parts = splitAddress(servers.trim());
  const [host, quorumText, electionText, typeText] = parts;
  if (host === undefined || host === "" || parts.length < 3 || parts.length > 4)
    throw badSpecError("it needs a host and two ports");
  const quorumPort = parsePort(quorumText);
  const electionPort = parsePort(electionText);
  if (quorumPort === null || electionPort === null) throw badSpecError("a port is a number from 1 to 65535");
  const type = (typeText ?? "participant").toLowerCase();
  if (type !== "participant" && type !== "observer") throw badSpecError("it ends in participant or observer");
  const client = clientText === undefined ? null : parseClientAddress(clientText.trim());
  if (clientText !== undefined && client === null) throw badSpecError("after ; comes the client port, or host:port");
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

/** Two servers cannot listen at the same address. This is the usual copy-and-paste mistake. */
export function requireDistinctServers(source: string, servers: readonly ServerSpec[]): void {
  const users = new Map<string, string>();
  for (const server of servers) {
    for (const [port, use] of [
      [server.quorumPort, "quorum port"],
      [server.electionPort, "election port"],
      [server.client?.port ?? null, "client port"],
    ] as const) {
      if (port === null) continue;
      const name = `the ${use} of server.${server.id}`;
      const address = `${server.host}:${port}`;
      const other = users.get(address);
      if (other !== undefined) {
        throw configError(
          "SL-ZK-CONFIG-SERVER",
          `${source}: ${address} is both ${other} and ${name}`,
          "each server needs its own ports when several run on one machine",
          "give every server line different ports; all zoo.cfg need the same list",
        );
      }
      users.set(address, name);
    }
  }
}
