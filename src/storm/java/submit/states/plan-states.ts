/** Compares a Java topology with what earlier topologies have stored, before anything is changed. */

import { rewriteJson, suggestCommand, wouldLoseStateError } from "../../../../platform/base/index.ts";
import {
  listKafkaPositions,
  listKafkaSpouts,
  listStatefulBolts,
  type StormTopology,
} from "../../../../platform/wire/thrift/index.ts";
import { stretchTimeout, withTimeout } from "../../../../runtime/index.ts";
import { fetchClusterConf } from "../../../client/index.ts";
import { javaWindowsKey, type SavepointContext } from "../../../drain/index.ts";
import type { Replacement } from "../../../submit/index.ts";
import { type Conf, type Consent, requireConsent, type TransactionalState } from "../../../topology/index.ts";
import { type BoltRecord, describeBolts, pinBolts } from "./bolt-states.ts";
import { toQuestion } from "./java-loss.ts";
import { checkMemoryBolts } from "./memory-bolts.ts";
import { checkSavedWindows, mapWindowPaths } from "./saved-windows.ts";
import { checkStreams, findDroppedStreams, getOwnerPath, listStreams, readStream } from "./trident-streams.ts";

export interface StateOptions {
  /**
   * True for a trial run, as in `dev` or a lab. Trident streams that feed a state in memory then restart from the
   * beginning, and a bolt whose state doesn't fit begins empty. Default: false.
   */
  readonly startsOver?: boolean;
  /** Decides whether a state may begin empty although its sources resume. Default: such a submit is refused. */
  readonly consent?: Consent;
}

export interface StatePlan {
  /** The conf to submit. */
  readonly jsonConf: string;
  /** The znodes to delete once the old workers have exited. */
  readonly removals: readonly string[];
  /** The znodes to write once nimbus has accepted the topology. */
  readonly records: ReadonlyMap<string, string>;
}

const recordsFolder = "__java-states";
const positionsFolder = "__java-positions";
const readTimeoutMs = 20_000;

export function mayStoreState(topology: StormTopology): boolean {
  return [listStatefulBolts, listStreams, listKafkaSpouts].some((list) => list(topology).length > 0);
}

/** Throws SL-STATE-LOSS and SL-STATE-MISMATCH. */
export async function planStates(
  { runtime: { timers }, client: { calls }, transactional }: SavepointContext,
  { name, topology, jsonConf }: Replacement,
  { startsOver = false, consent = { isGiven: false } }: StateOptions,
): Promise<StatePlan> {
  const own = JSON.parse(jsonConf) as Conf;
  const cluster = await fetchClusterConf(calls);
  const conf = { ...cluster, ...own };
  const submitted = describeBolts(topology, conf);
  const names = listStreams(topology);
  if (submitted === null && names.length === 0 && listKafkaSpouts(topology).length === 0)
    return { jsonConf, removals: [], records: new Map() };
  const positionsPath = `${positionsFolder}/${name}`;
  const reads = Promise.all([
    readRecords(transactional),
    Promise.all(names.map((each) => readStream(transactional, each))),
    transactional.get(positionsPath),
    checkSavedWindows(transactional, { name, topology, conf }),
    findDroppedStreams(transactional, name, names),
  ]);
  const stored = await withTimeout(timers, stretchTimeout(timers, readTimeoutMs), reads, () => null);
  if (stored === null) throw noZooKeeperError(name);
  const [records, streams, recordedPositions, windows, dropped] = stored;
  const summaries = await calls.getTopologySummaries();
  const running = summaries.filter(({ status }) => status !== "KILLED").map((each) => each.name);
  const old = summaries.find((each) => each.name === name);
  const oldTopology = old && (await calls.getUserTopology({ id: old.id }));
  // A topology that was submitted in another way has no record.
  if (old && oldTopology && !records.has(name)) {
    const oldConf = JSON.parse(await calls.getTopologyConf({ id: old.id })) as Conf;
    const unrecorded = describeBolts(oldTopology, { ...cluster, ...oldConf });
    if (unrecorded !== null) records.set(name, unrecorded);
  }
  const trident = checkStreams({ name, topology, streams, dropped, running, startsOver });
  const used = [
    ...(JSON.parse(recordedPositions ?? "[]") as string[]),
    ...(oldTopology === undefined ? [] : listKafkaPositions(oldTopology)),
  ];
  const { positions, losses: emptied } = checkMemoryBolts({ topology, conf, used });
  const pinned = pinBolts({ name, submitted, records });
  const ofBolts = startsOver ? [] : [...windows.losses, ...emptied, ...(pinned?.losses ?? [])];
  await requireConsent(consent, toQuestion([...trident.losses, ...ofBolts]));
  const removals = [...trident.removals, ...windows.removals];
  const written = new Map(names.map((each) => [getOwnerPath(each), name]));
  if (positions.length > 0) written.set(positionsPath, JSON.stringify(positions));
  if (pinned !== null) written.set(`${recordsFolder}/${name}`, JSON.stringify(pinned.record));
  const paths = mapWindowPaths({ name, topology, conf });
  const added = { ...pinned?.conf, ...(Object.keys(paths).length > 0 && { [javaWindowsKey]: paths }) };
  return { jsonConf: rewriteJson({ ...own, ...added }, jsonConf), removals, records: written };
}

async function readRecords(state: TransactionalState): Promise<Map<string, BoltRecord>> {
  const records = new Map<string, BoltRecord>();
  for (const name of await state.list(recordsFolder)) {
    const text = await state.get(`${recordsFolder}/${name}`);
    if (text) records.set(name, JSON.parse(text) as BoltRecord);
  }
  return records;
}

function noZooKeeperError(name: string) {
  return wouldLoseStateError({
    what: {
      en: `topology "${name}" was not submitted, because its stored state could not be checked`,
      zh: `未提交 topology“${name}”，因为无法检查其已存储的状态`,
    },
    why: { en: "ZooKeeper did not respond", zh: "ZooKeeper 无响应" },
    hint: suggestCommand("storm-lab status"),
  });
}
