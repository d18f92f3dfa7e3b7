/** Makes the options with which Java starts ServicesAgent.java. */
import { dirname } from "../../../platform/base/paths.ts";
import { replaceFile } from "../../../runtime/index.ts";
import { loadSupportClasses, type Toolchain } from "../support/support-classes.ts";
import { findSupportSources } from "../support/support-sources.ts";

const manifest =
  "Manifest-Version: 1.0\nPremain-Class: stormlab.services.ServicesAgent\nCan-Retransform-Classes: true\n";

/**
 * Writes the agent's jar if it is missing. That stays, since a worker may start again at any time.
 * `clusterHosts` count as this machine does.
 */
export async function listAgentOptions(toolchain: Toolchain, clusterHosts: readonly string[] = []): Promise<string[]> {
  const { fs, random } = toolchain.runtime;
  const file = `${toolchain.labHome}/java/${(await findSupportSources(fs, "services-agent")).id}.jar`;
  if ((await fs.stat(file)) === null) {
    const { zipFiles } = await import("../../user-code/index.ts");
    const classes = await loadSupportClasses(toolchain, "services-agent");
    const jar = await zipFiles(new Map([["META-INF/MANIFEST.MF", Buffer.from(manifest)], ...classes]));
    await fs.makeDirectory(dirname(file));
    await replaceFile(fs, file, jar, `.${random.uint32()}`);
  }
  return [`-javaagent:${file}`, `-Dstorm-lab.cluster.hosts=${clusterHosts.join(",")}`];
}
