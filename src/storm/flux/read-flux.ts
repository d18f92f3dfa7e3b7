/** Reads a YAML topology with its variables and the files that it includes. */
import { decodeText, pushAll } from "../../platform/base/index.ts";
import { dirname, join, relative, resolve } from "../../platform/base/paths.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { rebaseClassName } from "./class-names.ts";
import type { BeanDef, IncludeDef, StreamDef, TopologyDef } from "./definition.ts";
import { readVariableSources } from "./flux-args.ts";
import { fluxFileError } from "./flux-errors.ts";
import { type ReadDefinition, readDefinition } from "./read-definition.ts";
import { SourceLocations } from "./source-locations.ts";
import type { VariableSources } from "./variables.ts";

export interface FluxFile {
  /** An absolute path. */
  readonly path: string;
  /** The arguments after the file on the command line. */
  readonly args: readonly string[];
  /** An absolute path. */
  readonly workingDirectory: string;
  /**
   * True if `formatResolvedYaml` generated the file. It then has no variables, and its line numbers are not the user's.
   */
  readonly isResolved: boolean;
  /** Called with the path of each included file and of the properties file, before it is read. */
  readonly onRead?: (path: string) => void;
}

export interface FluxTopology extends ReadDefinition {
  /** The path of the topology's own file. */
  readonly path: string;
  readonly locations: SourceLocations;
}

/**
 * Throws SL-FLUX-FILE, SL-FLUX-VARIABLE, SL-TOPOLOGY-ARGUMENT and SL-CONF-VALUE. Errors in the file include a line
 * number.
 */
export async function readFlux(runtime: Runtime, file: FluxFile): Promise<FluxTopology> {
  const { path, args, workingDirectory, isResolved, onRead = () => {} } = file;
  const variables = isResolved ? null : await readVariableSources(runtime, args, workingDirectory, onRead);
  const locations = new SourceLocations();
  const files = { runtime, root: dirname(path), workingDirectory, variables, locations };
  const main = await readOne(files, path);
  let { definition } = main;
  const warnings = [...main.warnings];
  for (const include of definition.includes ?? []) {
    const found = await findIncluded(files, path, include);
    if (found === null) throw includeNotFoundError(locations.get(include, "file"), include);
    onRead(found);
    const included = await readOne(files, found);
    pushAll(warnings, included.warnings);
    pushAll(warnings, listMergeWarnings(definition, included.definition, locations));
    definition = merge(definition, included.definition, include.override ?? false);
    locations.recordAs(definition, main.definition);
  }
  return { path, definition, warnings, locations };
}

interface Files {
  readonly runtime: Runtime;
  /** The directory of the topology's own file. */
  readonly root: string;
  readonly workingDirectory: string;
  readonly variables: VariableSources | null;
  readonly locations: SourceLocations;
}

async function readOne(files: Files, path: string): Promise<ReadDefinition> {
  const { runtime, root, workingDirectory, variables, locations } = files;
  const isBelow = path.startsWith(`${workingDirectory}/`);
  return readDefinition(
    {
      file: isBelow ? relative(workingDirectory, path) : path,
      text: decodeText(await runtime.fs.readFile(path), path),
      variables,
      classNameHere: (className) => rebaseClassName(root, className, dirname(path)),
    },
    locations,
  );
}

/**
 * Finds an included file next to the topology's file, or in the working directory, where Flux looks.
 * A resource of the class path is looked for in the topology's directory and then in each one above it.
 */
async function findIncluded(
  files: Files,
  path: string,
  { file, resource = false }: IncludeDef,
): Promise<string | null> {
  const { runtime, root, workingDirectory } = files;
  const candidates = resource
    ? listAncestors(root).map((folder) => join(folder, file))
    : [resolve(root, file), resolve(workingDirectory, file)];
  for (const candidate of candidates)
    if (candidate !== path && (await runtime.fs.stat(candidate))?.kind === "file") return candidate;
  return null;
}

function listAncestors(folder: string): string[] {
  const above = dirname(folder);
  return above === folder ? [folder] : [folder, ...listAncestors(above)];
}

function includeNotFoundError(location: string, { file, resource = false }: IncludeDef): Error {
  const what = { en: `included file ${file} does not exist`, zh: `要包含的文件 ${file} 不存在` };
  const why = resource
    ? {
        en: "resources are looked up in the topology file's folder and its parent folders",
        zh: "resource 会在 topology 文件所在的文件夹及其上层文件夹里查找",
      }
    : {
        en: "files are looked up in the topology file's folder, then in the working folder",
        zh: "查找顺序为 topology 文件所在的文件夹、当前工作文件夹",
      };
  return fluxFileError([{ location, what, why }]);
}

/**
 * With `override`, the included file wins where both set the same thing. Its streams always win. Its hooks and topology
 * source are ignored. Source: Storm's FluxParser.processIncludes and TopologyDef, 2.8.
 */
function merge(into: TopologyDef, included: TopologyDef, override: boolean): TopologyDef {
  const name = override ? (included.name ?? into.name) : (into.name ?? included.name);
  const [first, last] = override ? [into, included] : [included, into];
  return {
    ...into,
    ...(name === undefined ? {} : { name }),
    config: { ...first.config, ...last.config },
    components: mergeById(into.components, included.components, override),
    spouts: mergeById(into.spouts, included.spouts, override),
    bolts: mergeById(into.bolts, included.bolts, override),
    streams: [
      ...(into.streams ?? []).filter((stream) => findSameStream(included, stream) === undefined),
      ...(included.streams ?? []),
    ],
  };
}

/** Returns a warning for each part of the two files that `merge` drops whatever `override` says. */
function listMergeWarnings(into: TopologyDef, included: TopologyDef, locations: SourceLocations): Text[] {
  const ignored = (["includes", "workerHooks", "topologySource"] as const).filter((key) => included[key] !== undefined);
  const describeReplaced = (stream: StreamDef): Text[] => {
    const winner = findSameStream(included, stream);
    if (winner === undefined) return [];
    const { from, to, grouping } = stream;
    const here = locations.get(stream);
    const there = locations.get(winner);
    return [
      {
        en: `${here} the ${grouping.type} grouping from ${from} to ${to} is replaced by the ${winner.grouping.type} grouping of ${there}; \
as in Flux, override does not apply to streams`,
        zh: `${here} 从 ${from} 到 ${to} 的 ${grouping.type} grouping 被 ${there} 的 ${winner.grouping.type} grouping 取代；\
和 Flux 一样，override 对 stream 不起作用`,
      },
    ];
  };
  return [
    ...ignored.map((key) => ({
      en: `${locations.get(included, key)} key ${key} is ignored in an included file, as in Flux`,
      zh: `${locations.get(included, key)} 与 Flux 一样，被包含文件中的 ${key} 会被忽略`,
    })),
    ...(into.streams ?? []).flatMap(describeReplaced),
  ];
}

function findSameStream({ streams = [] }: TopologyDef, stream: StreamDef): StreamDef | undefined {
  const getKey = ({ from, to, grouping }: StreamDef) => JSON.stringify([from, to, grouping.streamId ?? "default"]);
  return streams.findLast((each) => getKey(each) === getKey(stream));
}

function mergeById<T extends BeanDef>(into: readonly T[] = [], included: readonly T[] = [], override: boolean): T[] {
  const all = new Map(into.map((each) => [each.id, each]));
  for (const each of included) if (override || !all.has(each.id)) all.set(each.id, each);
  return [...all.values()];
}
