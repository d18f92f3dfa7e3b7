/** Replaces the multilang modules of an old Flux, such as storm.py. This code is pure. */
import { type AdaptedJar, signature } from "./adapt-jars.ts";
import type { JarFile } from "./jar-file.ts";

/** Each multilang module of Flux, by the extension of the scripts that import it. */
const modules = { ".py": "resources/storm.py", ".js": "resources/storm.js", ".rb": "resources/storm.rb" };
const fluxShellBolt = "org/apache/storm/flux/wrappers/bolts/FluxShellBolt.class";
/** The storm.py of Flux 1.1 has this call, whose result Python 3 cannot write as JSON. */
const python2Call = "= map(lambda";

/**
 * Gives the program's jar the multilang modules of the current `flux`, where they take precedence over those of an old
 * Flux among its libraries, and reach a cluster's workers. A module that the jar has already is kept, unless it is the
 * storm.py for Python 2 in a jar that also contains Flux.
 */
export function addFluxModules(program: AdaptedJar, libraries: readonly JarFile[], flux: JarFile): AdaptedJar {
  const { jar } = program;
  const scripts = [jar, ...libraries].flatMap(({ names }) =>
    [...names].filter((name) => name.startsWith("resources/")),
  );
  const changes = new Map(program.changes);
  for (const [extension, path] of Object.entries(modules)) {
    const isOfOldFlux = jar.has(fluxShellBolt) && jar.read(path)?.includes(python2Call) === true;
    const isMissing = !jar.has(path) && scripts.some((name) => name.endsWith(extension));
    if (isOfOldFlux || isMissing) changes.set(path, flux.read(path));
  }
  for (const name of changes.size > 0 ? jar.names : []) if (signature.test(name)) changes.set(name, null);
  return { ...program, changes };
}
