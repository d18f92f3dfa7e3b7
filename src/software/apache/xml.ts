/**
 * Reads and writes Maven's XML files: elements and their text. Attributes and document types are skipped. Only this
 * file imports the parser.
 */
import type { XmlElement as ParsedElement } from "@rgrove/parse-xml";
import {
  decodeDamagedText,
  defineError,
  detectEncoding,
  escapeMarkup,
  exitCodes,
  getErrorMessage,
  must,
} from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";

export interface XmlElement {
  readonly name: string;
  /** The 1-based line number of the start tag. */
  readonly line: number;
  readonly children: readonly XmlElement[];
  /** The element's own text, excluding its children's. */
  readonly text: string;
}

/** Why Maven refuses a file. */
export interface XmlProblem {
  readonly line: number;
  readonly why: Text;
}

/**
 * Returns the root, or what is wrong. Like Maven, it allows blanks before the declaration, and HTML's entities such
 * as `&oslash;`; they stay as they are written. Nothing that a document type names is fetched or expanded.
 * The first call loads the parser.
 */
export async function parseXml(bytes: Uint8Array): Promise<XmlElement | XmlProblem> {
  const library = await import("@rgrove/parse-xml");
  // Move leading whitespace after the declaration, which preserves line numbers.
  const source = decode(bytes).replace(/^(\s+)(<\?xml\s[^>]*>)/, "$2$1");
  const findLine = createLineCounter(source);
  const convert = ({ name, start, children }: ParsedElement): XmlElement => ({
    name,
    line: findLine(start),
    children: children.filter((child) => child instanceof library.XmlElement).map(convert),
    text: children.map((child) => (child instanceof library.XmlText ? child.text : "")).join(""),
  });
  try {
    const { root } = library.parseXml(source, { includeOffsets: true, ignoreUndefinedEntities: true });
    return convert(must(root, "the root element"));
  } catch (error) {
    // The rest of the message quotes the file, which may hold passwords.
    const reason = getErrorMessage(error).replace(/ \(line \d+.*/s, "");
    return {
      line: error instanceof library.XmlError ? error.line : 1,
      why: { en: `it is not well-formed XML: ${reason}`, zh: `XML 格式不正确：${reason}` },
    };
  }
}

export function isXmlProblem(parsed: XmlElement | XmlProblem): parsed is XmlProblem {
  return "why" in parsed;
}

/** Decodes XML in the encoding that it declares, if any. Like Maven, it replaces invalid bytes. */
function decode(bytes: Uint8Array): string {
  const start = Buffer.from(bytes.subarray(0, 200)).toString("latin1");
  try {
    return new TextDecoder(/^<\?xml[^>]*encoding\s*=\s*["']([\w-]+)/.exec(start)?.[1] ?? detectEncoding(bytes)).decode(
      bytes,
    );
  } catch {
    return decodeDamagedText(bytes);
  }
}

/** Returns a function that maps offsets to line numbers. The offsets must be passed in ascending order. */
function createLineCounter(source: string): (offset: number) => number {
  let line = 1;
  let at = 0;
  return (offset) => {
    for (; at < offset; at++) if (source[at] === "\n") line++;
    return line;
  };
}

export const mavenFileError = defineError({
  code: "SL-MAVEN-FILE",
  meaning: {
    en: "A settings.xml or pom.xml file is invalid. Maven would reject it too.",
    zh: "settings.xml 或 pom.xml 有错误，Maven 也会因此拒绝它。",
  },
  hint: {
    en: "Fix the reported line. Every tag must be closed, and & must be written as &amp;.",
    zh: "改正错误信息指出的那一行。每个标签都要有结束标签，& 要写成 &amp;。",
  },
  exitCode: exitCodes.usage,
  describe: (path: string, { line, why }: XmlProblem) => ({
    what: { en: `${path} has an error on line ${line}`, zh: `${path} 的第 ${line} 行有错误` },
    why,
    hint: {
      en: "fix the file, which Maven would also reject. An unclosed tag may be on an earlier line",
      zh: "请修复该文件，否则 Maven 也无法使用。未闭合的标签可能位于更靠前的行",
    },
  }),
});

/** Returns the elements at this path of names below `element`. */
export function findXml(element: XmlElement, ...path: readonly string[]): XmlElement[] {
  return path.reduce<XmlElement[]>(
    (found, name) => found.flatMap(({ children }) => children.filter((child) => child.name === name)),
    [element],
  );
}

/** Returns the trimmed text of the first element at this path. */
export function readXmlText(element: XmlElement, ...path: readonly string[]): string | undefined {
  return findXml(element, ...path)[0]?.text.trim();
}

/** Returns an element with this text, or with these children. */
export function createXml(name: string, content: string | readonly XmlElement[]): XmlElement {
  return {
    name,
    line: 1,
    text: "",
    children: [],
    ...(typeof content === "string" ? { text: content } : { children: content }),
  };
}

/** Returns a copy in which `change` has replaced the children at this path of names. A missing path is created. */
export function updateXml(
  element: XmlElement,
  [name, ...rest]: readonly string[],
  change: (children: readonly XmlElement[]) => readonly XmlElement[],
): XmlElement {
  if (name === undefined) return { ...element, children: change(element.children) };
  const children = findXml(element, name).length > 0 ? element.children : [...element.children, createXml(name, [])];
  return { ...element, children: children.map((each) => (each.name === name ? updateXml(each, rest, change) : each)) };
}

/** Writes an element. Text between children is left out. */
export function formatXml({ name, text, children }: XmlElement): string {
  return `<${name}>${children.length === 0 ? escapeMarkup(text.trim()) : children.map(formatXml).join("\n")}</${name}>`;
}
