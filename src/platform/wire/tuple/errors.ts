/** The tuple codec has two errors: a value that cannot travel, and bytes that are no frame. */
import { StormLabError } from "../../base/index.ts";

/** The bytes are damaged or come from another program. No tuple after the fault is delivered. */
export function tupleFrameError(detail: string): StormLabError {
  return new StormLabError({
    code: "SL-TUPLE-FRAME",
    what: `This worker refused a message on its port: ${detail}.`,
    why: "Another program, or a worker of another version, sends to this worker's port.",
    hint: "Run the same version of storm-lab on every node, and let only workers reach the worker ports.",
  });
}

/** `where` is the path to the refused value, such as `value 1 at .items[3]`. */
export function tupleValueError(where: string, kind: string): StormLabError {
  return new StormLabError({
    code: "SL-TUPLE-VALUE",
    what: `A tuple cannot be sent to another worker: ${where} is ${kind}.`,
    why: "Tuples can have strings, numbers, bigints, booleans, null, undefined, Uint8Array, Date, Map, Set, arrays and plain objects.",
    hint: "Emit plain data: copy the fields that the next bolt needs into an object or into separate values.",
  });
}
