/**
 * Opens a topology in YAML. `src/storm/flux` reads it, and the user's modules that it names are imported like
 * those of any topology.
 */
import type { Runtime } from "../../../runtime/index.ts";
import type { TopologyFunction } from "../../topology/index.ts";
import type { ImportRecord } from "../archive/import-record.ts";
import { importModule, type ModuleExports } from "./module-file.ts";
import { reportSource } from "./source-observer.ts";
import { type SubmissionArguments, useArguments } from "./submission-arguments.ts";

export function isYaml(path: string): boolean {
  return /\.ya?ml$/i.test(path);
}

/**
 * Throws the errors of `readFlux`, of the modules and of building the topology. The file is submitted with its
 * variables and includes resolved, because they exist only on this machine.
 */
export async function openYaml(
  runtime: Runtime,
  given: SubmissionArguments,
  imports: ImportRecord,
): Promise<TopologyFunction> {
  const { buildTopology, resolveModules, readFlux, formatResolvedYaml } = await import("../../flux/index.ts");
  // Node resolves links to the modules, so the file's own path must be resolved, too.
  const path = (await runtime.fs.realPath(given.path)) ?? given.path;
  const flux = await readFlux(runtime, { ...given, path, isResolved: given.isResolved ?? false, onRead: reportSource });
  imports.entry = path;
  imports.files.add(path);
  imports.contents.set(path, new TextEncoder().encode(formatResolvedYaml(flux)));
  const modules = new Map<string, ModuleExports>();
  const leave = useArguments(given);
  try {
    for (const [name, module] of await resolveModules(runtime, flux)) {
      imports.beginAt(module);
      modules.set(name, await importModule(runtime, module, imports.files));
    }
  } finally {
    leave();
  }
  return () => buildTopology(flux, modules);
}
