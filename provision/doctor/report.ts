/** Collects the files of a diagnostic report for remote support, with secrets and home folders masked. */

import { findSecrets } from "../../src/platform/base/index.ts";
import {
  type ClusterLayout,
  createSite,
  getClusterFilePath,
  hideServicePasswords,
  logSources,
  type ProvisionContext,
} from "../index.ts";
import { readTail } from "./file-tail.ts";
import { maskText } from "./mask.ts";

const logBytesMax = 64 * 1024;
/** The maximum number of log files, which excludes very old workers. */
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

export interface ReportContents {
  /** The doctor's findings, and the versions of the programs. */
  readonly summary: unknown;
  /** Additional configuration files. */
  readonly files: readonly string[];
  /** Files from other machines, already masked. */
  readonly masked: readonly NamedText[];
  readonly homes: readonly string[];
}

export async function reportFiles(
  context: ProvisionContext,
  layouts: readonly ClusterLayout[],
  { summary, files, masked: others, homes }: ReportContents,
): Promise<Map<string, Uint8Array>> {
  const texts = await Promise.all(layouts.map((layout) => readClusterTexts(context, layout)));
  const configs = [
    ...(await read(context, files, (path) => `files${path.replace(/^([A-Z]):/, "/$1")}`)),
    ...texts.flatMap((one) => one.configs),
  ];
  const logs = [
    { name: "findings.json", text: `${JSON.stringify(summary, null, 2)}\n` },
    ...texts.flatMap((one) => one.logs),
  ];
  const all = [...others, ...maskTexts({ configs, logs }, homes)];
  return new Map(all.map(({ name, text }) => [name, Buffer.from(text)]));
}

/** Reads the cluster's files on this machine. */
export async function readClusterTexts(context: ProvisionContext, layout: ClusterLayout): Promise<ClusterTexts> {
  const { spec, folder, clientYaml } = layout;
  const toEntryName = (path: string) => `${spec.name}${path.slice(folder.length)}`;
  if (createSite(context, layout).localLayout === null) {
    const own = [getClusterFilePath(context, spec.name), clientYaml];
    const names = new Map(
      own.map((path, index) => [path, `${spec.name}/${["cluster.yaml", "conf/storm.yaml"][index]}`]),
    );
    return { configs: await read(context, own, (path) => names.get(path) ?? path), logs: [] };
  }
  const sources = (await logSources(context, layout, undefined)).slice(0, logsMax);
  const paths = sources.map(({ path }) => path);
  return {
    configs: await read(context, listConfigFiles(layout), toEntryName),
    logs: await read(context, paths, toEntryName),
  };
}

/** Masks secrets. A secret found in a configuration file is masked in every file. */
export function maskTexts({ configs, logs }: ClusterTexts, homes: readonly string[]): NamedText[] {
  const secrets = new Set(configs.flatMap(({ text }) => findSecrets(text)));
  return [...configs, ...logs].map(({ name, text }) => ({
    name: maskText(name, homes),
    text: maskText(name.endsWith("/cluster.yaml") ? hideServicePasswords(text) : text, homes, secrets),
  }));
}

async function read(
  { runtime }: ProvisionContext,
  paths: readonly string[],
  getName: (path: string) => string,
): Promise<NamedText[]> {
  const texts = await Promise.all(paths.map((path) => readTail(runtime, path, logBytesMax)));
  return texts.flatMap((text, index) => (text === null ? [] : [{ name: getName(paths[index] ?? ""), text }]));
}

function listConfigFiles({ folder, clientYaml, nodes, ensemble }: ClusterLayout): string[] {
  return [
    `${folder}/cluster.yaml`,
    clientYaml,
    ...nodes.map(({ stormYaml }) => stormYaml),
    ...ensemble.servers.flatMap(({ configFile, dataDir }) => [configFile, `${dataDir}/myid`]),
  ];
}
