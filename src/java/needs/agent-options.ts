/** Makes the options with which Java starts ServicesAgent.java. */
import { writeAgentJar } from "../support/agent-jar.ts";
import type { Toolchain } from "../support/support-classes.ts";

/** Writes the agent's jar if it is missing. `clusterHosts` count as this machine does. */
export async function listAgentOptions(toolchain: Toolchain, clusterHosts: readonly string[] = []): Promise<string[]> {
  return [await writeAgentJar(toolchain, "services-agent"), `-Dstorm-lab.cluster.hosts=${clusterHosts.join(",")}`];
}
