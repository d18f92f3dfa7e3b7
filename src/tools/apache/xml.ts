/** Reads Maven's XML files: elements and their text. Attributes and document types are skipped. This code is pure. */

export interface XmlElement {
  readonly name: string;
  readonly children: XmlElement[];
  text: string;
}

const token = /<!--[\s\S]*?-->|<!\[CDATA\[([\s\S]*?)\]\]>|<[?!][^>]*>|<(\/?)([^\s/>]+)[^>]*?(\/?)>|([^<]+)/g;
const entities: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };

/** Returns the root. The name is empty if the tags do not match. */
export function parseXml(text: string): XmlElement {
  const broken: XmlElement = { name: "", children: [], text: "" };
  const open: XmlElement[] = [{ name: "", children: [], text: "" }];
  for (const [, data, closing, name, empty, plain] of text.matchAll(token)) {
    const parent = open.at(-1) ?? broken;
    if (name === undefined) parent.text += data ?? plain?.replace(/&(#x?)?(\w+);/g, decodeEntity) ?? "";
    else if (closing === "/") {
      if (open.pop()?.name !== name) return broken;
    } else {
      const element = { name, children: [], text: "" };
      parent.children.push(element);
      if (empty === "") open.push(element);
    }
  }
  return (open.length === 1 ? open[0]?.children[0] : undefined) ?? broken;
}

function decodeEntity(whole: string, numeric: string | undefined, name: string): string {
  if (numeric === undefined) return entities[name] ?? whole;
  return String.fromCharCode(Number.parseInt(name, numeric === "#x" ? 16 : 10));
}

/** Returns the elements at this path of names below `element`. */
export function findXml(element: XmlElement, ...path: readonly string[]): XmlElement[] {
  return path.reduce(
    (found, name) => found.flatMap(({ children }) => children.filter((child) => child.name === name)),
    [element],
  );
}

/** Returns the trimmed text of the first element at this path. */
export function readXmlText(element: XmlElement, ...path: readonly string[]): string | undefined {
  return findXml(element, ...path)[0]?.text.trim();
}
