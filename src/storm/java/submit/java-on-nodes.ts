/** Checks that a node of the cluster can run Java topologies. */
import { waitFor } from "../../../runtime/index.ts";
import { readLocalJavaFacts } from "../../../tools/index.ts";
import { fetchJavaEngineInfo, type NimbusClient } from "../../client/index.ts";
import type { JavaContext } from "../context.ts";
import { type JavaSource, noJavaOnNodesError } from "../jar-errors.ts";
import { requireJava } from "../jvm.ts";

/** A supervisor looks for Java every 30 s, and tells nimbus with its next heartbeat. */
const noticeTimeoutMs = 45_000;
const pollMs = 500;

/**
 * Returns what nimbus says about the cluster. If the nodes are on this machine and a JDK has just been installed,
 * it waits until they have found it. Throws SL-APACHE-JAVA.
 */
export async function requireJavaOnNodes(
  { runtime, signal, onEvent }: JavaContext & { readonly signal: AbortSignal },
  client: NimbusClient,
  source: JavaSource = "host",
) {
  const info = await fetchJavaEngineInfo(client.calls);
  if (info.whyNoJava === null) return info;
  if (source === "local") {
    await requireJava(runtime, await readLocalJavaFacts(runtime, []));
    onEvent({ type: "waitingForJava" });
    const wait = { what: "Java on a node", intervalMs: pollMs, timeoutMs: noticeTimeoutMs, signal };
    const found = await waitFor(runtime, wait, async () => {
      const later = await fetchJavaEngineInfo(client.calls);
      return later.whyNoJava === null && later;
    });
    if (found !== undefined) return found;
  }
  throw noJavaOnNodesError(info.whyNoJava, source);
}
