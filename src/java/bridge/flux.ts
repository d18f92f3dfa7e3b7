/**
 * Gets today's Flux for a program that starts with Flux. Old ones call a SnakeYAML that Storm's own hides,
 * and a project's folder has none. Its files and options are the same.
 */
import { getPinnedLibraries } from "../../tools/index.ts";
import type { JavaContext, LinkEvent } from "../context.ts";

export const fluxMainClass = "org.apache.storm.flux.Flux";

/** Returns no jar for any other program. Throws SL-APACHE-MAVEN. */
export async function findFluxJars(context: JavaContext<LinkEvent>, mainClass: string): Promise<string[]> {
  if (mainClass !== fluxMainClass) return [];
  return getPinnedLibraries(context.runtime, context.labHome, ["flux"], (coordinates) =>
    context.onEvent({ type: "librariesDownloadStarted", coordinates }),
  );
}
