/**
 * Decides what a submit without `--from` does with the states of its topology (docs/design/state.md). It builds on the
 * verdicts of `stateful/identity/compare.ts`, so read that file first. This code is pure.
 *
 * A word count has read 100 lines, and is submitted again:
 *
 * | the counts                                      | decision                                          |
 * |-------------------------------------------------|---------------------------------------------------|
 * | are in the same database as before              | `continuing`: it resumes with line 101            |
 * | are in the memory of the topology it replaces   | `inMemory`: a savepoint carries them over         |
 * | were in the memory of a killed topology         | `losses`: they would lack 100 lines               |
 * | are in a database, but their bolt was removed   | `losses`: they would never fit the position again |
 * | are in a database that does not fit             | SL-STATE-MISMATCH                                 |
 * | the same in Trident, with `--fresh`             | `reset`: they are emptied, and line 1 comes next  |
 *
 * Invariants:
 *
 * - Nothing has been changed yet, so after a refusal the old topology keeps running.
 * - Each of `losses` needs `--accept-state-loss`. That lets a state begin empty or be dropped. It never lets a state
 *   continue after a mismatch.
 * - If ZooKeeper does not respond, each state of the running topology counts as a loss.
 */
import type { Text } from "../../../platform/i18n/index.ts";
import {
  compareIdentities,
  type StateIdentity,
  type StateSpec,
  type StateVerdict,
  stateMismatchError,
} from "../../stateful/identity/index.ts";
import { hidePassword } from "../../topology/index.ts";
import type { RunningStates } from "./components.ts";
import { perTaskWindows, releasedTuples, type StateLoss } from "./errors.ts";
import type { RecordedState, StateRecords } from "./records.ts";

export interface InspectedState {
  readonly state: StateSpec;
  readonly tasks: number;
  /** The identity in the state's database: null if there is none, undefined if unknown. */
  readonly stored: StateIdentity | null | undefined;
}

export interface SubmitFacts {
  readonly name: string;
  readonly states: readonly InspectedState[];
  /** The znodes that store the positions of the topology's sources. */
  readonly positions: readonly string[];
  /** Null if ZooKeeper did not respond. */
  readonly records: StateRecords | null;
  /** The topology that the submit replaces. */
  readonly running: RunningStates | null;
  /** True if a Trident stream writes to a database, so a new generation does not reset it. */
  readonly hasDatabaseStream: boolean;
}

export interface StateDecision {
  /** `reset`: the tasks empty their Trident states, and the streams restart from the beginning. */
  readonly action: "submit" | "reset";
  /** The state losses that the user must accept. `why` explains them. */
  readonly losses: readonly StateLoss[];
  readonly why: Text;
  /** The in-memory states of the replaced topology, which are lost unless a savepoint carries them over. */
  readonly inMemory: readonly StateLoss[];
  /** The states that continue from their databases. */
  readonly continuing: readonly StateSpec[];
}

const reasons = {
  sourcesGoOn: {
    en: "its sources resume where they stopped and do not reread earlier tuples",
    zh: "数据源会从上次停止的位置继续，不会重新读取之前的 tuple",
  },
  usersData: {
    en: "other programs may be reading the Trident state in the database",
    zh: "其他程序可能会读取数据库中的 Trident 状态",
  },
  noZooKeeper: {
    en: "ZooKeeper did not respond, so the location of each state is unknown",
    zh: "ZooKeeper 无响应，无法确定各状态的存储位置",
  },
} as const;

const plainSubmit: StateDecision = {
  action: "submit",
  losses: [],
  why: reasons.sourcesGoOn,
  inMemory: [],
  continuing: [],
};

/** Throws SL-STATE-MISMATCH. */
export function decideStates(
  facts: SubmitFacts,
  { isFresh, acceptsLoss }: { isFresh: boolean; acceptsLoss: boolean },
): StateDecision {
  const { records, states, running } = facts;
  if (isFresh && !facts.hasDatabaseStream) return plainSubmit;
  if (records === null) {
    const losses = (running?.states ?? []).map((state) => toLoss("unknown", state));
    return { ...plainSubmit, losses, why: reasons.noZooKeeper };
  }
  const judged = states.map((each) => ({ ...each, verdict: judge(each, records) }));
  const inMemory = listMemoryLosses(facts, records);
  const empty = judged
    .filter(
      ({ state, verdict }) =>
        verdict.outcome === "empty" && state.sources.some(({ name }) => records.started.has(name)),
    )
    .map(({ state }) => toLoss("empty", state));
  const dropped = listDroppedStates(facts).map(({ identity }) => toLoss("dropped", identity));
  if (isFresh && states.some(({ state }) => state.database !== null)) {
    const filled = states.filter(({ stored }) => stored !== null).map(({ state }) => toLoss("emptied", state));
    const fits =
      !records.hasUnfinishedRestore &&
      judged.every(({ verdict }) => verdict.outcome !== "mismatch") &&
      [...empty, ...dropped, ...inMemory].length === 0;
    if (!fits || (acceptsLoss && filled.length > 0))
      return { ...plainSubmit, action: "reset", losses: filled, why: reasons.usersData };
  }
  for (const { state, tasks, verdict } of judged)
    if (verdict.outcome === "mismatch") throw stateMismatchError(facts.name, state, tasks, verdict);
  const shrunk = listShrunkWindows(states, ({ identityPath }) => records.states.get(identityPath)?.identity.tasks);
  return {
    ...plainSubmit,
    ...(records.resizedWindows.length > 0 && { why: releasedTuples }),
    ...(shrunk.length > 0 && { why: perTaskWindows }),
    losses: [
      ...shrunk,
      ...[...empty, ...dropped].filter(({ name }) => !inMemory.some((loss) => loss.name === name)),
      ...listWindowLosses("windows", records.unfitWindows.keys()),
      ...listWindowLosses("resized", records.resizedWindows),
    ],
    inMemory,
    continuing: judged
      .filter(({ verdict, stored }) => verdict.outcome === "continues" && stored != null)
      .map(({ state }) => state),
  };
}

/** `getEarlierTasks` returns the number of tasks that wrote a state, if it is known. */
export function listShrunkWindows(
  states: readonly InspectedState[],
  getEarlierTasks: (state: StateSpec) => number | undefined,
): StateLoss[] {
  return states
    .filter(({ state, tasks }) => state.isPerTask === true && tasks < (getEarlierTasks(state) ?? 0))
    .map(({ state }) => toLoss("shrunk", state));
}

export function listWindowLosses(kind: "windows" | "resized", boltIds: Iterable<string>): StateLoss[] {
  return [...boltIds].map((name) => toLoss(kind, { name, database: null }));
}

/**
 * Returns the stored states that the new topology no longer has, although it still has their sources. The sources will
 * advance without them, so these states can never be used again.
 */
export function listDroppedStates({ records, states, positions }: SubmitFacts): RecordedState[] {
  return [...(records?.states ?? [])]
    .filter(([path]) => !states.some(({ state }) => state.identityPath === path))
    .map(([, recorded]) => recorded)
    .filter(
      ({ identity }) => identity.database !== null && identity.positions.some((path) => positions.includes(path)),
    );
}

export function toLoss(kind: StateLoss["kind"], { name, database }: Pick<StateSpec, "name" | "database">): StateLoss {
  return { kind, name, database: hidePassword(database) };
}

/** A database that could not be inspected is assumed to be unchanged. The tasks check it again. */
function judge({ state, tasks, stored }: InspectedState, records: StateRecords): StateVerdict {
  const recorded = records.states.get(state.identityPath)?.identity ?? null;
  const expected = recorded?.database === hidePassword(state.database) ? recorded : null;
  const generation = state.kind === "bolt" ? records.generation : 0;
  return compareIdentities({ state, tasks, generation, recorded, stored: stored === undefined ? expected : stored });
}

function listMemoryLosses({ running, states }: SubmitFacts, records: StateRecords): StateLoss[] {
  if (running === null || !running.hasWorkers) return [];
  return running.states.flatMap((old) => {
    if (old.database !== null) return [];
    const next = states.find(({ state }) => state.identityPath === old.identityPath)?.state;
    if (next === undefined) return [toLoss("dropped", old)];
    // A topology that was never active has not opened its tasks, so it has no state to lose.
    const isOpen = running.isActive || records.states.get(old.identityPath)?.identity.topologyId === running.id;
    return isOpen ? [toLoss("empty", next)] : [];
  });
}
