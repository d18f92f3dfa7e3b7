/** Reads the cluster state stored on a host. It uses only `sh`, so it works with any installed version of storm-lab. */
import { buildFormatFile, requireDataFormat } from "../../src/runtime/index.ts";
import type { Engine } from "../cluster/cluster-spec.ts";
import { getNodePartPath } from "../cluster/files.ts";
import { getClientYamlPath } from "../cluster/layout.ts";
import { parseInstalledNode } from "../cluster/node-part.ts";
import { getLogFolder } from "../cluster/storm-yaml.ts";
import type { Host } from "../site/host.ts";

export interface HostState {
  /** The number of the host's node, from 1. */
  readonly nodeNumber: number;
  /** The cluster.yaml of the last `up` that has reached the host. */
  readonly clusterFile: string;
  /** The storm.yaml for clients. It holds the cluster's password. */
  readonly clientYaml: string;
  /** The engine whose data the node holds. */
  readonly engine: Engine;
}

/**
 * Prints the files $2 … and the format, each followed by a NUL, and then the folders of Apache Storm that exist.
 * `$1` is the cluster's folder.
 */
const script = `folder=$1; shift
for file; do cat "$file" || exit 1; printf '\\0'; done
cat "${buildFormatFile("$folder").path}" 2>/dev/null; printf '\\0'
ls -d "$folder"/${getLogFolder("node*")} 2>/dev/null || :`;

/**
 * Returns null if the host has no complete node in `folder`, the cluster's folder on that host.
 * Rejects with SL-DATA-FORMAT, and with the host's error if the connection is lost.
 */
export async function readHostState(host: Host, folder: string): Promise<HostState | null> {
  const files = [getNodePartPath(folder), `${folder}/cluster.yaml`, getClientYamlPath(folder)];
  const { code, stdout } = await host.run(["sh", "-c", script, "sh", folder, ...files]);
  if (code !== 0) return null;
  const [part = "", clusterFile = "", clientYaml = "", format = "", apacheFolders = ""] = stdout.split("\0");
  if (format.trim() !== "") requireDataFormat("clusterFolder", format, `${host.name}:${folder}`);
  // `up` rewrites a corrupt node.json.
  const node = parseInstalledNode(part)?.node;
  const engine = apacheFolders === "" ? "storm-lab" : "apache-storm";
  return node === undefined ? null : { nodeNumber: Number(node.slice("node".length)), clusterFile, clientYaml, engine };
}
