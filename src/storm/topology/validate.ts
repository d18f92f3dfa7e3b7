/** Checks a topology before anything runs. Source: Storm's topology validation and Concepts. */

import { type ErrorCode, exitCodes, StormLabError } from "../../platform/base/index.ts";
import type { AnyComponent } from "./components.ts";
import { type Conf, Config, isComponentKey, mergeConf, toConf, validateConf } from "./config.ts";
import { findCycles } from "./cycles.ts";
import { StreamCollector, type StreamSpec } from "./streams.ts";
import { subprocessKeys } from "./subprocess-streams.ts";
import type { ComponentSpec, InputSpec, TopologyDescription } from "./topology.ts";
import { isSystemId } from "./topology-id.ts";

/**
 * The maximum number of executors or tasks of one component. No storm-lab cluster needs so many, and a typing error such as 1e9 is found.
 */
export const parallelismMax = 10_000;

/** A component as the builder has collected it, not checked yet. */
export interface DraftComponent {
  readonly call: "setSpout" | "setBolt";
  readonly id: string;
  readonly component: AnyComponent;
  readonly parallelismHint: number;
  readonly conf: Conf;
  readonly inputs: readonly InputSpec[];
  /** These streams got another grouping, which replaced the first one. */
  readonly replaced: ReadonlySet<string>;
  /** The bolt subscribes to ticks. */
  readonly namesTicks: boolean;
}

export function describeTopology(drafts: readonly DraftComponent[]): TopologyDescription {
  const components = drafts.map(describeComponent).sort((a, b) => (a.id < b.id ? -1 : 1));
  for (const [index, component] of components.entries()) {
    if (component.id === components[index + 1]?.id) throw duplicateIdError(component.id);
  }
  if (!components.some((component) => component.kind === "spout")) {
    throw usageError(
      "SL-NO-SPOUT",
      "the topology has no spout",
      "nothing would ever be emitted",
      "add one with setSpout",
    );
  }
  const byId = new Map(components.map((component) => [component.id, component]));
  for (const { id, namesTicks } of drafts) validateInputs(byId.get(id) as ComponentSpec, byId, namesTicks);
  const warnings = drafts.flatMap(({ id, replaced }) => listWarnings(byId.get(id) as ComponentSpec, replaced));
  for (const cycle of findCycles(components)) warnings.push(`the components ${cycle.join(" → ")} form a cycle`);
  return Object.freeze({ components: Object.freeze(components), warnings });
}

function listWarnings({ id, conf }: ComponentSpec, replaced: ReadonlySet<string>): string[] {
  return [
    ...[...replaced].map((stream) => `bolt "${id}" subscribes twice to ${stream}: the last grouping counts`),
    ...Object.keys(conf)
      .filter((key) => !isComponentKey(key) && key !== "topology.tasks")
      .map((key) => `${key} has no effect in the conf of component "${id}": it counts for the whole topology`),
  ];
}

/** Storm refuses / . : and \ in a name. It refuses most other signs in the key of a blob, which contains the name. */
const nameRule = /^(?=.*\S)[\p{L}\p{M}\p{N}_ \t-]+$/u;
/** The name is part of a file's name, which holds 255 bytes and needs some for the rest. */
const nameBytesMax = 180;

/** Throws SL-TOPOLOGY-NAME. */
export function validateTopologyName(name: unknown): asserts name is string {
  if (typeof name === "string" && nameRule.test(name) && Buffer.byteLength(name) <= nameBytesMax) return;
  const what = `the topology's name is ${JSON.stringify(name)}`;
  throw usageError(
    "SL-TOPOLOGY-NAME",
    what,
    `a name has letters, digits, spaces, _ and -, and at most ${nameBytesMax} bytes`,
    "give it a plain name, such as word-count",
  );
}

function describeComponent(draft: DraftComponent): ComponentSpec {
  validateId(draft.id);
  validateKind(draft);
  const conf = mergeConf(toConf(draft.component.getComponentConfiguration?.()), draft.conf);
  validateConf(conf, `the conf of component "${draft.id}"`);
  validateParallelism(draft.id, "parallelism", draft.parallelismHint);
  const tasks = conf["topology.tasks"];
  if (tasks !== undefined && tasks !== null) validateParallelism(draft.id, "number of tasks", tasks);
  const collector = new StreamCollector();
  draft.component.declareOutputFields(collector);
  const { shellCommand } = draft.component;
  const isStartedByUs = "shellCommand" in draft.component && shellCommand === undefined;
  return Object.freeze({
    id: draft.id,
    kind: draft.component.componentKind,
    parallelismHint: draft.parallelismHint,
    streams: collectStreams(draft.id, collector),
    inputs: Object.freeze([...draft.inputs]),
    conf: isStartedByUs ? Object.freeze({ ...conf, [subprocessKeys.isProgram]: true }) : conf,
    ...(shellCommand === undefined ? {} : { shell: shellCommand }),
  });
}

function validateId(id: unknown): void {
  if (typeof id !== "string" || id === "") {
    throw usageError(
      "SL-COMPONENT-ID",
      `a component's id is ${JSON.stringify(id)}`,
      "an id is a string with at least one character",
      "name it after what it does, such as split",
    );
  }
  if (isSystemId(id)) throw reservedIdError(`component id "${id}"`);
}

function validateKind(draft: DraftComponent): void {
  const kind: unknown = (draft.component as { componentKind?: unknown } | null | undefined)?.componentKind;
  const legal = draft.call === "setSpout" ? kind === "spout" : kind === "rich-bolt" || kind === "basic-bolt";
  if (legal) return;
  const got = kind === undefined ? "something that is neither a spout nor a bolt" : `a ${String(kind)}`;
  const hint = draft.call === "setSpout" ? "pass a spout, or call setBolt" : "pass a bolt, or call setSpout";
  throw wrongKindError(draft.call, draft.id, got, hint);
}

/** Makes SL-COMPONENT-KIND for a class that was passed instead of an object. */
export function classNotInstanceError(call: DraftComponent["call"], id: string, name: string): StormLabError {
  return wrongKindError(call, id, `the class ${name}`, `pass an object: new ${name}(…)`);
}

/** Returns SL-FIELD-UNKNOWN for a text where a list of fields belongs. */
export function fieldsNotListError(id: string, type: "fields" | "partial-key", text = ""): StormLabError {
  const call = type === "fields" ? "fieldsGrouping" : "partialKeyGrouping";
  return usageError(
    "SL-FIELD-UNKNOWN",
    `${call} of bolt "${id}" was given the text "${text}" instead of a list of fields`,
    "fields are a list, also when there is only one",
    `write the list: ${call}(…, ["${text}"])`,
  );
}

function wrongKindError(call: DraftComponent["call"], id: string, got: string, hint: string): StormLabError {
  return usageError(
    "SL-COMPONENT-KIND",
    `${call}("${id}", …) got ${got}`,
    "a spout extends BaseRichSpout; a bolt extends BaseRichBolt or BaseBasicBolt",
    hint,
  );
}

function validateParallelism(id: string, what: string, value: unknown): void {
  if (Number.isInteger(value) && (value as number) >= 1 && (value as number) <= parallelismMax) return;
  throw usageError(
    "SL-PARALLELISM",
    `the ${what} of "${id}" is ${String(value)}`,
    `it must be a whole number from 1 to ${parallelismMax}`,
    "start with 1 and raise it when the component's capacity comes near 1.0",
  );
}

function collectStreams(componentId: string, collector: StreamCollector): Readonly<Record<string, StreamSpec>> {
  const streams: Record<string, StreamSpec> = {};
  for (const { id, fields, direct } of collector.declared) {
    if (typeof id !== "string" || id === "") {
      throw badStreamError(`component "${componentId}" declares a stream whose id is ${JSON.stringify(id)}`);
    }
    const where = `stream "${id}" of component "${componentId}"`;
    if (isSystemId(id)) throw reservedIdError(where);
    if (Object.hasOwn(streams, id)) throw badStreamError(`${where} is declared twice`);
    if (!Array.isArray(fields)) {
      const hint = typeof fields === "string" ? `write a list: declare(["${fields}"])` : undefined;
      throw badStreamError(
        `${where} is declared with ${JSON.stringify(fields)}, which is not a list of field names`,
        hint,
      );
    }
    if (!fields.every((field) => typeof field === "string" && field !== ""))
      throw badStreamError(`${where} has a field without a name`);
    if (new Set(fields).size !== fields.length)
      throw badStreamError(`${where} names a field twice: ${fields.join(", ")}`);
    streams[id] = Object.freeze({ fields: Object.freeze([...fields]), direct });
  }
  return Object.freeze(streams);
}

function validateInputs(component: ComponentSpec, byId: ReadonlyMap<string, ComponentSpec>, namesTicks: boolean): void {
  const isTicking = namesTicks || typeof component.conf[Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS] === "number";
  if (component.kind !== "spout" && component.inputs.length === 0 && !isTicking) {
    throw usageError(
      "SL-NO-INPUT",
      `bolt "${component.id}" subscribes to nothing`,
      "it would never receive a tuple",
      `add a grouping, such as .shuffleGrouping(source), or ${Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS} to its conf`,
    );
  }
  for (const input of component.inputs) validateInput(component.id, input, byId);
}

function validateInput(id: string, input: InputSpec, byId: ReadonlyMap<string, ComponentSpec>): void {
  const source = byId.get(input.componentId);
  if (source === undefined) {
    const known = [...byId.keys()].join(", ");
    throw usageError(
      "SL-COMPONENT-UNKNOWN",
      `bolt "${id}" subscribes to "${input.componentId}", which does not exist`,
      `the topology has: ${known}`,
      "correct the id, or pass what setSpout or setBolt returned",
    );
  }
  const stream = Object.hasOwn(source.streams, input.streamId) ? source.streams[input.streamId] : undefined;
  if (stream === undefined) {
    const known = Object.keys(source.streams).join(", ") || "no stream at all";
    throw usageError(
      "SL-STREAM-UNKNOWN",
      `bolt "${id}" subscribes to stream "${input.streamId}" of "${source.id}", which it does not declare`,
      `"${source.id}" declares: ${known}`,
      "declare it in declareOutputFields, or correct the stream's id",
    );
  }
  if ((input.grouping.type === "direct") !== stream.direct) throw directMismatchError(id, input, stream.direct);
  if (input.grouping.type !== "fields" && input.grouping.type !== "partial-key") return;
  for (const field of input.grouping.fields) {
    if (stream.fields.includes(field)) continue;
    throw usageError(
      "SL-FIELD-UNKNOWN",
      `bolt "${id}" groups by field "${field}", which stream "${input.streamId}" of "${source.id}" does not have`,
      `its fields are: ${stream.fields.join(", ") || "none"}`,
      "correct the field's name",
    );
  }
}

function directMismatchError(id: string, input: InputSpec, direct: boolean): StormLabError {
  const stream = `stream "${input.streamId}" of "${input.componentId}"`;
  const what = direct
    ? `bolt "${id}" subscribes to the direct ${stream} by ${input.grouping.type} grouping`
    : `bolt "${id}" subscribes to ${stream} by direct grouping, but it is not direct`;
  return usageError(
    "SL-GROUPING-DIRECT",
    what,
    "only emitDirect names its task, so a direct stream and a direct grouping need each other",
    direct ? "use directGrouping" : "declare the stream direct, or choose another grouping",
  );
}

function duplicateIdError(id: string): StormLabError {
  return usageError(
    "SL-COMPONENT-DUPLICATE",
    `two components have the id "${id}"`,
    "ids are unique over spouts and bolts",
    "rename one of them",
  );
}

function reservedIdError(what: string): StormLabError {
  return usageError(
    "SL-ID-RESERVED",
    `${what} begins with __`,
    "such ids belong to the system (__acker, __system, __tick …)",
    "choose an id without the leading underscores",
  );
}

function badStreamError(what: string, hint = "correct declareOutputFields"): StormLabError {
  return usageError("SL-STREAM-DECLARED", what, "a stream is declared once, with distinct field names", hint);
}

function usageError(code: ErrorCode, what: string, why: string, hint: string): StormLabError {
  return new StormLabError({ code, what, why, hint, exitCode: exitCodes.usage });
}
