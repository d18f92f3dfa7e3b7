/** Queries a server's role in its ensemble. */
import { type Endpoint, type Runtime, stretchTimeout } from "../../runtime/index.ts";
import { sendFourLetterWord } from "./four-letter-word.ts";

/** `looking`: the server runs, but cannot serve without a quorum. */
export type ServerMode = "leader" | "follower" | "observer" | "standalone" | "looking";

const responseTimeoutMs = 2000;

/** Returns the server's mode, or null if it does not respond within two seconds or refuses this machine. */
export async function askServerMode(runtime: Runtime, address: Endpoint): Promise<ServerMode | null> {
  const answer = await askServer(runtime, address);
  const mode = /^Mode: (leader|follower|observer|standalone)$/m.exec(answer)?.[1];
  if (mode !== undefined) return mode as ServerMode;
  // Source: AbstractFourLetterCommand of ZooKeeper 3.9.
  return answer.includes("not currently serving requests") ? "looking" : null;
}

/** Returns the server's version, such as `3.4.14`, or null if it is not serving or does not respond. */
export async function askServerVersion(runtime: Runtime, address: Endpoint): Promise<string | null> {
  return parseServerVersion(await askServer(runtime, address)) ?? null;
}

interface TreeSummary {
  readonly isLeader: boolean;
  readonly version: string;
  readonly zxid: string;
  readonly nodes: number;
}

/** Returns what `srvr` says about the server's data, or null if it is not serving or does not respond. */
export async function askTreeSummary(runtime: Runtime, address: Endpoint): Promise<TreeSummary | null> {
  const answer = await askServer(runtime, address);
  const [, zxid, mode, nodes] =
    /^Zxid: (\w+)\nMode: (\w+)\nNode count: (\d+)$/m.exec(answer.replaceAll("\r", "")) ?? [];
  const version = parseServerVersion(answer);
  if (zxid === undefined || version === undefined) return null;
  return { isLeader: mode === "leader", version, zxid, nodes: Number(nodes) };
}

/** Returns the version in a response to `srvr` or `stat`, if it has one. */
export function parseServerVersion(response: string): string | undefined {
  return /^Zookeeper version: (\d+\.\d+\.\d+)/m.exec(response)?.[1];
}

function askServer(runtime: Runtime, address: Endpoint): Promise<string> {
  const timeoutMs = stretchTimeout(runtime.timers, responseTimeoutMs);
  return sendFourLetterWord(runtime, address, "srvr", timeoutMs).catch(() => "");
}
