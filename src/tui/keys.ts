/**
 * What keys do alike on the dashboard and on the class board: moving through rows, typing, and menus.
 * This code is pure.
 */
import { displayWidth } from "../platform/i18n/index.ts";
import { type Line, type Span, span } from "./cells.ts";

/** Returns the number of rows by which a key moves. Returns undefined if it does not move. */
export function getScrollStep(key: string, pageRows: number): number | undefined {
  const steps: Readonly<Record<string, number>> = {
    down: 1,
    j: 1,
    up: -1,
    k: -1,
    pagedown: pageRows,
    pageup: -pageRows,
    wheeldown: 3,
    wheelup: -3,
    g: -1e9,
    home: -1e9,
    G: 1e9,
    end: 1e9,
  };
  return steps[key];
}

/** Returns the row of a click. Returns null if the key is no click on a row. */
export function parseClickedRow(key: string): number | null {
  const [, row] = /^row (\d+)$/.exec(key) ?? [];
  return row === undefined ? null : Number(row);
}

/** Returns the text after a key. */
export function applyTypedKey(text: string, key: string): string {
  if (key === "backspace") return [...text].slice(0, -1).join("");
  // Names of special keys are longer, and in ASCII.
  return [...key].length === 1 || key > "\u007f" ? text + key : text;
}

/** Splits a command line like a shell: quotes keep words together. A backslash stays, as in a path on Windows. */
export function splitWords(text: string): string[] {
  return (text.match(/(?:"[^"]*"?|'[^']*'?|[^\s"'])+/g) ?? []).map((word) => word.replaceAll(/["']/g, ""));
}

export function renderMenu(title: string, items: readonly string[], chosen: number): Line[] {
  const lines = items.map((item, index): Line => {
    const isChosen = index === chosen;
    const style = isChosen ? "selected" : "plain";
    return [{ text: `${isChosen ? " ▸ " : "   "}${item} `, style, press: `row ${index}` }];
  });
  return [[span(` ${title}`, "bold")], ...lines];
}

/** `names` are shown in place of the keys. If there is room, the keys stand apart. */
export function renderKeyHints(
  keys: readonly (readonly [key: string, text: string, style?: Span["style"]])[],
  width: number,
  names: Readonly<Record<string, string>> = {},
): Line {
  const shown = keys.map(([key, text, style = "plain"]) => ({ key, name: names[key] ?? key, text, style }));
  const gap = shown.reduce((sum, { name, text }) => sum + displayWidth(name + text) + 3, 0) <= width ? " " : "";
  return shown.flatMap(({ key, name, text, style }): Span[] => [
    { text: ` ${name}`, style: "key", press: key },
    { text: ` ${text}${gap}`, style, press: key },
  ]);
}
