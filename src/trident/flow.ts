/** Defines a flow: an output in the user's operation graph, to which further operations can be attached. */
import { findNearest, type StormLabError } from "../platform/base/index.ts";
import {
  copyComponent,
  type FieldList,
  fieldUnknownError,
  locateDeclaration,
  toFieldNames,
} from "../storm/topology/index.ts";
import { tridentFieldError } from "./errors.ts";
import type { Edge, Node, Repartition } from "./plan/node.ts";
import { ProjectStep } from "./steps/join-step.ts";
import { Selection } from "./trident-tuple.ts";

export interface Flow {
  /** All operations of the topology. New operations are appended to this shared list. */
  readonly nodes: Node[];
  readonly node: Node;
  /** How tuples are repartitioned on the way to the next operation. */
  readonly repartition: Repartition | null;
}

type Draft = Omit<Node, "number" | "inputs">;

/** Adds an operation that reads one stream or several. */
export function addOperation(flows: readonly [Flow, ...Flow[]], draft: Draft): Flow {
  const { nodes } = flows[0];
  const inputs: Edge[] = flows.map(({ node, repartition }) => ({ from: node, repartition }));
  return { nodes, node: addNode(nodes, inputs, draft), repartition: null };
}

export function begin(nodes: Node[], draft: Draft): Flow {
  return { nodes, node: addNode(nodes, [], draft), repartition: null };
}

function addNode(nodes: Node[], inputs: readonly Edge[], draft: Draft): Node {
  const twice = draft.fields.find((field, index) => draft.fields.indexOf(field) !== index);
  if (twice !== undefined) throw repeatedFieldError(twice, [...new Set(draft.fields)]);
  const node: Node = { ...draft, number: nodes.length, inputs, site: locateDeclaration() };
  nodes.push(node);
  return node;
}

export function withRepartition(flow: Flow, repartition: Repartition): Flow {
  // As in Storm, two consecutive repartitionings need a task between them.
  return { ...(flow.repartition === null ? flow : addPassThrough(flow)), repartition };
}

/** Adds an operation that changes nothing; see `Node.isPassThrough`. */
export function addPassThrough(flow: Flow): Flow {
  const { fields } = flow.node;
  return addOperation([flow], {
    fields,
    make: () => new ProjectStep([new Selection(fields, fields)]),
    isPassThrough: true,
  });
}

/** Returns the input field names. Throws SL-TRIDENT-FIELD if the caller omitted them, which Storm's Java API allows. */
export function toInputNames(inputFields: FieldList): readonly string[] {
  const names = toFieldNames(inputFields);
  if (Array.isArray(names)) return names;
  throw tridentFieldError({
    what: {
      en: "an operation of a Trident stream has no list of input fields",
      zh: "Trident stream 的一个操作缺少输入字段的列表",
    },
    why: {
      en: "storm-lab always needs that list before the function or aggregator, even where Java may leave it out",
      zh: "storm-lab 总是需要在函数或 aggregator 之前给出这个列表，即使 Java 里可以省略",
    },
    hint: {
      en: 'give a list such as ["word"], or [] for no fields: aggregate([], new Count(), ["count"])',
      zh: '请给出 ["word"] 这样的列表，不需要字段时写 []：aggregate([], new Count(), ["count"])',
    },
  });
}

/** Selects fields of a flow. Throws SL-FIELD-UNKNOWN. */
export function select({ node }: Flow, selected: readonly string[]): Selection {
  const unknown = selected.find((field) => !node.fields.includes(field));
  if (unknown === undefined) return new Selection(node.fields, selected);
  const near = findNearest(unknown, [...node.fields], 2);
  throw fieldUnknownError({
    what: {
      en: `an operation of a Trident stream asks for the field "${unknown}"`,
      zh: `Trident stream 的一个操作要用字段“${unknown}”`,
    },
    why: {
      en: `the stream has: ${node.fields.join(", ") || "no fields"}`,
      zh: `这个 stream 的字段：${node.fields.join(", ") || "无"}`,
    },
    hint:
      near === null
        ? { en: "correct the name of the field", zh: "改正字段名" }
        : { en: `did you mean ${near}?`, zh: `你是想写 ${near} 吗？` },
  });
}

/** Returns the stream's fields and those that an operation adds. Throws SL-TRIDENT-FIELD. */
export function withFields({ node }: Flow, added: readonly string[]): readonly string[] {
  const twice = added.find((field, index) => node.fields.includes(field) || added.indexOf(field) !== index);
  if (twice === undefined) return [...node.fields, ...added];
  throw repeatedFieldError(twice, node.fields);
}

function repeatedFieldError(field: string, fields: readonly string[]): StormLabError {
  return tridentFieldError({
    what: {
      en: `an operation adds the field "${field}" to a Trident stream that already has it`,
      zh: `一个操作给 Trident stream 添加字段“${field}”，但它已经有这个字段了`,
    },
    why: { en: `the stream has: ${fields.join(", ")}`, zh: `这个 stream 的字段：${fields.join(", ")}` },
    hint: { en: "choose another name, or project the stream first", zh: "换一个名字，或先对 stream 做 project" },
  });
}

/** Gives each task its own copy of an operation. Functions and plain objects are shared. */
export function copyForTask<T extends object>(operation: T): T {
  const isShared = typeof operation === "function" || Object.getPrototypeOf(operation) === Object.prototype;
  return isShared ? operation : copyComponent(operation, operation.constructor.name);
}
