/** Makes the options with which Java starts ServicesAgent.java. */
import { writeAgentJar } from "../support/agent-jar.ts";
import type { Toolchain } from "../support/support-classes.ts";

/** Returns the agent's JVM options, and writes its jar if needed. `clusterHosts` are treated like the local machine. */
export async function listAgentOptions(toolchain: Toolchain, clusterHosts: readonly string[] = []): Promise<string[]> {
  return [await writeAgentJar(toolchain, "services-agent"), `-Dstorm-lab.cluster.hosts=${clusterHosts.join(",")}`];
}
