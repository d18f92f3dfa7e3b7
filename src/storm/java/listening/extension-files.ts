/** The files that Java needs on its class path for the Netty extension in `extension/`. Decision 087 says why there is one. */
import { ClassFile } from "../link/class-file.ts";
import { extensionClassesBase64 } from "./extension-classes.ts";

/** Netty finds its extensions with Java's ServiceLoader, which reads this file. */
const serviceFile = "META-INF/services/org.apache.storm.shade.io.netty.bootstrap.ChannelInitializerExtension";

/** Returns the content of each file by its relative path. */
export function listExtensionFiles(): Map<string, Buffer> {
  const classes = extensionClassesBase64.map((text) => new ClassFile(Buffer.from(text, "base64")));
  return new Map([
    ...classes.map(({ name, bytes }) => [`${name}.class`, bytes] as const),
    [serviceFile, Buffer.from("stormlab.listening.ListenerExtension\n")],
  ]);
}
