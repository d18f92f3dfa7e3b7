/** Loads one component of a topology, for a process of its own. */

import {
  componentUnknownError,
  exitCodes,
  findNearest,
  quoteTypedArg,
  type StormLabError,
  suggestCommand,
} from "../../../platform/base/index.ts";
import { join, resolve } from "../../../platform/base/paths.ts";
import type { Runtime } from "../../../runtime/index.ts";
import type { AnyComponent, ComponentSpec } from "../../topology/index.ts";
import { resourcesFolder } from "../archive/manifest.ts";
import { findManifest, type LoadedCode, loadUnpacked } from "./load-code.ts";
import { loadTopology } from "./load-topology.ts";

export interface LoadedComponent extends Pick<LoadedCode, "topology" | "codeDirectory" | "mapUserPaths"> {
  readonly component: AnyComponent;
  /** The topology's `resources` folder, which is the working directory of subprocess components. */
  readonly resourcesDirectory: string;
}

/**
 * `file` is a topology's module, or the module in an archive that Storm's worker has unpacked into the working folder;
 * then `args` are those of the submission. Throws SL-COMPONENT-UNKNOWN, the errors of `loadTopology` and `loadCode`,
 * and those of the component.
 */
export async function loadComponent(
  runtime: Runtime,
  file: string,
  id: string,
  args: readonly string[],
): Promise<LoadedComponent> {
  const resources = resolve(".");
  const manifest = await findManifest(runtime, resources);
  await restoreExecutables(runtime, resources, manifest?.executables ?? []);
  const { topology, codeDirectory, mapUserPaths } =
    manifest === null
      ? { ...(await loadTopology(runtime, file, args)), mapUserPaths: (text: string) => text }
      : await loadUnpacked(runtime, resources, manifest, (made) => made);
  const { components } = topology.description;
  if (!components.some((each) => each.id === id)) throw unknownComponentError(file, id, components);
  const resourcesDirectory = manifest === null ? join(codeDirectory, resourcesFolder) : resources;
  return { component: topology.makeComponent(id), topology, codeDirectory, resourcesDirectory, mapUserPaths };
}

/** Restores execute permissions, which Apache Storm drops when it unpacks an archive. */
async function restoreExecutables(
  { fs, processes }: Runtime,
  resources: string,
  names: readonly string[],
): Promise<void> {
  const paths: string[] = [];
  for (const path of names.map((name) => join(resources, name))) {
    const mode = (await fs.stat(path))?.mode;
    if (mode !== undefined && (mode & 0o100) === 0) paths.push(path);
  }
  if (paths.length > 0) await (await processes.spawn({ program: "chmod", args: ["+x", ...paths] })).exited;
}

function unknownComponentError(file: string, id: string, components: readonly ComponentSpec[]): StormLabError {
  const ids = components.map((each) => each.id);
  const near = findNearest(id, ids, Math.max(2, Math.floor(id.length / 3))) ?? ids[0] ?? "";
  return componentUnknownError({
    what: {
      en: `the topology in ${file} has no component "${id}"`,
      zh: `${file} 的 topology 中不存在组件“${id}”`,
    },
    why: { en: `available components: ${ids.join(", ")}`, zh: `现有组件：${ids.join("、")}` },
    hint: suggestCommand(`storm-lab component ${quoteTypedArg(`${file}#${near}`)}`),
    exitCode: exitCodes.usage,
  });
}
