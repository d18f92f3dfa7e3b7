/**
 * Downloads the current Flux for programs whose main class is Flux. Old versions need a SnakeYAML that Storm's version
 * shadows, and source projects include no Flux. The file format and options have not changed.
 */
import { getPinnedLibraries } from "../../software/index.ts";
import type { JavaContext, LinkEvent } from "../context.ts";

export const fluxMainClass = "org.apache.storm.flux.Flux";

/** Returns Flux's jars, or an empty list if the main class is not Flux. Throws SL-APACHE-MAVEN. */
export async function findFluxJars(context: JavaContext<LinkEvent>, mainClass: string): Promise<string[]> {
  if (mainClass !== fluxMainClass) return [];
  return getPinnedLibraries(context.runtime, context.labHome, ["flux"], (coordinates) =>
    context.onEvent({ type: "librariesDownloadStarted", coordinates }),
  );
}
