/** Resolves the modules whose classes a Flux definition refers to. */
import { dirname, resolve } from "../../platform/base/paths.ts";
import type { Runtime } from "../../runtime/index.ts";
import { parseModuleClass } from "./class-names.ts";
import type { ObjectDef } from "./definition.ts";
import { fluxClassError } from "./flux-errors.ts";
import type { FluxTopology } from "./read-flux.ts";

/** Maps each module path in the definition to an absolute path. Throws SL-FLUX-CLASS if a module does not exist. */
export async function resolveModules(runtime: Runtime, flux: FluxTopology): Promise<ReadonlyMap<string, string>> {
  const { definition, locations } = flux;
  const modules = new Map<string, string>();
  const { components = [], spouts = [], bolts = [], workerHooks = [], streams = [], topologySource } = definition;
  const objects: ObjectDef[] = [...components, ...spouts, ...bolts, ...workerHooks];
  if (topologySource !== undefined) objects.push(topologySource);
  for (const { grouping } of streams) if (grouping.customClass !== undefined) objects.push(grouping.customClass);
  for (const object of objects) {
    const file = parseModuleClass(object.className)?.file;
    if (file === undefined || modules.has(file)) continue;
    const path = resolve(dirname(flux.path), file);
    if ((await runtime.fs.stat(path))?.kind !== "file") throw noModuleError(locations.get(object, "className"), path);
    modules.set(file, path);
  }
  return modules;
}

function noModuleError(location: string, path: string): Error {
  const what = { en: `file ${path} does not exist`, zh: `文件 ${path} 不存在` };
  const why = {
    en: "class paths are relative to the folder that contains the YAML file",
    zh: "类的路径相对于 YAML 文件所在的文件夹",
  };
  return fluxClassError({ location, what, why }, { en: "correct the path", zh: "请更正路径" });
}
