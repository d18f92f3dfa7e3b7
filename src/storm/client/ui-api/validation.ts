/**
 * Helpers for the zod schemas of the REST API. Each schema provides a TypeScript type, request validation and a JSON
 * Schema for the OpenAPI document. Only the ui daemon loads this folder; clients and the web page import only its
 * types.
 */
import * as z from "zod";

/** A JSON Schema, 2020-12, as OpenAPI 3.1 uses it. */
type JsonSchema = Readonly<Record<string, unknown>>;

/** The type of the values that a schema accepts, read-only at every depth. */
export type ShapeType<S extends z.ZodType> = DeepReadonly<z.output<S>>;

type DeepReadonly<T> = T extends object ? { readonly [K in keyof T]: DeepReadonly<T[K]> } : T;

type Issue = z.core.$ZodIssue;

const typeNames: Readonly<Record<string, string>> = {
  string: "a string",
  number: "a number",
  int: "a whole number",
  boolean: "true or false",
  array: "a list",
  object: "an object",
  record: "an object",
};

/** A safe integer. */
export const integer = z.int({ error: typeNames.int });

/** A string that matches `pattern`. `format` describes the pattern, for error messages and for the OpenAPI document. */
export function patternString(pattern: RegExp, format: string): z.ZodString {
  return z.string({ error: format }).regex(pattern).describe(format);
}

/**
 * Returns one sentence about what is wrong with `value`, or null if it is valid. `name` identifies the value in that
 * sentence.
 */
export function findSchemaError(schema: z.ZodType, value: unknown, name: string): string | null {
  const issues = schema.safeParse(value, { reportInput: true, error: describeExpected }).error?.issues ?? [];
  // A misspelt key is reported as both unknown and missing. The unknown key is the more helpful message.
  const issue = issues.find(({ code }) => code === "unrecognized_keys") ?? issues.find(isMissingKey) ?? issues[0];
  if (issue === undefined) return null;
  const path = name + issue.path.map((key) => (typeof key === "number" ? `[${key}]` : `.${String(key)}`)).join("");
  if (issue.code === "unrecognized_keys") return `${path} has no ${issue.keys[0]}`;
  if (isMissingKey(issue)) return `${path} is missing`;
  return `${path} must be ${(issue.code === "invalid_union" ? issue.errors.at(-1)?.[0] : issue)?.message}`;
}

/** Converts a schema for the OpenAPI document, without the keywords that zod adds to every integer and every record. */
export function toJsonSchema(schema: z.ZodType): JsonSchema {
  const { $schema: _dialect, ...converted } = z.toJSONSchema(schema, {
    override: ({ jsonSchema }) => {
      if (jsonSchema.minimum === Number.MIN_SAFE_INTEGER) delete jsonSchema.minimum;
      if (jsonSchema.maximum === Number.MAX_SAFE_INTEGER) delete jsonSchema.maximum;
      delete jsonSchema.propertyNames;
    },
  });
  return converted;
}

/** Describes the expected value, to complete an error message of the form "X must be ...". */
function describeExpected(issue: z.core.$ZodRawIssue): string | undefined {
  if (issue.code === "invalid_value") return issue.values.map((value) => JSON.stringify(value)).join(" or ");
  return issue.code === "invalid_type" ? typeNames[issue.expected] : undefined;
}

function isMissingKey({ input, path }: Issue): boolean {
  return input === undefined && path.length > 0;
}
