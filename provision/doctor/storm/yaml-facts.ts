/** Collects the facts about one storm.yaml, which belongs to a node or was specified by the user. */

import { decodeText, writeJson } from "../../../src/platform/base/index.ts";
import { LSSupervisorId } from "../../../src/platform/wire/thrift/index.ts";
import type { Runtime } from "../../../src/runtime/index.ts";
import { LocalState, localStateKeys, NodePaths } from "../../../src/storm/cluster-state/index.ts";
import { checkForOwnEngine, parseStormYaml, StormConf, suggestKey } from "../../../src/storm/conf/index.ts";
import type { Problem } from "../../../src/storm/health/index.ts";
import type { ClusterSpec } from "../../index.ts";
import { stormKeyRules } from "../apache/storm-key-rules.ts";
import { reportThrown } from "../finding.ts";
import type { Machine } from "../machine.ts";

export interface YamlFacts {
  /** The node's name, or the file's path. */
  readonly name: string;
  readonly file: string;
  /** Why the file cannot be used. */
  readonly problem: Problem | null;
  /** Misspelt keys, and the keys that are probably meant. */
  readonly misspelt: readonly { readonly key: string; readonly guess: string }[];
  /** The values, as JSON, of the keys that must be equal on all nodes. */
  readonly shared: Readonly<Record<string, string>>;
  /** The host names in the file. `address` is null if the name does not resolve. */
  readonly hosts: readonly {
    readonly key: string;
    readonly host: string;
    readonly address: string | null;
    /** True means that the file does not have the key. */
    readonly isDefault?: boolean;
  }[];
  /** The supervisor id stored in the configured local folder, or null if no supervisor has used that folder. */
  readonly supervisorId: string | null;
  readonly callSecs: number;
  readonly messageSecs: number;
}

export interface LoadedYaml {
  readonly facts: YamlFacts;
  /** The parsed configuration, or null if the file is invalid. */
  readonly conf: StormConf | null;
}

const sharedKeys = [
  "storm.zookeeper.servers",
  "storm.zookeeper.port",
  "storm.zookeeper.root",
  "drpc.servers",
  "drpc.invocations.port",
];
const hostKeys = ["storm.local.hostname", "nimbus.seeds", "storm.zookeeper.servers", "drpc.servers"];

/** Reads a storm.yaml as the daemons of `engine` would. The default engine is storm-lab. */
export async function readYaml(
  runtime: Runtime,
  machine: Machine,
  { name, file, engine = "storm-lab" }: Pick<YamlFacts, "name" | "file"> & { readonly engine?: ClusterSpec["engine"] },
): Promise<LoadedYaml> {
  const nothing = { name, file, misspelt: [], shared: {}, hosts: [], supervisorId: null, callSecs: 0, messageSecs: 0 };
  try {
    const yaml = parseStormYaml(decodeText(await runtime.fs.readFile(file), file), file);
    const { values } = engine === "storm-lab" ? checkForOwnEngine(yaml) : yaml;
    return await gatherYamlFacts(runtime, machine, { name, file }, values);
  } catch (error) {
    return { facts: { ...nothing, problem: reportThrown("SL-DOCTOR-YAML-BROKEN", error, file) }, conf: null };
  }
}

/** Collects the facts for `values`, which must already have passed type validation. */
export async function gatherYamlFacts(
  runtime: Runtime,
  machine: Machine,
  { name, file }: Pick<YamlFacts, "name" | "file">,
  values: StormConf["values"],
): Promise<LoadedYaml> {
  const conf = new StormConf(values);
  const misspelt = Object.keys(values).flatMap((key) => {
    const guess = stormKeyRules.has(key) ? null : suggestKey(key);
    return guess === null ? [] : [{ key, guess }];
  });
  const facts = {
    name,
    file,
    problem: null,
    misspelt,
    shared: Object.fromEntries(sharedKeys.map((key) => [key, writeJson(conf.get(key))])),
    hosts: await resolveHosts(machine, conf, values),
    supervisorId: await readSupervisorId(runtime, conf),
    callSecs: conf.getNumber("drpc.request.timeout.secs"),
    messageSecs: conf.getNumber("topology.message.timeout.secs"),
  };
  return { facts, conf };
}

async function resolveHosts(
  machine: Machine,
  conf: StormConf,
  written: StormConf["values"],
): Promise<YamlFacts["hosts"]> {
  const named = hostKeys.flatMap((key) =>
    [conf.get(key) ?? []]
      .flat()
      .map((host) => ({ key, host: String(host).replace(/:\d+$/, ""), isDefault: !(key in written) })),
  );
  return Promise.all(named.map(async (one) => ({ ...one, address: await machine.resolveAddress(one.host) })));
}

/**
 * Reads the supervisor's id from `storm.local.dir`. Returns null for a relative path, because it depends on Storm's
 * home folder, which is unknown.
 */
async function readSupervisorId(runtime: Runtime, conf: StormConf): Promise<string | null> {
  const folder = String(conf.get("storm.local.dir") ?? "");
  if (!folder.startsWith("/")) return null;
  const state = new LocalState(runtime, new NodePaths(folder, "").supervisorState);
  return (await state.get(localStateKeys.supervisorId, LSSupervisorId))?.supervisor_id ?? null;
}
