/** Checks that a node of the cluster can run Java topologies. */

import { type JavaContext, type JavaSource, noJavaOnNodesError } from "../../../java/index.ts";
import { waitFor } from "../../../runtime/index.ts";
import { readLocalJavaFacts, requireJava } from "../../../software/index.ts";
import { fetchJavaEngineInfo, type NimbusClient } from "../../client/index.ts";

/** Long enough for a supervisor to detect Java, which it checks every 30 s, and to send its next heartbeat. */
const noticeTimeoutMs = 45_000;
const pollMs = 500;

/**
 * Returns the cluster's engine information, after waiting for supervisors to detect a newly installed JDK.
 * `nodesWithJdk` are the addresses of the remote machines that have a JDK. Throws SL-APACHE-JAVA.
 */
export async function requireJavaOnNodes(
  { runtime, signal, onEvent }: JavaContext & { readonly signal: AbortSignal },
  client: NimbusClient,
  source: JavaSource = "host",
  nodesWithJdk: readonly string[] = [],
) {
  let info = await fetchJavaEngineInfo(client.calls);
  // Wait for every node to detect its JDK. Otherwise the first node would get all the workers.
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
