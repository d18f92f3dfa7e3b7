/**
 * Parses the trace file next to a worker's log, which has one JSON line for each step of a traced tuple. Tuples are
 * traced while debugging is enabled for their spout.
 */
import type { TupleStep } from "../topology/index.ts";

export type { TupleStep };

export const tupleStepsFile = "tuple-steps.jsonl";

const ofTuple = { root: "", id: "", timeMs: 0 };
const ofRoot = { root: "", component: "", task: 0, messageId: "", timeMs: 0 };
/** An example value for each field of a step, used to check the field's type. */
const examples: Readonly<Record<TupleStep["step"], Readonly<Record<string, unknown>>>> = {
  emitted: { ...ofTuple, anchors: [], component: "", task: 0, stream: "", toComponent: "", toTask: 0, values: "" },
  executed: ofTuple,
  acked: ofTuple,
  failed: ofTuple,
  "tree-started": ofRoot,
  completed: ofRoot,
  "tree-failed": ofRoot,
};

/** Returns null if the line is not a valid step, for example because it is incomplete. */
export function parseTupleStep(line: string): TupleStep | null {
  let parsed: Record<string, unknown>;
  try {
    parsed = Object(JSON.parse(line));
  } catch {
    return null;
  }
  if (!Object.hasOwn(examples, String(parsed.step))) return null;
  const isComplete = Object.entries(examples[parsed.step as TupleStep["step"]]).every(([key, example]) => {
    const value = parsed[key];
    if (Array.isArray(example)) return Array.isArray(value) && value.every((each) => typeof each === "string");
    return typeof example === "number" ? Number.isFinite(value) : typeof value === "string";
  });
  return isComplete ? (parsed as unknown as TupleStep) : null;
}
