/**
 * Renders a run as a text sequence diagram: a lane per process, and a row per event with its description on the right.
 */
import { displayWidth, type Language, localize, padEnd, truncateLine, wrapText } from "../../../platform/i18n/index.ts";
import type { Row, Run } from "./trial.ts";

/** The maximum line width, so that a diagram fits an 80-column terminal. */
export const diagramColumns = 79;
/** The maximum total width of the process lanes. */
const lanesWidthMax = 42;
const numberWidth = 4;
const nameLinesMax = 3;

export const diagramMessages = {
  lost: { en: "lost: ", zh: "丢失：" },
  printed: { en: "printed: ", zh: "打印：" },
  broken: { en: "violated: ", zh: "违反：" },
} as const;

/** Returns the header with the process names, the lines of each row, and finally the lines of the violation. */
export function renderDiagram(
  { processes, rows, broken }: Run,
  promise: string,
  language: Language,
  columns = diagramColumns,
): string[][] {
  const width = Math.min(
    Math.max(5, ...processes.map(displayWidth)) + 1,
    Math.floor(lanesWidthMax / Math.max(1, processes.length)),
  );
  const dead = new Set<string>();
  const getColumn = (name: string) => processes.indexOf(name) * width + 1;
  const renderLanes = () => processes.flatMap((name) => [...` ${dead.has(name) ? " " : "│"}`.padEnd(width)]);
  const renderLines = (number: string, drawn: readonly string[], texts: readonly string[]) =>
    texts
      .flatMap((text) => wrapText(text, columns - numberWidth - drawn.length, { indent: " " }))
      .map((text, index) =>
        `${(index === 0 ? `${number} ` : "").padStart(numberWidth)}${(index === 0 ? drawn : renderLanes()).join("")}${text}`.trimEnd(),
      );
  const events = rows.map((row, index) => {
    if (row.kind === "start") dead.delete(row.at);
    const drawn = renderLanes();
    if ("at" in row) drawn[getColumn(row.at)] = marks[row.kind];
    else drawArrow(drawn, getColumn(row.from), getColumn(row.to), row.kind === "lost");
    if (row.kind === "death") dead.add(row.at);
    return renderLines(String(index + 1), drawn, getRowTexts(row, language));
  });
  const last = renderLanes();
  if (processes.includes(broken.at)) last[getColumn(broken.at)] = "!";
  return [
    renderNames(processes, width),
    ...events,
    renderLines("!!", last, [`${diagramMessages.broken[language]}${promise}`]),
  ];
}

/** Staggers long names over two or three lines, so that each can span several lanes. */
function renderNames(processes: readonly string[], width: number): string[] {
  const lines = Math.min(
    nameLinesMax,
    processes.length,
    Math.ceil((Math.max(...processes.map(displayWidth)) + 1) / width),
  );
  return Array.from({ length: Math.max(1, lines) }, (_, line) => {
    const names = processes
      .filter((_, at) => at % lines === line)
      .map((name) => padEnd(truncateLine(name, lines * width - 1), lines * width));
    return `${" ".repeat(numberWidth + line * width)}${names.join("")}`.trimEnd();
  });
}

/** Returns a row's description, followed by the output of the student's code. */
export function getRowTexts(row: Row, language: Language): string[] {
  const text = `${row.kind === "lost" ? diagramMessages.lost[language] : ""}${localize(language, row.text)}`;
  return [text, ...(row.printed ?? []).map((line) => `${diagramMessages.printed[language]}${line}`)];
}

/** Replaces the characters of a diagram by ASCII characters of the same width. */
export function toAsciiDiagram(text: string): string {
  return text.replaceAll(/[│─├┤✗●○]/g, (character) => "|-++X*o"["│─├┤✗●○".indexOf(character)] ?? "");
}

const marks = { note: "●", death: "✗", start: "○" } as const;

function drawArrow(drawn: string[], from: number, to: number, isLost: boolean): void {
  const direction = to < from ? -1 : 1;
  // A message that a process sends to itself is drawn as a short returning arrow.
  const head = from === to ? from + 1 : to - direction * (isLost ? 2 : 1);
  for (let at = from; at !== head; at += direction) drawn[at] = "─";
  drawn[from] = direction === 1 ? "├" : "┤";
  const arrowhead = to > from ? ">" : "<";
  drawn[head] = isLost ? "✗" : arrowhead;
}
