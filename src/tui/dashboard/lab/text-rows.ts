/** Renders a lab's Markdown as rows. Commands and answers are rows that `enter` chooses. This code is pure. */
import { setText } from "../../../teaching/lab-engine/index.ts";
import { type Line, type Style, span, toPlainText } from "../../cells.ts";
import { cell, type Row } from "../view.ts";

/** Text is easiest to read at this width, even on a wider screen. */
export const textWidth = 76;

/** Labels answers with letters, because the digit keys switch views. */
export function formatAnswer(answer: string, choices: readonly string[]): string {
  const index = choices.indexOf(answer);
  return index < 0 ? answer : String.fromCharCode("A".charCodeAt(0) + index);
}

/** Numbered list items become the answer rows. Any remaining `choices` are appended as rows. */
export function buildTextRows(markdown: string, choices: readonly string[] = []): Row[] {
  const lines = setText(markdown, textWidth);
  const rendered = renderInlineCode(
    lines.map(({ text, isCode }) => (isCode ? "" : text)),
    "plain",
  );
  const rows = lines.map(({ text, isCode }, index) => (isCode ? buildCodeRow(text) : toRow(rendered[index] ?? [])));
  for (const answer of choices) {
    const number = `${answer}. `;
    const index = lines.findLastIndex(({ text }) => text.startsWith(number));
    const [first = span(`${number}${answer}`), ...rest] = rendered[index] ?? [];
    const line = [span(`${formatAnswer(answer, choices)}) `, "key"), span(first.text.slice(number.length)), ...rest];
    rows[index < 0 ? rows.length : index] = { ...toRow(line), target: { to: "answer", answer } };
  }
  return rows;
}

/** Replaces backticks by a colour. Code may continue in the next line, but not in the next paragraph. */
export function renderInlineCode(lines: readonly string[], style: Style): Line[] {
  let isCode = false;
  return lines.map((line) => {
    if (line === "") isCode = false;
    return line.split("`").map((text, index) => {
      if (index > 0) isCode = !isCode;
      return span(text, isCode ? "accent" : style);
    });
  });
}

function toRow(line: Line): Row {
  return { cells: [cell(toPlainText(line))], line };
}

function buildCodeRow(line: string): Row {
  const [, text] = /^\s*storm-lab (.*\S)/.exec(line) ?? [];
  // Halve Markdown's indentation, because the colour already marks the code.
  return {
    cells: [cell(line.replace(/^ {2}/, ""), "good")],
    ...(text !== undefined && { target: { to: "command", text } }),
  };
}
