/** Checks a rebalance that would switch the tasks to a different state, or lose a Java topology's state. */
import { listJavaMemoryStates } from "../../../platform/wire/thrift/index.ts";
import { fetchClusterConf, type NimbusCalls } from "../../client/index.ts";
import { canSave } from "../../drain/index.ts";
import { listStates, type StateSpec } from "../../stateful/identity/index.ts";
import { type Conf, type Consent, describeMemoryLoss, hidePassword, requireConsent } from "../../topology/index.ts";
import { topologyFromThrift } from "../../user-code/index.ts";
import { resolveComponents } from "./components.ts";
import { rebalanceMoveError } from "./errors.ts";

/** `overrides` has the keys that the rebalance sets. Throws SL-STATE-LOSS and SL-STATE-MISMATCH. */
export async function checkRebalance(
  calls: NimbusCalls,
  name: string,
  overrides: Conf,
  consent: Consent,
): Promise<void> {
  const summary = (await calls.getTopologySummaries()).find((each) => each.name === name);
  if (summary === undefined || summary.status === "KILLED") return;
  const { id, num_workers: workers } = summary;
  const topology = await calls.getUserTopology({ id });
  const conf = { ...(await fetchClusterConf(calls)), ...(JSON.parse(await calls.getTopologyConf({ id })) as Conf) };
  const lost = workers > 0 ? listJavaMemoryStates(topology, conf) : [];
  if (lost.length > 0) await requireConsent(consent, { consequences: [describeMemoryLoss(name, lost)] });
  if (!canSave(topology)) return;
  const list = (own: Conf) => listStates(name, resolveComponents(topologyFromThrift(topology), own));
  const places = list({ ...conf, ...overrides }).map(describePlace);
  const moved = list(conf).find((state, index) => describePlace(state) !== places[index]);
  if (moved !== undefined) throw rebalanceMoveError(name, moved);
}

function describePlace({ database, form, isInMemory }: StateSpec): string {
  return database === null ? String(isInMemory) : `${hidePassword(database)} ${form}`;
}
