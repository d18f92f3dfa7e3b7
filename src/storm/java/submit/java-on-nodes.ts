/** Checks that a node of the cluster can run Java topologies. */

import { type JavaContext, type JavaSource, noJavaOnNodesError } from "../../../java/index.ts";
import { waitFor } from "../../../runtime/index.ts";
import { readLocalJavaFacts, requireJava } from "../../../tools/index.ts";
import { fetchJavaEngineInfo, type NimbusClient } from "../../client/index.ts";

/** A supervisor looks for Java every 30 s, and tells nimbus with its next heartbeat. */
const noticeTimeoutMs = 45_000;
const pollMs = 500;

/**
 * Returns what nimbus says about the cluster. If a JDK has just been installed, it waits until the supervisors have
 * found it. `nodesWithJdk`: the addresses of other machines that have one. Throws SL-APACHE-JAVA.
 */
export async function requireJavaOnNodes(
  { runtime, signal, onEvent }: JavaContext & { readonly signal: AbortSignal },
  client: NimbusClient,
  source: JavaSource = "host",
  nodesWithJdk: readonly string[] = [],
) {
  let info = await fetchJavaEngineInfo(client.calls);
  // All of them must have found it, or the first one would get all workers.
  const isReady = () => info.whyNoJava === null && !nodesWithJdk.some((node) => info.hostsWithoutJava.includes(node));
  if (isReady()) return info;
  if (source === "local") await requireJava(runtime, await readLocalJavaFacts(runtime, []));
  if (source === "local" || nodesWithJdk.length > 0) {
    onEvent({ type: "waitingForJava" });
    await waitFor(
      runtime,
      { what: "Java on a node", intervalMs: pollMs, timeoutMs: noticeTimeoutMs, signal },
      async () => {
        info = await fetchJavaEngineInfo(client.calls);
        return isReady();
      },
    );
  }
  if (info.whyNoJava === null) return info;
  throw noJavaOnNodesError(info.whyNoJava, source);
}
