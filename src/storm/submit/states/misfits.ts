/**
 * Compares a topology with the progress that is stored under its name (docs/design/state.md). It builds on the verdicts
 * of `stateful/identity/compare.ts`. This code is pure.
 */
import type { Text } from "../../../platform/i18n/index.ts";
import {
  compareIdentities,
  explainMismatch,
  getStreamName,
  listSources,
  listSpoutsWithoutPosition,
  type StateIdentity,
  type StateSpec,
} from "../../stateful/identity/index.ts";
import {
  type ComponentSpec,
  hidePassword,
  isWindowed,
  listKafkaSources,
  listUpstreamIds,
} from "../../topology/index.ts";
import type { RecordedState, StateRecords } from "./records.ts";

export interface Program {
  readonly name: string;
  readonly components: readonly ComponentSpec[];
  readonly states: readonly InspectedState[];
  /** What the topology writes to outside the cluster's own state, apart from the databases of `states`. */
  readonly outsideStores: readonly string[];
  /** True if a Trident stream writes to a database, so that a new generation does not reset it. */
  readonly hasDatabaseStream: boolean;
}

export interface InspectedState {
  readonly state: StateSpec;
  readonly tasks: number;
  /** The identity in the state's database: null if there is none, undefined if that is unknown. */
  readonly stored: StateIdentity | null | undefined;
}

/** A reason why the topology can't continue with all of its progress. */
export interface Misfit {
  /**
   * `mismatch` rules out continuing. The rest of the progress is still usable if the program has `changed` in another
   * way, or a part was `lost` with the last workers.
   */
  readonly kind: "mismatch" | "changed" | "lost";
  readonly why: Text;
}

export function findMisfits(program: Program, records: StateRecords): Misfit[] {
  if (records.hasUnfinishedRestore)
    return [toMisfit("mismatch", "its last savepoint was not loaded completely", "上次的 savepoint 未加载完整")];
  return [
    ...program.states.flatMap((state) => compareState(state, records)),
    ...listDroppedStates(program, records).map(({ identity: { name } }) =>
      toMisfit("changed", `it no longer has state "${name}"`, `它不再包含状态“${name}”`),
    ),
    ...compareWindows(program, records),
    ...findRenamedSources(program, records),
    ...findForgetful(program, records),
  ];
}

/** Returns the stored states that the topology no longer has, and that its sources would leave behind. */
export function listDroppedStates({ name, components, states }: Program, records: StateRecords): RecordedState[] {
  const positions = listSources(name, components).map(({ path, group }) => path ?? group);
  const isLeftBehind = ({ database, positions: paths, groups = [] }: StateIdentity) =>
    database === null || [...paths, ...groups].some((each) => positions.includes(each));
  return [...records.states]
    .filter(([path]) => !states.some(({ state }) => state.identityPath === path))
    .map(([, recorded]) => recorded)
    .filter(({ identity }) => isLeftBehind(identity));
}

/** A database that could not be inspected is assumed to be unchanged. The tasks check it again. */
function compareState({ state, tasks, stored }: InspectedState, records: StateRecords): Misfit[] {
  const { name } = state;
  const { identity: recorded = null, isLost = false } = records.states.get(state.identityPath) ?? {};
  const expected = recorded?.database === hidePassword(state.database) ? recorded : null;
  const generation = state.kind === "bolt" ? records.generation : 0;
  const verdict = compareIdentities({
    state,
    tasks,
    generation,
    recorded,
    stored: stored === undefined ? expected : stored,
  });
  if (verdict.outcome === "mismatch") {
    const { en, zh } = explainMismatch(state, tasks, verdict);
    return [toMisfit("mismatch", `state "${name}" can't be continued: ${en}`, `状态“${name}”无法沿用：${zh}`)];
  }
  if (isLost)
    return [
      toMisfit(
        "lost",
        `state "${name}" was lost with the memory of its worker`,
        `状态“${name}”已随 worker 的内存一起丢失`,
      ),
    ];
  const started = state.sources.filter((source) => records.started.has(source.name));
  const lacksInput =
    verdict.outcome === "empty"
      ? recorded !== null || started.length > 0
      : started.some((each) => isNewTo(recorded, each));
  if (lacksInput)
    return [toMisfit("changed", `state "${name}" lacks the earlier input`, `状态“${name}”缺少之前的输入`)];
  if (state.isPerTask === true && tasks < (recorded?.tasks ?? 0))
    return [toMisfit("changed", `the windows in "${name}" have fewer tasks`, `“${name}”中窗口的 task 数减少了`)];
  return [];
}

/** An identity without `groups` may have had any. */
function isNewTo(identity: StateIdentity | null, { path, group }: StateSpec["sources"][number]): boolean {
  return (path == null ? identity?.groups : identity?.positions)?.includes(path ?? group ?? "") === false;
}

function compareWindows({ name: topologyName, components }: Program, records: StateRecords): Misfit[] {
  const started = listSources(topologyName, components).filter(({ name }) => records.started.has(name));
  const added = components
    .filter(({ id, conf }) => isWindowed(conf) && !records.windowedBolts.has(id))
    .filter((bolt) => started.some(({ component }) => listUpstreamIds(bolt, components).has(component.id)));
  return [
    ...added.map(({ id }) =>
      toMisfit("changed", `the windows of "${id}" lack the earlier input`, `“${id}”的窗口缺少之前的输入`),
    ),
    ...[...records.unfitWindows.keys()].map((id) =>
      toMisfit(
        "changed",
        `the open windows of "${id}" have lost their bolt or its input`,
        `“${id}”未关闭的窗口已没有对应的 bolt 或输入`,
      ),
    ),
    ...records.resizedWindows.map((id) =>
      toMisfit(
        "changed",
        `the windows of "${id}" have another length, slide or set of tasks`,
        `“${id}”的窗口长度、滑动间隔或 task 已改变`,
      ),
    ),
  ];
}

/** A spout that replaces all earlier ones may well read their input again. */
function findRenamedSources({ name, components }: Program, records: StateRecords): Misfit[] {
  const spouts = listSources(name, components).filter(({ component }) => getStreamName(component) === undefined);
  const [first] = spouts;
  const isNew = records.components.length > 0 && spouts.every((spout) => !records.components.includes(spout.name));
  if (first === undefined || !isNew) return [];
  return [toMisfit("mismatch", `spout "${first.name}" is new`, `spout“${first.name}”是新增的`)];
}

/**
 * Finds progress that ended with the last workers. A spout that has run dry without a stored position will emit its
 * input again. Results in a bolt's fields are worth reading files again only if nothing else depends on the position.
 */
function findForgetful({ components, states, outsideStores }: Program, records: StateRecords): Misfit[] {
  const own = states.map(({ state }) => state).filter(({ database }) => database === null);
  const continuing = own.filter(({ identityPath }) => records.states.has(identityPath));
  const spout = listSpoutsWithoutPosition(continuing, components).find((id) => records.forgetful.has(id));
  if (spout !== undefined)
    return [toMisfit("lost", `spout "${spout}" keeps no position`, `spout“${spout}”不保存读取位置`)];
  const others = [...states, ...outsideStores, ...listKafkaSources(components)];
  if (others.length > 0 || components.some(({ conf }) => isWindowed(conf)) || records.started.size === 0) return [];
  const bolt = [...records.forgetful].find((id) => components.find((each) => each.id === id)?.kind !== "spout");
  if (bolt === undefined) return [];
  return [
    toMisfit("lost", `bolt "${bolt}" kept its results in its own fields`, `bolt“${bolt}”的结果保存在它自己的字段中`),
  ];
}

function toMisfit(kind: Misfit["kind"], en: string, zh: string): Misfit {
  return { kind, why: { en, zh } };
}
