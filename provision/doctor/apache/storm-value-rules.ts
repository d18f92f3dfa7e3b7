/** Defines the types that Apache Storm demands of values. Source: the validators in ConfigValidation of Storm 2.8.3. */
import { isRecord } from "../../../src/platform/base/index.ts";

type Test = (value: unknown) => boolean;

/** Nearly all validators of Storm let an empty value pass. */
const orNull =
  (test: Test): Test =>
  (value) =>
    value === null || test(value);
const listOf = (test: Test) => orNull((value) => Array.isArray(value) && value.every(test));
const mapOf = (test: Test) => orNull((value) => isRecord(value) && Object.values(value).every(test));
const mapWith = (fields: Readonly<Record<string, Test>>) =>
  orNull((value) => isRecord(value) && Object.entries(fields).every(([key, test]) => key in value && test(value[key])));

const isString: Test = (value) => typeof value === "string";
const isNumber: Test = (value) => typeof value === "number" || typeof value === "bigint";
const string = orNull(isString);
const number = orNull(isNumber);
const integer = orNull((value) => typeof value === "number" && (value | 0) === value);
const positive = orNull((value) => isNumber(value) && Number(value) > 0);
const strings = listOf(string);

/** `example` shows a valid value in YAML. */
export const stormValueRules = {
  string: { isValid: string, example: '"text"' },
  className: { isValid: string, example: '"org.example.Plugin"' },
  strings: { isValid: strings, example: '["a", "b"]' },
  stringOrStrings: { isValid: (value) => string(value) || strings(value), example: '"text"' },
  boolean: { isValid: orNull((value) => typeof value === "boolean"), example: "true" },
  number: { isValid: number, example: "10" },
  integer: { isValid: integer, example: "10" },
  long: { isValid: orNull((value) => isNumber(value) && Number.isInteger(Number(value))), example: "10" },
  positive: { isValid: positive, example: "10 (> 0)" },
  notNegative: { isValid: orNull((value) => isNumber(value) && Number(value) >= 0), example: "10 (>= 0)" },
  notNull: { isValid: (value) => value !== null, example: "10" },
  map: { isValid: orNull(isRecord), example: "{ a: 1 }" },
  numaZones: {
    isValid: mapOf(orNull(isRecord)),
    example: '{ "0": { numa.cores: [0], numa.memory.mb: 1024, numa.ports: [6700] } }',
  },
  numberMap: { isValid: mapOf(number), example: "{ a: 1 }" },
  stringMap: { isValid: mapOf(string), example: '{ a: "text" }' },
  mapOfMaps: {
    isValid: (value) => isRecord(value) && Object.values(value).every(isRecord),
    example: "{ a: { b: 1 } }",
  },
  ports: {
    isValid: (value) =>
      listOf((port) => integer(port) && positive(port))(value) &&
      (!Array.isArray(value) || new Set(value).size === value.length),
    example: "[6700, 6701]",
  },
  registrations: {
    isValid: listOf((entry) => isString(entry) || (entry !== null && mapOf(isString)(entry))),
    example: '["org.example.Type"]',
  },
  constraints: {
    isValid: (value) => listOf((pair) => Array.isArray(pair) && pair.every(isString))(value) || mapOf(isRecord)(value),
    example: '[["a", "b"]]',
  },
  classEntries: { isValid: listOf(mapWith({ class: string })), example: '[{ class: "org.example.Plugin" }]' },
  consumers: {
    isValid: listOf(mapWith({ class: string, "parallelism.hint": integer })),
    example: '[{ class: "org.example.Consumer", parallelism.hint: 1 }]',
  },
  impersonation: {
    isValid: mapOf(mapWith({ hosts: strings, groups: strings })),
    example: '{ alice: { hosts: ["*"], groups: ["*"] } }',
  },
  pools: { isValid: mapOf(mapWith({ cpu: number, memory: number })), example: "{ alice: { cpu: 100, memory: 1024 } }" },
  sensitivity: { isValid: (value) => ["S0", "S1", "S2", "S3"].includes(value as string), example: '"S0"' },
  pacemakerAuth: { isValid: (value) => ["NONE", "DIGEST", "KERBEROS"].includes(value as string), example: '"NONE"' },
} satisfies Readonly<Record<string, { readonly isValid: Test; readonly example: string }>>;

export type ValueRuleName = keyof typeof stormValueRules;
