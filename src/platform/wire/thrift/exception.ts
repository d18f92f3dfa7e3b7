/**
 * The exceptions that Storm's services declare. Each is a struct on the wire and an error in the program.
 * The error has its own code, so a refused call is never confused with a broken connection:
 *
 *   throw NotAliveException.error({ msg: "wc is not alive" });
 *   if (NotAliveException.is(error)) …error.value.msg
 */

import {
  type ErrorCode,
  type ErrorFactory,
  type ErrorParts,
  isStormLabError,
  type StormLabError,
  verbatim,
} from "../../base/index.ts";
import { type Fields, StructType, type StructValue } from "./struct.ts";

/** An error that represents a Thrift exception. `value` is the struct that is sent on the wire. */
export type ThriftException<V> = StormLabError & { readonly value: V };

export interface Message {
  readonly msg: string;
}

export function exception<const F extends Fields>(
  name: string,
  fields: F,
  createError: ErrorFactory,
): ExceptionType<StructValue<F> & Message> {
  return new ExceptionType(name, fields, createError);
}

export class ExceptionType<V extends Message> extends StructType<V> {
  readonly code: ErrorCode;
  readonly #createError: ErrorFactory;

  constructor(name: string, fields: Fields, createError: ErrorFactory) {
    super(name, fields);
    this.code = createError.code;
    this.#createError = createError;
  }

  /**
   * Creates the error to throw. `overrides` replaces the usual texts. Only this process sees them: the wire carries
   * only the value.
   */
  error(value: V, overrides: Partial<Pick<ErrorParts, "what" | "why" | "hint" | "cause">> = {}): ThriftException<V> {
    return Object.assign(this.#createError({ what: verbatim(value.msg), ...overrides }), { value });
  }

  is(error: unknown): error is ThriftException<V> {
    return isStormLabError(error, this.code) && "value" in error;
  }

  /** Returns the struct to send for `error`. An error copied from another process has none, so its message is used. */
  toValue(error: StormLabError): V {
    return this.is(error) ? error.value : ({ msg: error.message } as V);
  }
}
