/** Looks into the serialized objects of a Java topology's bolts. This code is pure. */
import type { StormTopology } from "../../../../platform/wire/thrift/index.ts";

/** Returns the ids of the bolts that hold an instance of the class. Java's serialization spells out each class name. */
export function listBoltsWithClass({ bolts }: StormTopology, className: string): string[] {
  return [...bolts]
    .filter(([, { bolt_object }]) => Buffer.from(bolt_object.serialized_java ?? []).includes(className))
    .map(([id]) => id);
}
