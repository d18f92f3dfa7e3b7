/**
 * The exceptions that Storm's services declare. Each is a struct on the wire and an error in the program. The error has its own code, so a
 * refused call is never confused with a broken connection:
 *
 *   throw NotAliveException.error({ msg: "wc is not alive" });
 *   if (NotAliveException.is(error)) …error.value.msg
 */

import { type ErrorCode, type ErrorParts, isStormLabError, StormLabError, verbatim } from "../../base/index.ts";
import { type Fields, StructType, type StructValue } from "./struct.ts";

/** What the error says besides the exception's own message. */
export type ExceptionMessages = Pick<ErrorParts, "code" | "why" | "hint" | "exitCode">;

export interface Message {
  readonly msg: string;
}

export function exception<const F extends Fields>(
  name: string,
  fields: F,
  messages: ExceptionMessages,
): ExceptionType<StructValue<F> & Message> {
  return new ExceptionType(name, fields, messages);
}

export class ExceptionType<V extends Message> extends StructType<V> {
  readonly code: ErrorCode;
  readonly #messages: ExceptionMessages;

  constructor(name: string, fields: Fields, messages: ExceptionMessages) {
    super(name, fields);
    this.code = messages.code;
    this.#messages = messages;
  }

  /**
   * Makes the error to throw. `overrides` replaces the usual texts. Only this process sees them: the wire carries only the value.
   */
  error(value: V, overrides: Partial<Pick<ErrorParts, "what" | "why" | "hint" | "cause">> = {}): ThriftException<V> {
    return new ThriftException({ ...this.#messages, what: verbatim(value.msg), ...overrides }, value);
  }

  is(error: unknown): error is ThriftException<V> {
    return isStormLabError(error, this.code) && "value" in error;
  }

  /** Returns the value to send for an error with this exception's code, even if another process sent the error as data. */
  toValue(error: StormLabError): V {
    return this.is(error) ? error.value : ({ msg: error.message } as V);
  }
}

export class ThriftException<V> extends StormLabError {
  readonly value: V;

  constructor(parts: ErrorParts, value: V) {
    super(parts);
    this.value = value;
  }
}
