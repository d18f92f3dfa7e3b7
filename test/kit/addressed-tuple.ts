/** A compact array notation that tests use for the tuples sent between workers. */
import type { AddressedTuple } from "../../src/platform/wire/tuple/index.ts";

export type TupleRow = [
  ...[targetTask: number, sourceTask: number, stream: number],
  ...[rootHi: number, rootLo: number, edgeHi: number, edgeLo: number],
  ...[more: readonly number[] | null, values: readonly unknown[]],
];

export function createAddressedTuple(...row: TupleRow): AddressedTuple {
  const [targetTask, sourceTask, stream, rootHi, rootLo, edgeHi, edgeLo, more, values] = row;
  return { targetTask, sourceTask, stream, rootHi, rootLo, edgeHi, edgeLo, more, values };
}

export function toTupleRow(tuple: AddressedTuple): TupleRow {
  const { targetTask, sourceTask, stream, rootHi, rootLo, edgeHi, edgeLo, more, values } = tuple;
  return [targetTask, sourceTask, stream, rootHi, rootLo, edgeHi, edgeLo, more, values];
}
