/** Adds the contents of Trident states to a run's record. */
import { isObject, type ResultObject, type ResultValue } from "../../../storm/results/values.ts";
import { findNamedPart } from "../analysis/named-state.ts";
import { nameState, type RunRecord, type TaskEvent } from "../runner.ts";
import type { StateMessage } from "./messages.ts";

/** Matches the state fields that only serve to detect a replay or to track the current batch. */
const bookkeepingField = /txid|txn|^tx|Tx|[bB]atch|[pP]rev|[pP]ending|[bB]uffer|[sS]taged|[aA]pplied/;

/**
 * Adds the states' contents to the record. A state's in-memory fields are ignored if the program uses servers or the
 * bolt writes files, because they may then be only a cache. The field that `result` names always counts.
 */
export function addStates(
  record: RunRecord,
  messages: readonly StateMessage[],
  reachesServers: boolean,
  result?: string,
): RunRecord {
  const getComponent = (task: number) => record.tasks.find(({ id }) => id === task)?.component ?? "";
  const isCommit = (event: TaskEvent): event is TaskEvent & { kind: "write" } =>
    event.kind === "write" && event.isCommitted === true;
  const writers = new Set(
    record.events.flatMap((event) =>
      event.kind === "open" && event.mode !== "read" ? [getComponent(event.task)] : [],
    ),
  );
  const stored = { ...record.stored };
  for (const [component, own] of Map.groupBy(messages, ({ task }) => getComponent(task))) {
    const hasSeveral = new Set(own.map(({ id }) => id)).size > 1;
    const mayBeCache = reachesServers || writers.has(component);
    const parts = own
      .toSorted((a, b) => a.task - b.task)
      .map(({ id, isAsked, values }) => ({ id, values: isAsked ? values : selectFields(values, mayBeCache, result) }))
      .filter(({ values }) => !isEmpty(values))
      .map(({ id, values }): ResultValue => (hasSeveral ? { [id]: values } : values));
    if (parts.length > 0) stored[nameState(component)] = parts.reduce(unite);
  }
  const stateFiles = new Set(
    record.events.flatMap((event) => (event.isInMapState === true && "text" in event ? [event.text] : [])),
  );
  const isRead = record.events
    .filter(isCommit)
    .every(({ task, text }) => messages.some((each) => each.task === task && each.id === text));
  return {
    ...record,
    stored,
    ending: isRead ? record.ending : "unfinished",
    events: record.events.map((event) =>
      isCommit(event) ? { ...event, text: nameState(getComponent(event.task)) } : event,
    ),
    files: Object.fromEntries(Object.entries(record.files ?? {}).filter(([name]) => !stateFiles.has(name))),
  };
}

/** Returns true if a state probably has this field or key only to recognize a replay. */
export function isBookkeeping(name: string): boolean {
  return bookkeepingField.test(name);
}

function selectFields(fields: ResultObject, mayBeCache: boolean, result = ""): ResultObject {
  const named = result === "" ? undefined : findNamedPart(fields, result);
  if (named !== undefined) return { [result]: named };
  if (mayBeCache) return {};
  return Object.fromEntries(Object.entries(fields).filter(([name]) => !isBookkeeping(name)));
}

function isEmpty(value: ResultValue): boolean {
  return Array.isArray(value) ? value.length === 0 : isObject(value) && Object.values(value).every(isEmpty);
}

/**
 * Merges the states of two tasks. Values of the same key are not summed, because a query reads each key from only one
 * task, and the tasks may share a database.
 */
function unite(first: ResultValue | undefined, second: ResultValue): ResultValue {
  if (Array.isArray(first) && Array.isArray(second)) return [...first, ...second];
  if (first === undefined || !isObject(first) || !isObject(second)) return second;
  const united = new Map(Object.entries(first));
  for (const [key, value] of Object.entries(second)) united.set(key, unite(united.get(key), value));
  return Object.fromEntries(united);
}
