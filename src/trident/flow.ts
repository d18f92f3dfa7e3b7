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
      en: "a Trident stream operation is missing its list of input fields",
      zh: "Trident stream 的某个操作缺少输入字段列表",
    },
    why: {
      en: "storm-lab always requires this list before the function or aggregator, even where it is optional in Java",
      zh: "storm-lab 要求在函数或 aggregator 之前传入该列表，即使在 Java 中可以省略",
    },
    hint: {
      en: 'pass a list such as ["word"], or [] for no fields: aggregate([], new Count(), ["count"])',
      zh: '请传入形如 ["word"] 的列表，不需要字段时传入 []：aggregate([], new Count(), ["count"])',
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
      en: `a Trident stream operation refers to unknown field "${unknown}"`,
      zh: `Trident stream 的某个操作引用了不存在的字段“${unknown}”`,
    },
    why: {
      en: `available fields: ${node.fields.join(", ") || "none"}`,
      zh: `可用字段：${node.fields.join(", ") || "无"}`,
    },
    hint:
      near === null
        ? { en: "correct the field name", zh: "请更正字段名" }
        : { en: `did you mean ${near}?`, zh: `是否应为 ${near}？` },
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
      en: `an operation adds field "${field}" to a Trident stream that already has it`,
      zh: `某个操作要为 Trident stream 添加字段“${field}”，但该字段已存在`,
    },
    why: { en: `existing fields: ${fields.join(", ")}`, zh: `现有字段：${fields.join(", ")}` },
    hint: { en: "choose another name, or project the stream first", zh: "请改用其他名称，或先对 stream 执行 project" },
  });
}

/** Gives each task its own copy of an operation. Functions and plain objects are shared. */
export function copyForTask<T extends object>(operation: T): T {
  const isShared = typeof operation === "function" || Object.getPrototypeOf(operation) === Object.prototype;
  return isShared ? operation : copyComponent(operation, operation.constructor.name);
}
