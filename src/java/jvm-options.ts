/** The one list of options for the JVMs that run a user's program. The user's own options come later, and win. */
import { dirname } from "../platform/base/paths.ts";
import type { FileSystem } from "../runtime/index.ts";
import { listUtf8Options } from "../tools/index.ts";

/** `local` also serves `dev`. A `client` runs the `main` of `submit` or `run`. A `worker` belongs to a cluster. */
export type JvmRole = "local" | "client" | "check" | "worker";

/** A short run ends before Java's optimizing compiler pays off. */
const quickCompiler = "-XX:TieredStopAtLevel=1";
const noLogJmx = "-Dlog4j2.disableJmx=true";
/** For a JVM that lives for seconds, such as javac. A killed JVM would leave its file of counters behind. */
export const shortLivedOptions = [quickCompiler, "-XX:+UseSerialGC", "-XX:-UsePerfData"];

/** Only speed and memory may differ between the roles. */
const tuning: Readonly<Record<JvmRole, readonly string[]>> = {
  local: [quickCompiler, noLogJmx],
  client: [quickCompiler],
  check: [...shortLivedOptions, noLogJmx],
  worker: [],
};

/** With this option, the exception of a connection names the address. */
const addressesInExceptions = "-Djdk.includeInExceptions=hostInfo";

/** Spring Boot would configure Storm's Log4j anew, or fail since Logback is not the logger that runs. */
const noSpringLogging = "-Dorg.springframework.boot.logging.LoggingSystem=none";

/**
 * Java 8 let libraries look into its own classes. Old versions of Spring need that, and so does Kryo for a persistent
 * window. Java 17 allows it only for packages that are opened at its start.
 */
const openPackages = [
  ...["java.lang", "java.lang.invoke", "java.lang.reflect", "java.io", "java.math", "java.net", "java.nio"],
  ...["java.text", "java.time", "java.util", "java.util.concurrent", "java.util.concurrent.atomic", "sun.nio.ch"],
];

/** `java`: the path of that program. `isTerminal`: the JVM's standard output is the user's terminal. */
export async function listJvmOptions(
  fs: FileSystem,
  java: string,
  role: JvmRole,
  isTerminal = false,
): Promise<string[]> {
  // Java 8 has no modules, and would refuse --add-opens.
  const hasModules = (await fs.stat(`${dirname(dirname(java))}/lib/modules`)) !== null;
  return [
    ...tuning[role],
    ...(hasModules ? openPackages.map((name) => `--add-opens=java.base/${name}=ALL-UNNAMED`) : []),
    ...listUtf8Options(isTerminal),
    addressesInExceptions,
    noSpringLogging,
  ];
}
