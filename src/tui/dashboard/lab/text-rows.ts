/** Renders a lab's page as rows. Commands and answers are rows that `enter` chooses. This code is pure. */
import { escapeControls } from "../../../platform/base/index.ts";
import { type PageBlock, pageColumns, setText, type TextLine } from "../../../teaching/lab-engine/index.ts";
import { type Line, type Style, span, toPlainText } from "../../cells.ts";
import { cell, type Row } from "../view.ts";

const tokenStyles = { keyword: "warn", string: "good", class: "accent", comment: "dim", plain: "plain" } as const;

/** Separates the blocks by empty rows. `choices` are the answers that the Markdown lists. */
export function buildBlockRows(blocks: readonly PageBlock[], choices: readonly string[] = []): Row[] {
  const build = ({ kind, text }: PageBlock): Row[] => {
    switch (kind) {
      case "heading":
        return renderInlineCode([text], "heading").map(toRow);
      case "diagram":
        return text.split("\n").map((line) => toRow([span(escapeControls(line))]));
      case "markdown":
        return buildTextRows(text, choices);
    }
  };
  return blocks.flatMap((block, index) =>
    index === 0 || blocks[index - 1]?.kind === "heading" ? build(block) : [toRow([span("")]), ...build(block)],
  );
}

/** Labels answers with letters, because the digit keys switch views. */
function formatAnswer(answer: string, choices: readonly string[]): string {
  return String.fromCharCode("A".charCodeAt(0) + choices.indexOf(answer));
}

/** Numbered list items become the answer rows. Any remaining `choices` are appended as rows. */
function buildTextRows(markdown: string, choices: readonly string[]): Row[] {
  const lines = setText(markdown, pageColumns);
  const rendered = renderInlineCode(
    lines.map(({ text, isCode }) => (isCode ? "" : text)),
    "plain",
  );
  const rows = lines.map((line, index) => (line.isCode ? buildCodeRow(line) : toRow(rendered[index] ?? [])));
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

function buildCodeRow({ text: code, tokens }: TextLine): Row {
  const [, text] = /^\s*storm-lab (.*\S)/.exec(code) ?? [];
  const [first = span(code, "good"), ...rest] = (tokens ?? []).map((each) => span(each.text, tokenStyles[each.kind]));
  // Halve Markdown's indentation, because the colour already marks the code.
  return {
    ...toRow([{ ...first, text: first.text.replace(/^ {2}/, "") }, ...rest]),
    ...(text !== undefined && { target: { to: "command", text } }),
  };
}
