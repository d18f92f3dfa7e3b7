/** Queries a server's role in its ensemble. */
import { type Runtime, stretchTimeout } from "../../runtime/index.ts";
import { sendFourLetterWord } from "./four-letter-word.ts";

/** `looking`: the server runs, but cannot serve without a quorum. */
export type ServerMode = "leader" | "follower" | "observer" | "standalone" | "looking";

const responseTimeoutMs = 2000;

/** Returns the server's mode, or null if it does not respond within two seconds or refuses this machine. */
export async function askServerMode(
  runtime: Runtime,
  address: { readonly host: string; readonly port: number },
): Promise<ServerMode | null> {
  const timeoutMs = stretchTimeout(runtime.timers, responseTimeoutMs);
  const answer = await sendFourLetterWord(runtime, address, "srvr", timeoutMs).catch(() => "");
  const mode = /^Mode: (leader|follower|observer|standalone)$/m.exec(answer)?.[1];
  if (mode !== undefined) return mode as ServerMode;
  // Source: AbstractFourLetterCommand of ZooKeeper 3.9.
  return answer.includes("not currently serving requests") ? "looking" : null;
}
