/** Fetches Apache Storm's jars for the interop tests and the benchmarks. */
import { allDependencies } from "../../src/software/index.ts";
import { fetchBareMavenJars, fetchMavenJars } from "./maven-jars.ts";

export const apacheStormVersion = "2.8.3";

/** The last version before Storm 2.7; many clusters still run that line. */
export const olderApacheStormVersion = "2.6.4";

/** Returns the folder with everything that Storm's daemons and clients need. */
export function fetchStormJars(version: string = apacheStormVersion): Promise<string> {
  return fetchMavenJars(`apache-storm-${version}`, [{ group: "org.apache.storm", artifact: "storm-server", version }]);
}

/** Returns the classes of Storm's commands, such as `list` and `kill`. They also need the daemons' jars. */
export function fetchStormCommandJars(): Promise<string> {
  const alone = { without: allDependencies };
  const core = { group: "org.apache.storm", artifact: "storm-core", version: apacheStormVersion, ...alone };
  const options = { group: "commons-cli", artifact: "commons-cli", version: "1.9.0" };
  const guava = { group: "com.google.guava", artifact: "guava", version: "33.3.1-jre", ...alone };
  return fetchMavenJars(`apache-storm-commands-${apacheStormVersion}`, [core, options, guava]);
}

/** Returns Flux, which reads topologies in YAML. It also needs the daemons' jars. */
export function fetchFluxJars(): Promise<string> {
  const group = "org.apache.storm";
  const version = apacheStormVersion;
  return fetchBareMavenJars(`apache-storm-flux-${version}`, [
    { group, artifact: "flux-core", version },
    { group, artifact: "flux-wrappers", version },
  ]);
}
