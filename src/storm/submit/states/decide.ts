/**
 * Decides how a topology that is submitted without `--from` starts: with all of its progress, or with none
 * (docs/design/state.md). This code is pure.
 */
import type { Text } from "../../../platform/i18n/index.ts";
import { getStreamName, homeVariable } from "../../stateful/identity/index.ts";
import { hidePassword, type LossQuestion, listKafkaSources, parseTopologyName } from "../../topology/index.ts";
import { findMisfits, listDroppedStates, type Misfit, type Program } from "./misfits.ts";
import type { StateRecords, StoredProgress } from "./records.ts";

export interface StartDecision {
  /** `previous` goes back to the previous generation, and `first` begins one without anything to leave behind. */
  readonly start: "current" | "previous" | "over" | "first";
  /** Why the topology starts over, or what the user has agreed to continue without. */
  readonly misfits: readonly Misfit[];
  /** What to ask first, or null. */
  readonly question: LossQuestion | null;
}

export interface StartOptions {
  readonly isFresh: boolean;
  readonly acceptsLoss: boolean;
}

const continues: StartDecision = { start: "current", misfits: [], question: null };
const startsOver: StartDecision = { ...continues, start: "over" };

export function decideStart(
  program: Program,
  { current, previous }: StoredProgress,
  { isFresh, acceptsLoss }: StartOptions,
): StartDecision {
  const { hasDatabaseStream, states, outsideStores } = program;
  if (!hasDatabaseStream && isFresh) return startsOver;
  if (!hasDatabaseStream && needsOwnGeneration(program, current)) return { ...continues, start: "first" };
  const misfits = findMisfits(program, current);
  const deleted = listDeletedStates(program, current);
  if (isFresh) {
    // Other programs may read a Trident state in a database, so `--fresh` alone doesn't clear it.
    if (misfits.length === 0 && !(acceptsLoss && deleted.length > 0)) return continues;
    return { ...startsOver, question: { consequences: deleted } };
  }
  const [misfit] = misfits;
  if (misfit === undefined) return continues;
  const isMismatch = misfits.some(({ kind }) => kind === "mismatch");
  if (acceptsLoss && !isMismatch) return { ...continues, misfits };
  if (
    previous !== null &&
    canGoBack(program) &&
    previous.components.length > 0 &&
    findMisfits(program, previous).length === 0
  )
    return { ...continues, start: "previous" };
  const hasWritten = current.components.length > 0 || current.started.size > 0;
  const consequences = [...deleted, ...(hasWritten ? outsideStores.map(describeRewrite) : [])];
  const clearsDatabase = hasDatabaseStream && states.some(({ stored }) => stored !== null);
  const hint = adviseStart(clearsDatabase ? "--fresh --accept-state-loss" : "--fresh", isMismatch);
  return { start: "over", misfits, question: { consequences, why: misfit.why, hint, isMismatch } };
}

/** True if the topology's progress is all in ZooKeeper, where the previous generation is kept. */
export function canGoBack({ components, states, outsideStores }: Program): boolean {
  // A Kafka spout follows its consumer group, unless it feeds a state.
  const followsGroup = states.length === 0 && listKafkaSources(components).length > 0;
  return !followsGroup && outsideStores.length === 0 && states.every(({ state }) => state.database === null);
}

/** In generation 0, a Trident stream is stored under its own name, which any other topology may use too. */
function needsOwnGeneration({ name, components }: Program, records: StateRecords): boolean {
  const owners = [...records.states.values()].map(({ identity }) => parseTopologyName(identity.topologyId));
  const isUnused = records.components.length + records.started.size + owners.length === 0;
  return isUnused ? components.some((each) => getStreamName(each) !== undefined) : owners.some((each) => each !== name);
}

/** Leaves out what a local run has written, and a state in storm-lab's own SQLite file whose positions are gone. */
function listDeletedStates(program: Program, records: StateRecords): Text[] {
  const databases = program.states.flatMap(({ state }) =>
    state.kind === "bolt" ? [hidePassword(state.database)] : [],
  );
  const filled = program.states.flatMap(({ state, stored }) => {
    const recorded = records.states.get(state.identityPath)?.identity ?? null;
    const found = stored === undefined ? recorded : stored;
    const isLeftOver = recorded === null && state.database?.includes(homeVariable) === true;
    return found === null || found.isLocal || isLeftOver
      ? []
      : [{ name: state.name, database: hidePassword(state.database) }];
  });
  const dropped = listDroppedStates(program, records).map(({ identity }) => identity);
  return [...filled, ...dropped.filter(({ database }) => databases.includes(database))]
    .filter(({ database }) => database !== null)
    .map(({ name, database }) => ({
      en: `starting over would delete state "${name}" from ${database}`,
      zh: `从头开始会删除 ${database} 中的状态“${name}”`,
    }));
}

function describeRewrite(store: string): Text {
  return { en: `starting over would write to ${store} again`, zh: `从头开始会再次写入 ${store}` };
}

function adviseStart(options: string, isMismatch: boolean): Text {
  const over = { en: `to start over, add ${options}`, zh: `如需从头开始，请加上 ${options}` };
  const other = isMismatch
    ? { en: "to restore a savepoint, add --from FILE", zh: "如需恢复 savepoint，请加上 --from FILE" }
    : {
        en: "to continue with incomplete results, add only --accept-state-loss",
        zh: "如可接受不完整的结果并继续，只需加上 --accept-state-loss",
      };
  return { en: `${over.en}; ${other.en}`, zh: `${over.zh}；${other.zh}` };
}
