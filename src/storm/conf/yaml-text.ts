/** Parses YAML and records the position of each value, so that errors can include line numbers. */

import {
  Document,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  type ParsedNode,
  parseDocument,
  type Scalar,
  type Tags,
  visit,
  type YAMLMap,
} from "../../platform/base/yaml.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { findYamlExcess, yamlLimitError } from "./yaml-limits.ts";

const mergeTag = "tag:yaml.org,2002:merge";

export type YamlPath = readonly (string | number)[];

export interface YamlPosition {
  /** The 1-based line number. */
  readonly line: number;
  readonly column: number;
}

export interface YamlProblem extends YamlPosition {
  /** One sentence, without the position. */
  readonly message: string;
}

interface RepeatedKey {
  readonly key: string;
  readonly line: number;
  readonly earlierLine: number;
}

export interface YamlText {
  /** The parsed value, or null for an empty text. It is meaningless if there are `faults`. */
  readonly value: unknown;
  readonly faults: readonly YamlProblem[];
  /** The keys that occur more than once in a mapping. */
  readonly repeated: readonly RepeatedKey[];
  /** Returns the position of the key or element at `path`, or of its nearest existing ancestor. */
  locate(path: YamlPath): YamlPosition;
  /**
   * Returns the source text of the scalar at `path`, such as `n` (false in YAML 1.1), or null if there is no scalar.
   */
  getRawText(path: YamlPath): string | null;
}

/**
 * Syntax errors are returned in `faults`. So is an exceeded limit, unless `file` names the text: then it
 * throws SL-YAML-LIMIT. Storm uses YAML 1.1, in which `yes` is true, `10_000` is a number, and the last duplicate
 * key wins. In YAML 1.2, duplicate keys are an error.
 */
export function parseYaml(source: string, version: "1.1" | "1.2" = "1.2", file: string | null = null): YamlText {
  const text = toLineFeeds(source);
  const excess = text === lastParsed?.text ? null : findYamlExcess(text);
  if (excess !== null) {
    if (file !== null) throw yamlLimitError(file, excess);
    const fault = { line: excess.line, column: 1, message: `The limit is ${excess.limit.en}` };
    return { value: null, faults: [fault], repeated: [], locate: () => fault, getRawText: () => null };
  }
  const { document, lines } = toDocument(text, version);
  const earlier = findRepeatedKeys(document);
  const toPosition = (offset: number): YamlPosition => {
    const { line, col } = lines.linePos(offset);
    return { line: Math.max(1, line), column: Math.max(1, col) };
  };
  const faults = [...document.errors].map((error) => ({
    ...toPosition(error.pos[0]),
    message: getFirstSentence(error.message),
  }));
  for (const key of version === "1.2" ? earlier.keys() : [])
    faults.push({ ...toPosition(key.range?.[0] ?? 0), message: "Map keys must be unique" });
  let value: unknown = null;
  if (faults.length === 0) {
    try {
      value = document.toJS({ maxAliasCount: aliasesMax });
    } catch (error) {
      faults.push({
        ...toPosition(0),
        message: error instanceof Error ? getFirstSentence(error.message) : String(error),
      });
    }
  }
  return {
    value,
    faults,
    repeated: Array.from(earlier, ([key, before]) => ({
      key: String(key.value),
      line: toPosition(key.range?.[0] ?? 0).line,
      earlierLine: toPosition(before.range?.[0] ?? 0).line,
    })),
    locate: (path) => toPosition(resolvePath(document.contents, path).offset),
    getRawText: (path) => {
      const { node } = resolvePath(document.contents, path);
      return isScalar(node) ? (node.source ?? null) : null;
    },
  };
}

/** A command such as `up` parses the same cluster.yaml in many steps, and the library is slow on a large one. */
let lastParsed: { text: string; version: string; document: Document.Parsed; lines: LineCounter } | undefined;

function toDocument(text: string, version: "1.1" | "1.2"): NonNullable<typeof lastParsed> {
  if (lastParsed?.text === text && lastParsed.version === version) return lastParsed;
  const lines = new LineCounter();
  // The library's own search for duplicate keys takes quadratic time.
  const document = parseDocument(text, {
    lineCounter: lines,
    logLevel: "error",
    prettyErrors: false,
    uniqueKeys: false,
    version,
  });
  visit(document, { Scalar: (_, node) => keepExact(node) });
  lastParsed = { text, version, document, lines };
  return lastParsed;
}

/** How often one anchor's value may be repeated. */
const aliasesMax = 100;

/** In YAML a lone CR is a line break. The library doesn't know that, and lets a comment swallow the whole file. */
function toLineFeeds(text: string): string {
  return text.replaceAll(/\r(?!\n)/g, "\n");
}

/** Maps each repeated key to its previous occurrence. */
function findRepeatedKeys(document: Document): Map<Scalar, Scalar> {
  const earlier = new Map<Scalar, Scalar>();
  visit(document, {
    Map: (_, { items }) => {
      const seen = new Map<unknown, Scalar>();
      for (const { key } of items) {
        // The merge key `<<` is parsed as a symbol. A mapping may contain several, and all of them apply.
        if (!isScalar(key) || typeof key.value === "symbol") continue;
        const before = seen.get(key.value);
        if (before !== undefined) earlier.set(key, before);
        seen.set(key.value, key);
      }
    },
  });
  return new Map([...earlier].sort(([a], [b]) => (a.range?.[0] ?? 0) - (b.range?.[0] ?? 0)));
}

/** Keeps an integer as a `bigint` if converting it to a number would lose precision. */
function keepExact(node: Scalar): void {
  const text = (node.source ?? "").replaceAll("_", "");
  if (typeof node.value !== "number" || Number.isSafeInteger(node.value) || !/^[-+]?[1-9]\d*$/.test(text)) return;
  node.value = BigInt(text);
}

/** `toFileLine` maps a line number in the parsed text to a line number in the file. */
export function listRepeatedKeyWarnings(
  yaml: YamlText,
  file: string,
  toFileLine = (line: number): number => line,
): Text[] {
  return yaml.repeated.map(({ key, line, earlierLine }) => ({
    en: `${file}:${toFileLine(line)} ${key} is also set on line ${toFileLine(earlierLine)}; as in Storm, the last value is used`,
    zh: `${file}:${toFileLine(line)} ${key} 与第 ${toFileLine(earlierLine)} 行重复；与 Storm 一样，以最后一个值为准`,
  }));
}

/** If the path does not exist, returns a null node and the offset of the nearest existing ancestor. */
function resolvePath(root: ParsedNode | null, path: YamlPath): { readonly node: Node | null; readonly offset: number } {
  let node: Node | null = root;
  let offset = root?.range?.[0] ?? 0;
  for (const part of path) {
    const found: { key: Node | null; value: Node | null } | null = findChild(node, part);
    if (found === null) return { node: null, offset };
    offset = (found.key ?? found.value)?.range?.[0] ?? offset;
    node = found.value;
  }
  return { node, offset };
}

function findChild(node: Node | null, part: string | number): { key: Node | null; value: Node | null } | null {
  if (isMap(node)) {
    const pair = indexPairs(node).get(String(part));
    return pair === undefined ? null : { key: pair.key as Node, value: pair.value as Node | null };
  }
  if (isSeq(node)) {
    const item = node.items[Number(part)];
    return item === undefined ? null : { key: null, value: item as Node };
  }
  return null;
}

const pairIndexes = new WeakMap<YAMLMap, Map<string, YAMLMap["items"][number]>>();

/** Returns a mapping's last pair for each key. It is cached, because a caller may locate every key. */
function indexPairs(map: YAMLMap): Map<string, YAMLMap["items"][number]> {
  const index =
    pairIndexes.get(map) ??
    new Map(map.items.flatMap((pair) => (isScalar(pair.key) ? [[String(pair.key.value), pair]] : [])));
  pairIndexes.set(map, index);
  return index;
}

function getFirstSentence(message: string): string {
  return (message.split("\n")[0] ?? message).replace(/ at line \d+, column \d+:?$/, "");
}

/** Sets the value at `path`, preserving comments and key order. `text` must be a valid mapping, or empty. */
export function editYaml(text: string, path: YamlPath, value: unknown): string {
  const document = parseDocument(toLineFeeds(text), { uniqueKeys: false });
  const before = document.getIn(path, true);
  document.setIn(path, typeof value === "object" ? document.createNode(value) : value);
  // Preserve the comment that followed the old value.
  const after = document.getIn(path, true);
  if (isNode(before) && isNode(after) && before.comment != null) after.comment = before.comment;
  return document.toString({ lineWidth: 0 });
}

/** Writes plain data as readable YAML that `parseYaml` reads back unchanged. */
export function formatYaml(value: unknown, version: "1.1" | "1.2" = "1.2"): string {
  // Here `<<` is a normal key. Written without quotes, YAML 1.1 would read it as a merge key.
  const customTags = (tags: Tags) => tags.filter((tag) => typeof tag === "string" || tag.tag !== mergeTag);
  const document = new Document(value, { version, aliasDuplicateObjects: false, customTags });
  visit(document, {
    Pair: (_, { key }) => {
      if (isScalar(key) && key.value === "<<") key.type = "QUOTE_DOUBLE";
    },
  });
  return document.toString({ lineWidth: 0 });
}
