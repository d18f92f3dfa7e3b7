/** Makes a Kafka broker private to its account, with OwnerAuthorizer.java. See docs/design/security.md. */
import { getErrorMessage } from "../../platform/base/index.ts";
import { dirname } from "../../platform/base/paths.ts";
import { getLabHome, type Runtime, replaceFile } from "../../runtime/index.ts";
import { compileSupportJar, findSupportSources } from "../../software/javac/index.ts";

/** The broker's arguments that turn the authorizer on. */
export const authorizerArgs = [
  ...["--override", "authorizer.class.name=stormlab.kafka.OwnerAuthorizer"],
  ...["--override", "principal.builder.class=stormlab.kafka.ClientPrincipalBuilder"],
];

/**
 * Returns the jar to add to the broker's class path. `java` is the executable, and `home` contains Kafka's `lib`.
 * Returns null if the system cannot tell who owns a connection. It also returns null, with a warning in the log, if the
 * jar is neither part of this release nor can be compiled.
 */
export async function findAuthorizerJar(runtime: Runtime, java: string, home: string): Promise<string | null> {
  const { fs, log, net, random } = runtime;
  if (net.findListenerAccount === undefined) return null;
  const { paths, releasedJar, bundledPath } = await findSupportSources(fs, "kafka-authorizer");
  const cachedJar = `${getLabHome()}/${bundledPath}`;
  for (const jar of [releasedJar, cachedJar]) if ((await fs.stat(jar)) !== null) return jar;
  try {
    const classPath = (await fs.list(`${home}/lib`)).map((name) => `${home}/lib/${name}`);
    const bytes = await compileSupportJar(runtime, java, paths, classPath);
    await fs.makeDirectory(dirname(cachedJar));
    await replaceFile(fs, cachedJar, bytes, `.${random.uint32()}`);
    return cachedJar;
  } catch (error) {
    log.warn(`Kafka will accept connections from every user of this machine: ${getErrorMessage(error)}`);
    return null;
  }
}
