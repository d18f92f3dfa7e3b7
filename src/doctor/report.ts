/** Makes the files of a report. They hold what somebody needs who helps from elsewhere, with secrets and home folders masked. */
import { type ClusterLayout, clusterFileOf, logSources, type Place, siteOf } from "../../provision/index.ts";
import { secretsIn } from "../base/index.ts";
import { tailOf } from "./file-tail.ts";
import { masked } from "./mask.ts";

const logBytesMax = 64 * 1024;
/** Logs of very old workers are left out. */
const logsMax = 100;

/** A text and its path in the archive. */
export interface NamedText {
  readonly name: string;
  readonly text: string;
}

interface ClusterTexts {
  readonly configs: readonly NamedText[];
  readonly logs: readonly NamedText[];
}

export interface Reported {
  /** The doctor's findings, and the versions of the programs. */
  readonly told: unknown;
  /** Further configurations. */
  readonly files: readonly string[];
  /** Files of other machines, which have already masked them. */
  readonly masked: readonly NamedText[];
  readonly homes: readonly string[];
}

export async function reportFiles(
  place: Place,
  layouts: readonly ClusterLayout[],
  { told, files, masked: others, homes }: Reported,
): Promise<Map<string, Uint8Array>> {
  const texts = await Promise.all(layouts.map((layout) => clusterTexts(place, layout)));
  const configs = [...(await read(place, files, (path) => `files${path}`)), ...texts.flatMap((one) => one.configs)];
  const logs = [
    { name: "findings.json", text: `${JSON.stringify(told, null, 2)}\n` },
    ...texts.flatMap((one) => one.logs),
  ];
  const all = [...others, ...maskedTexts({ configs, logs }, homes)];
  return new Map(all.map(({ name, text }) => [name, Buffer.from(text)]));
}

/** Reads the cluster's files on this machine. */
export async function clusterTexts(place: Place, layout: ClusterLayout): Promise<ClusterTexts> {
  const { spec, folder, clientYaml } = layout;
  const nameOf = (path: string) => `${spec.name}${path.slice(folder.length)}`;
  if (siteOf(place, layout).localLayout === null) {
    const own = [clusterFileOf(place, spec.name), clientYaml];
    const names = new Map(
      own.map((path, index) => [path, `${spec.name}/${["cluster.yaml", "conf/storm.yaml"][index]}`]),
    );
    return { configs: await read(place, own, (path) => names.get(path) ?? path), logs: [] };
  }
  const sources = (await logSources(place, layout, undefined)).slice(0, logsMax);
  const paths = sources.map(({ path }) => path);
  return { configs: await read(place, configsOf(layout), nameOf), logs: await read(place, paths, nameOf) };
}

/** Masks secrets. Those of the configurations are masked wherever they appear. */
export function maskedTexts({ configs, logs }: ClusterTexts, homes: readonly string[]): NamedText[] {
  const secrets = new Set(configs.flatMap(({ text }) => secretsIn(text)));
  return [...configs, ...logs].map(({ name, text }) => ({
    name: masked(name, homes),
    text: masked(text, homes, secrets),
  }));
}

async function read(
  { runtime }: Place,
  paths: readonly string[],
  nameOf: (path: string) => string,
): Promise<NamedText[]> {
  const texts = await Promise.all(paths.map((path) => tailOf(runtime, path, logBytesMax)));
  return texts.flatMap((text, index) => (text === null ? [] : [{ name: nameOf(paths[index] ?? ""), text }]));
}

function configsOf({ folder, clientYaml, nodes, ensemble }: ClusterLayout): string[] {
  return [
    `${folder}/cluster.yaml`,
    clientYaml,
    ...nodes.map(({ stormYaml }) => stormYaml),
    ...ensemble.seats.flatMap(({ configFile, dataDir }) => [configFile, `${dataDir}/myid`]),
  ];
}
