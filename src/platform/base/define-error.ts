/** Defines an error in one place: its code, its texts, and the types of its values. */
import type { Text } from "../i18n/index.ts";
import type { ErrorCode } from "./error-code.ts";
import { type ErrorParts, isStormLabError, type ReportableError, StormLabError } from "./errors.ts";
import type { Hint } from "./hint.ts";

/**
 * `npm run docs` reads `code`, `meaning` and `hint` from the source for `explain` and docs/errors.md,
 * so they must be literals.
 */
interface ErrorDefinition extends Pick<ErrorParts, "exitCode" | "retriable"> {
  readonly code: `SL-${Uppercase<string>}`;
  /** What the code means, without the values of one occurrence. */
  readonly meaning: Text;
  /** The usual cause. Default: the meaning. */
  readonly why?: Text;
  /** The suggested fix. */
  readonly hint: Text | Hint;
}

/** The details of one occurrence. Omitted parts default to those of the definition. */
export type ErrorOccurrence = Pick<ErrorParts, "what"> & Partial<Omit<ErrorParts, "code" | "what">>;

/** Creates the errors of one code. */
export interface ErrorFactory<Values extends readonly unknown[] = [occurrence: ErrorOccurrence], Made = StormLabError> {
  (...values: Values): Made;
  readonly code: ErrorCode;
  /** Returns whether an error has this code. It may come from another process. */
  is(error: unknown): error is StormLabError;
}

type Described<Values extends readonly unknown[]> = ErrorDefinition & {
  readonly describe?: (...values: Values) => ErrorOccurrence;
};

/**
 * Returns a factory for this error, which takes the parameters of `describe`. Without `describe`, it takes an
 * `ErrorOccurrence`, so that each call site can word the error itself. A task can report an error only if its
 * definition has `canHeal`.
 */
export function defineError<Values extends readonly unknown[] = [occurrence: ErrorOccurrence]>(
  definition: Described<Values> & { readonly canHeal: boolean },
): ErrorFactory<Values, StormLabError & ReportableError>;
export function defineError<Values extends readonly unknown[] = [occurrence: ErrorOccurrence]>(
  definition: Described<Values>,
): ErrorFactory<Values>;
export function defineError<Values extends readonly unknown[]>(definition: Described<Values>): ErrorFactory<Values> {
  // The cast lets a new error compile before `npm run docs` has added its code to `ErrorCode`.
  const code = definition.code as ErrorCode;
  const create = (...values: Values) => {
    const occurrence = definition.describe?.(...values) ?? (values[0] as ErrorOccurrence);
    return new StormLabError({ why: definition.meaning, ...definition, ...occurrence, code });
  };
  create.code = code;
  create.is = (error: unknown) => isStormLabError(error, code);
  return create;
}
