/**
 * Measures and wraps text in a terminal's cells.
 * A Chinese character takes two cells, and Chinese lines break between characters, not at spaces. This code is pure.
 */
import { eastAsianWidth } from "get-east-asian-width";

const wideLetter = /\p{Script=Han}|\p{Script=Hiragana}|\p{Script=Katakana}|\p{Script=Hangul}/u;
const nothingWide = /\p{Mn}|\p{Me}|[\u200b-\u200c]|\u200d|\ufe0f/u;
/**
 * A word, a wide character, or text between backticks. Each includes punctuation that must not begin a line,
 * and the space after it.
 */
const piece = /(?:`[^`]+`|[^\s`\u1100-\uffff]+|[\u1100-\uffff]|`)[，。、：；？！）”》…]*\s*|\s+/gu;

export function displayWidth(text: string): number {
  let width = 0;
  for (const character of text) width += widthOfCharacter(character);
  return width;
}

function widthOfCharacter(character: string): number {
  if (character < "\u0300") return 1;
  if (nothingWide.test(character)) return 0;
  return isWide(character) ? 2 : 1;
}

/** Wide and Fullwidth characters take two cells; most emoji are among them. Source: Unicode TR11. */
function isWide(character: string): boolean {
  return eastAsianWidth(character.codePointAt(0) ?? 0) === 2;
}

/** Joins lines again. Chinese needs no space where a line was broken, except between Chinese and Latin text. */
export function unwrapLines(lines: readonly string[]): string {
  return lines.reduce((text, line) => {
    const sides = [text.at(-1) ?? "", line[0] ?? ""];
    const others = sides.filter((side) => !isWide(side));
    const isMixed = others.length === 1 && /[!-~]/.test(others[0] ?? "") && sides.some((side) => wideLetter.test(side));
    return `${text}${others.length === 2 || isMixed ? " " : ""}${line}`;
  });
}

/** Breaks a text into lines that fit. The first begins with `first`, the others with `indent`. */
export function wrapText(
  text: string,
  width: number,
  { first = "", indent = " ".repeat(displayWidth(first)) }: { readonly first?: string; readonly indent?: string } = {},
): string[] {
  const lines: string[] = [];
  let line = first;
  for (const part of splitByWidth(text, width - displayWidth(indent))) {
    if (line.trim() !== "" && displayWidth(line + part.trimEnd()) > width) {
      lines.push(line.trimEnd());
      line = indent;
    }
    line += part;
  }
  return [...lines, line.trimEnd()];
}

/** Cuts parts that are longer than a line. */
function splitByWidth(text: string, width: number): string[] {
  return (text.match(piece) ?? []).flatMap((part) =>
    part.length <= width ? [part] : (part.match(new RegExp(`.{1,${Math.max(1, width)}}`, "gsu")) ?? []),
  );
}
