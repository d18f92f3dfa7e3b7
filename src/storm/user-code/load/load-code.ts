/** Loads a submitted topology on a worker: the unpacked user code creates its components. */

import { type ErrorData, fromErrorData, isStormLabError, must, toErrorData } from "../../../platform/base/index.ts";
import { dirname, join, resolve } from "../../../platform/base/paths.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import type { StormTopology as ThriftTopology } from "../../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import { ShellBolt, ShellSpout } from "../../multilang/index.ts";
import type { StormTopology, TopologyDescription } from "../../topology/index.ts";
import { codeFolder, type Manifest, manifestFile, readManifest, resourcesFolder } from "../archive/manifest.ts";
import { codeDiffersError, invalidArchiveError } from "../errors/code-errors.ts";
import { createUserPathMapper } from "../errors/user-paths.ts";
import { topologyFromThrift } from "../thrift/from-thrift.ts";
import { findDifference } from "./code-difference.ts";
import { redirectImports } from "./import-redirects.ts";
import { createTopology } from "./load-topology.ts";
import { useStrippedSources } from "./stripped-sources.ts";

export interface LoadedCode {
  readonly topology: StormTopology;
  /** The folder of the module. */
  readonly codeDirectory: string;
  /** The paths of the user's modules. Default: none. */
  readonly files?: readonly string[];
  /** Replaces file names in a text, such as a stack, by those on the user's machine. */
  mapUserPaths(text: string): string;
}

/**
 * `directory`: the folder that `unpackCode` has filled. `topology`: nimbus's version, whose conf and parallelism take
 * precedence. Throws SL-CODE-ARCHIVE, SL-DATA-FORMAT, SL-CODE-DIFFERS, SL-TOPOLOGY-FOREIGN, and errors of loading the
 * module.
 */
export async function loadCode(runtime: Runtime, directory: string, topology: ThriftTopology): Promise<LoadedCode> {
  const given = topologyFromThrift(topology);
  // The path must be absolute, because user code will see another working folder.
  const resources = resolve(directory, resourcesFolder);
  const manifest = await findManifest(runtime, resources);
  if (manifest === null)
    return { topology: createShellTopology(given), codeDirectory: resources, mapUserPaths: (text) => text };
  return loadUnpacked(runtime, resources, manifest, (made, path) => {
    const difference = findDifference(given, made.description);
    if (difference !== null) throw codeDiffersError(path, difference);
    return withSubmittedDescription(given, made);
  });
}

/** `resources` is an absolute path. `ready` receives the topology that the module built. Throws like `loadCode`. */
export async function loadUnpacked(
  runtime: Runtime,
  resources: string,
  manifest: Manifest,
  ready: (made: StormTopology, path: string) => StormTopology,
): Promise<LoadedCode> {
  const path = join(resources, manifest.entry);
  const mapPaths = createUserPathMapper(path, join(resources, codeFolder), manifest.root);
  if (manifest.imports.length > 0) redirectImports(resources, manifest.imports);
  if (manifest.stripped !== undefined) useStrippedSources(manifest.stripped);
  try {
    const { args, workingDirectory, resolved: isResolved = false } = manifest;
    const given = { path, args, workingDirectory, isResolved };
    const { topology: made, files } = await createTopology(runtime, given, manifest.name);
    return { topology: ready(made, path), codeDirectory: dirname(path), files, mapUserPaths: mapPaths };
  } catch (thrown) {
    throw isStormLabError(thrown) ? fromErrorData(mapErrorTexts(toErrorData(thrown), mapPaths)) : thrown;
  }
}

/** Returns null if the archive was created by another tool. */
export async function findManifest(runtime: Runtime, resources: string): Promise<Manifest | null> {
  const file = join(resources, manifestFile);
  if ((await runtime.fs.stat(file)) === null) return null;
  return readManifest(new TextDecoder().decode(await runtime.fs.readFile(file)));
}

/** Builds a topology of only multilang components, without a module. Throws SL-CODE-ARCHIVE for any other component. */
function createShellTopology(description: TopologyDescription): StormTopology {
  const commands = new Map(description.components.map(({ id, kind, shell }) => [id, { kind, shell }]));
  for (const [id, { shell }] of commands)
    if (shell === undefined)
      throw invalidArchiveError({
        en: `it does not contain ${manifestFile}, which describes how to build component "${id}"`,
        zh: `缺少 ${manifestFile}，该文件描述如何构建组件“${id}”`,
      });
  return {
    description,
    makeComponent: (id) => {
      const { kind, shell = [] } = must(commands.get(id), `component ${id}`);
      return kind === "spout" ? new ShellSpout(...shell) : new ShellBolt(...shell);
    },
    makeGrouping: (id) => {
      throw invalidArchiveError({
        en: `it does not contain ${manifestFile}, which describes how to build a grouping of component "${id}"`,
        zh: `缺少 ${manifestFile}，该文件描述如何构建组件“${id}”的 grouping`,
      });
    },
  };
}

/**
 * Returns the topology with the submitted description. Component kinds and custom groupings come from the loaded code,
 * because Thrift does not record them.
 */
function withSubmittedDescription(given: TopologyDescription, made: StormTopology): StormTopology {
  const specs = new Map(made.description.components.map((spec) => [spec.id, spec]));
  const components = given.components.map((spec) => ({ ...spec, kind: specs.get(spec.id)?.kind ?? spec.kind }));
  return {
    description: { ...given, components },
    makeComponent: (id) => made.makeComponent(id),
    makeGrouping: (id, inputIndex) => {
      const input = components.find((spec) => spec.id === id)?.inputs[inputIndex];
      const index = specs
        .get(id)
        ?.inputs.findIndex((each) => each.componentId === input?.componentId && each.streamId === input.streamId);
      return made.makeGrouping(id, must(index, `the grouping of ${id} at ${inputIndex}`));
    },
  };
}

function mapErrorTexts(data: ErrorData, mapPaths: (text: string) => string): ErrorData {
  const { what, why, hint, trace } = data;
  const mapText = ({ en, zh }: Text): Text => ({ en: mapPaths(en), zh: mapPaths(zh) });
  return { ...data, what: mapText(what), why: mapText(why), hint: mapText(hint), trace: (trace ?? []).map(mapPaths) };
}
