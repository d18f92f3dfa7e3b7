/**
 * Finds the user's class or operation in a serialized Java component. This code is pure.
 * Source of the fields: the packages `coordination`, `drpc` and `trident` of Storm 2.4 to 2.8.
 */
import { getField, type JavaValue, listItems, listReachable, listStrings, parseJavaObject } from "./java-objects.ts";

/** Maps each of Storm's wrapper classes to the field that holds the wrapped bolt. */
const wrappedFields = new Map([
  ["org.apache.storm.coordination.CoordinatedBolt", "delegate"],
  ["org.apache.storm.coordination.BatchBoltExecutor", "boltSer"],
  ["org.apache.storm.drpc.KeyedFairBolt", "delegate"],
  ["org.apache.storm.topology.BasicBoltExecutor", "bolt"],
]);
const wrappersMax = 8;
const operationType =
  /^org\.apache\.storm\.trident\.(testing|operation\.builtin)\.|^(?!\[|java\.|org\.apache\.storm\.(?!starter))/;

/** Returns the class of a bolt of LinearDRPCTopologyBuilder, unless it is anonymous or unreadable. */
export function labelLinearBolt(bytes: Uint8Array): string | undefined {
  let bolt = parseJavaObject(bytes);
  for (let depth = 0; depth < wrappersMax && bolt !== null && typeof bolt !== "string"; depth++) {
    const field = wrappedFields.get(bolt.className);
    if (field !== undefined) bolt = getField(bolt, field);
    else if (bolt.bytes !== undefined) bolt = parseJavaObject(bolt.bytes);
    else return getSimpleName(bolt.className);
  }
  return undefined;
}

/**
 * Returns a readable label for a Trident component, or an empty string if none is found. A source is named after its
 * stream or DRPC function. A bolt is named after the first of these that exists: the name that the user gave it, its
 * state, the classes of its operations, or its last output field.
 */
export function labelTridentComponent(bytes: Uint8Array): string {
  const root = parseJavaObject(bytes);
  const operations = listTridentNodes(root).map(describeOperation);
  const lastField = operations.flatMap(({ fields }) => fields.filter((field) => !field.startsWith("$"))).at(-1);
  const candidates = [
    listStrings(getField(root, "bolt", "txStateId")),
    getField(root, "coordStream") === null ? [] : listStrings(getField(root, "delegate", "function")),
    operations.flatMap(({ given }) => given || []),
    operations.flatMap(({ isState, fields, className }) => (isState ? (fields.at(-1) ?? className ?? []) : [])),
    operations.flatMap(({ isCombiner, className }) => (isCombiner ? [] : (className ?? []))),
    operations.flatMap(({ className }) => className ?? []),
    operations.flatMap(({ isAnswering }) => (isAnswering ? "answer" : [])),
    lastField === undefined ? [] : [`emit-${lastField}`],
  ];
  return [...new Set(candidates.find((names) => names.length > 0))].join("+");
}

/** Returns the operations that a bolt of Trident runs, in the order of the user's calls. */
export function listTridentNodes(root: JavaValue): JavaValue[] {
  // Trident numbers its streams `s1`, `s2` … in order of creation.
  const getNumber = (node: JavaValue) => Number(listStrings(getField(node, "streamId"))[0]?.slice(1));
  return listItems(getField(root, "bolt", "nodes")).toSorted((a, b) => getNumber(a) - getNumber(b));
}

function describeOperation(node: JavaValue) {
  const classes = listReachable(getField(node, "processor")).objects.map(({ className }) => className);
  return {
    given: listStrings(getField(node, "name"))[0],
    className: getSimpleName(classes.find((name) => operationType.test(name)) ?? ""),
    fields: listStrings(getField(node, "allOutputFields", "fields")),
    isState: classes[0]?.endsWith(".PartitionPersistProcessor") === true,
    isAnswering: classes.some((name) => name.endsWith(".ReturnResultsReducer")),
    isCombiner: classes.some((name) => name.includes(".CombinerAggregator")),
  };
}

/** Returns undefined for an anonymous class. */
function getSimpleName(className: string): string | undefined {
  return /(?:^|[.$])(\p{L}[^.$]*)$/u.exec(className)?.[1];
}
