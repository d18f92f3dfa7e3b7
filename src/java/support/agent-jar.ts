/** Writes the jars of the agents that workers and local runs start with. */
import { dirname } from "../../platform/base/paths.ts";
import { replaceFile } from "../../runtime/index.ts";
import { findSupportSources } from "../../software/javac/index.ts";
import { loadSupportClasses, type Toolchain } from "./support-classes.ts";

const premainClasses = {
  "services-agent": "stormlab.services.ServicesAgent",
  "progress-agent": "stormlab.progress.ProgressAgent",
} as const;

/** Returns the JVM option that starts the agent. The jar is never removed, because a worker may restart at any time. */
export async function writeAgentJar(toolchain: Toolchain, agent: keyof typeof premainClasses): Promise<string> {
  const { fs, random } = toolchain.runtime;
  const file = `${toolchain.labHome}/java/${(await findSupportSources(fs, agent)).id}.jar`;
  if ((await fs.stat(file)) === null) {
    const { zip } = await import("../../platform/base/zip.ts");
    const classes = await loadSupportClasses(toolchain, agent);
    const manifest = `Manifest-Version: 1.0\nPremain-Class: ${premainClasses[agent]}\nCan-Retransform-Classes: true\n`;
    const jar = zip(new Map([["META-INF/MANIFEST.MF", Buffer.from(manifest)], ...classes]));
    await fs.makeDirectory(dirname(file));
    await replaceFile(fs, file, jar, `.${random.uint32()}`);
  }
  return `-javaagent:${file}`;
}
