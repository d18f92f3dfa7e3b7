/**
 * The files that Java needs on its class path for the Netty extension in `extension/`.
 * docs/design/security.md says why there is one.
 */
import { loadSupportClasses, type Toolchain } from "../../../java/toolchain.ts";

/** Netty finds its extensions with Java's ServiceLoader, which reads this file. */
const serviceFile = "META-INF/services/org.apache.storm.shade.io.netty.bootstrap.ChannelInitializerExtension";

/** Returns the content of each file by its relative path. */
export async function loadExtensionFiles(toolchain: Toolchain): Promise<Map<string, Buffer>> {
  const classes = await loadSupportClasses(toolchain, "extension");
  return classes.set(
    serviceFile,
    Buffer.from("stormlab.listening.ListenerExtension\nstormlab.listening.StallExtension\n"),
  );
}
