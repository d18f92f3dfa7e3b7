/**
 * Reads the lines `server.N`, `group.N` and `weight.N` as Apache ZooKeeper does. This code is pure.
 * Source: QuorumPeer.QuorumServer, QuorumMaj and QuorumHierarchical of ZooKeeper 3.9.
 */
import type { Property } from "../../../src/platform/base/index.ts";
import type { ZooConfig } from "../../../src/zookeeper/index.ts";
import type { LineCauseId } from "./cause.ts";

export type ServerLine = NonNullable<ReturnType<ZooConfig["servers"]["get"]>>;

export function isLong(text: string): boolean {
  return /^[-+]?\d{1,18}$/.test(text);
}

export function isPort(text: string): boolean {
  return isLong(text) && Number(text) >= 0 && Number(text) <= 65_535;
}

/** Splits like Java's `split`, which drops trailing empty parts. */
function split(text: string, separator: string): string[] {
  const parts = text.split(separator);
  while (text !== "" && parts.at(-1) === "") parts.pop();
  return parts;
}

function splitAddress(text: string): string[] {
  if (!text.startsWith("[")) return split(text, ":");
  const end = text.indexOf("]");
  return end < 0 ? [] : [text.slice(1, end), ...split(text.slice(end + 2), ":")];
}

/** Returns the server, or why ZooKeeper refuses the line. ZooKeeper does not trim this value, unlike all others. */
export function parseServerLine({ key, value }: Property): ServerLine | LineCauseId {
  const idText = key.slice("server.".length);
  if (!isLong(idText)) return "server-id";
  const [addresses = "", clientText, ...rest] = split(value, ";");
  const [host = "", quorum = "", election = "", type = "participant", ...more] = splitAddress(
    split(addresses, "|")[0] ?? "",
  );
  const role = type.trim().toLowerCase();
  if (rest.length > 0 || more.length > 0 || !isPort(quorum) || !isPort(election)) return "server-form";
  if (role !== "participant" && role !== "observer") return "server-form";
  if (Number(quorum) === Number(election)) return "server-ports";
  const client = clientText === undefined ? null : parseClientAddress(clientText);
  if (clientText !== undefined && client === null) return "server-form";
  return { id: Number(idText), host, quorumPort: Number(quorum), electionPort: Number(election), type: role, client };
}

function parseClientAddress(text: string): ServerLine["client"] {
  const parts = splitAddress(text);
  const port = parts.at(-1) ?? "";
  if (parts.length > 2 || !isPort(port)) return null;
  return { host: parts.length === 2 ? (parts[0] ?? null) : null, port: Number(port) };
}

/** Returns true for a key that starts with `group` or `weight`, which enables hierarchical quorums. */
export function isGroupKey(key: string): boolean {
  return key.startsWith("group") || key.startsWith("weight");
}

/** Returns the line that makes the groups invalid. Each voting server must be in exactly one group. */
export function findBadGroup(lines: readonly Property[], voters: readonly ServerLine[]): Property | null {
  const grouped = new Set<number>();
  for (const line of lines) {
    const isGroup = line.key.startsWith("group");
    const numbers = isGroup ? split(line.value, ":") : [line.value];
    if (![line.key.slice(line.key.indexOf(".") + 1), ...numbers].every(isLong)) return line;
    for (const id of isGroup ? numbers.map(Number) : []) {
      if (grouped.has(id)) return line;
      grouped.add(id);
    }
  }
  const weighted = lines.filter(({ key }) => key.startsWith("weight")).map(({ key }) => Number(key.split(".")[1]));
  const known = new Set([...voters.map(({ id }) => id), ...weighted]);
  const isComplete = voters.every(({ id }) => grouped.has(id)) && [...grouped].every((id) => known.has(id));
  return isComplete ? null : (lines[0] ?? null);
}
