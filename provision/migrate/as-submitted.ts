/**
 * Reconstructs a submitted topology from what nimbus stores, by removing the keys that nimbus and the cluster added.
 * Changes made by a rebalance are kept. This code is pure.
 */
import { isDeepStrictEqual } from "node:util";
import type { ComponentCommon, StormBase, StormTopology } from "../../src/platform/wire/thrift/index.ts";
import { isTopologyKey } from "../../src/storm/conf/index.ts";
import { unregisterJsonClasses } from "../../src/storm/submit/apache.ts";
import type { Conf } from "../../src/storm/topology/index.ts";
import { bundledProgram } from "../../src/storm/user-code/index.ts";

/** Nimbus writes these keys for each topology. Source: Nimbus.normalizeConf of Storm 2.8. */
const nimbusWrites = new Set([
  "storm.id",
  "topology.name",
  "topology.workers",
  "topology.acker.executors",
  "topology.eventlogger.executors",
  "topology.submitter.principal",
  "topology.submitter.user",
]);
const ackers = "__acker";
const kryoKey = "topology.kryo.register";
const blobsKey = "topology.blobstore.map";

type RuntimeSettings = Pick<StormBase, "num_workers" | "component_executors" | "owner">;

/** Reconstructs the submitted conf from the conf that nimbus stores (`kept`) and nimbus's own conf (`cluster`). */
export function restoreSubmittedConf(
  kept: Conf,
  cluster: Conf,
  { num_workers, component_executors, owner }: RuntimeSettings,
): Conf {
  const own = Object.entries(kept).filter(([key, value]) => {
    return isTopologyKey(key) && !nimbusWrites.has(key) && !isDeepStrictEqual(value ?? null, cluster[key] ?? null);
  });
  const conf: Record<string, unknown> = { ...Object.fromEntries(own), "topology.workers": num_workers };
  const ackerCount = component_executors?.get(ackers);
  if (ackerCount !== undefined && ackerCount !== num_workers) conf["topology.acker.executors"] = ackerCount;
  const users = conf["topology.users"];
  // Without authentication, Storm stores null as the owner's name.
  if (Array.isArray(users)) conf["topology.users"] = users.filter((user) => user !== null && user !== owner);
  // Only Storm's keys are removed when they are empty. A user's own key may be empty on purpose.
  for (const [key, value] of Object.entries(conf))
    if (key.startsWith("topology.") && isEmptyValue(value)) delete conf[key];
  // Nimbus stores serializers as a map by class, but Apache Storm accepts only a list. Null selects Kryo's default.
  const classes = conf[kryoKey];
  if (classes !== undefined && !Array.isArray(classes))
    conf[kryoKey] = Object.entries(classes as object).map(([name, own]) => (own === null ? name : { [name]: own }));
  return omitProgramKeys(unregisterJsonClasses(conf));
}

function isEmptyValue(value: unknown): boolean {
  return value === null || (typeof value === "object" && Object.keys(value).length === 0);
}

/** Removes the storm-lab program that was sent to Apache Storm. The next submit sends it again if it is needed. */
function omitProgramKeys(conf: Conf): Conf {
  const { [blobsKey]: blobs, ...rest } = conf;
  const others = Object.entries((blobs ?? {}) as Readonly<Record<string, { readonly localname?: unknown }>>).filter(
    ([, { localname }]) => localname !== bundledProgram.program,
  );
  return others.length === 0 ? rest : { ...rest, [blobsKey]: Object.fromEntries(others) };
}

/** Sets the current number of executors. The number of tasks is in each component's conf. */
export function applyCurrentParallelism(
  topology: StormTopology,
  { component_executors: executors }: RuntimeSettings,
): StormTopology {
  const updateCommon = (id: string, { common }: { readonly common: ComponentCommon }): ComponentCommon => {
    const count = executors?.get(id);
    return count === undefined ? common : { ...common, parallelism_hint: count };
  };
  return {
    ...topology,
    spouts: new Map([...topology.spouts].map(([id, spout]) => [id, { ...spout, common: updateCommon(id, spout) }])),
    bolts: new Map([...topology.bolts].map(([id, bolt]) => [id, { ...bolt, common: updateCommon(id, bolt) }])),
  };
}
