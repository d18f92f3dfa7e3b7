/**
 * Decides where a Java topology's windowed bolts save their open windows, and finds the saved tuples that it would
 * skip. A znode's name says what its tuples depend on, so a bolt only ever finds those that fit it.
 */
import { createHash } from "node:crypto";
import { getComponentConf, listKafkaSpouts, type StormTopology } from "../../../../platform/wire/thrift/index.ts";
import { readSavedHeaders } from "../../../drain/index.ts";
import { mapSubmittedTasks } from "../../../nimbus/index.ts";
import { needsReleasedTuples, readWindowShape } from "../../../stateful/identity/index.ts";
import { describeResizedWindows } from "../../../submit/index.ts";
import { type Conf, isWindowed, javaWindowsPrefix, type TransactionalState } from "../../../topology/index.ts";
import { type JavaLoss, newGroupAdvice } from "./java-loss.ts";

/** `positions` are those of the bolt's spouts. `shape` is a digest of its inputs and its number of tasks. */
type WindowKey = readonly [bolt: string, positions: readonly string[], shape: string];

export interface WindowFacts {
  readonly name: string;
  readonly topology: StormTopology;
  /** The cluster's conf, overridden by the topology's. */
  readonly conf: Conf;
}

const windowPrefix = "topology.bolts.window.";

/** Returns the znode of each windowed bolt whose spouts all resume. Other spouts would emit the saved tuples again. */
export function mapWindowPaths({ name, topology, conf }: WindowFacts): Record<string, string> {
  const resuming = listKafkaSpouts(topology).filter(({ resumes }) => resumes);
  const paths = [...topology.bolts].flatMap(([id, bolt]) => {
    if (!isWindowed({ ...conf, ...getComponentConf(bolt) })) return [];
    const positions = listSpouts(topology, id).map((spout) => resuming.find((each) => each.id === spout)?.position);
    if (positions.length === 0 || !positions.every((each) => each !== undefined)) return [];
    const tasks = [...mapSubmittedTasks(conf, topology).values()].filter((each) => each === id).length;
    const shape = createHash("sha256").update(JSON.stringify([tasks, describeInputs(topology, id)]));
    const key: WindowKey = [id, positions.toSorted(), shape.digest("hex").slice(0, 12)];
    return [[id, `${javaWindowsPrefix}${name}/${encodeURIComponent(JSON.stringify(key))}`]];
  });
  return Object.fromEntries(paths);
}

/**
 * Returns the znodes to delete, because the topology moves their positions and does not restore them. Those of other
 * positions stay. Throws ZooKeeper's errors.
 */
export async function checkSavedWindows(
  state: TransactionalState,
  facts: WindowFacts,
): Promise<{ removals: string[]; losses: JavaLoss[] }> {
  const restored = Object.values(mapWindowPaths(facts));
  const spouts = listKafkaSpouts(facts.topology);
  const removals: string[] = [];
  const losses: JavaLoss[] = [];
  for (const folder of (await state.list("")).filter((each) => each.startsWith(javaWindowsPrefix)))
    for (const child of await state.list(folder)) {
      const path = `${folder}/${child}`;
      const [bolt, positions] = JSON.parse(decodeURIComponent(child)) as WindowKey;
      const readers = spouts.filter(({ position }) => positions.includes(position));
      const headers = readers.some(({ resumes }) => resumes) ? await readSavedHeaders(state, path) : [];
      if (restored.includes(path) && headers.some(({ window }) => isResized(facts, bolt, window)))
        losses.push({ what: describeResizedWindows(bolt), advice: newGroupAdvice });
      if (restored.includes(path) || readers.length === 0) continue;
      const tuples = headers.reduce((sum, header) => sum + header.tuples, 0);
      if (tuples > 0)
        losses.push(describeUnfitWindows(facts.name, folder.slice(javaWindowsPrefix.length), bolt, tuples));
      removals.push(path);
    }
  return { removals, losses };
}

function isResized({ topology, conf }: WindowFacts, id: string, saved: Conf | undefined): boolean {
  const bolt = topology.bolts.get(id);
  if (saved === undefined || bolt === undefined) return false;
  // Without the limits, which don't apply to every window and are checked elsewhere.
  const own = Object.entries({ ...conf, ...getComponentConf(bolt) }).filter(([key]) => key.startsWith(windowPrefix));
  return needsReleasedTuples(readWindowShape(saved), readWindowShape(Object.fromEntries(own)), false);
}

function listInputs({ bolts }: StormTopology, id: string) {
  return (bolts.get(id)?.common.inputs ?? []).filter(([{ streamId }]) => streamId !== "$checkpoint");
}

function listSpouts(topology: StormTopology, bolt: string): string[] {
  const ids = new Set([bolt]);
  // The loop also visits the ids that it adds.
  for (const id of ids) for (const [{ componentId }] of listInputs(topology, id)) ids.add(componentId);
  return [...ids].filter((id) => topology.spouts.has(id));
}

function describeInputs(topology: StormTopology, bolt: string): string[] {
  const inputs = listInputs(topology, bolt).map(([{ componentId, streamId }, grouping]) => {
    const source = topology.bolts.get(componentId) ?? topology.spouts.get(componentId);
    const fields = source?.common.streams.get(streamId)?.output_fields;
    return JSON.stringify([componentId, streamId, fields, grouping.fields ?? null]);
  });
  return inputs.toSorted();
}

function describeUnfitWindows(name: string, owner: string, bolt: string, tuples: number): JavaLoss {
  const keep =
    owner === name
      ? {
          en: "keep the bolt's name, its number of tasks, its inputs and their fields",
          zh: "请保持该 bolt 的名称、task 数、输入及其字段不变",
        }
      : { en: `name the topology "${owner}"`, zh: `请把 topology 命名为“${owner}”` };
  return {
    what: {
      en: `${tuples} tuples in the open windows of bolt "${bolt}" would be lost`,
      zh: `bolt“${bolt}”未关闭的窗口中的 ${tuples} 个 tuple 会丢失`,
    },
    advice: { en: `to keep them, ${keep.en}; ${newGroupAdvice.en}`, zh: `如需保留，${keep.zh}；${newGroupAdvice.zh}` },
  };
}
