/** Shows the report of a check in a terminal: each mistake with its diagram, and then one line for each property. */
import { escapeControls } from "../../../platform/base/index.ts";
import { displayWidth, padEnd, wrapText } from "../../../platform/i18n/index.ts";
import { diagramColumns, renderDiagram, toAsciiDiagram } from "../../../teaching/checker/index.ts";
import {
  type CheckReport,
  type Finding,
  isNeeded,
  type PropertyName,
  propertyTitles,
} from "../../../teaching/topology-check/index.ts";
import type { CommandContext } from "../../command.ts";
import { getShellCommand } from "../../shell.ts";
import type { CheckTranslator } from "./texts.ts";

export interface ReportOptions {
  readonly t: CheckTranslator;
  readonly seconds: number;
  /** Returns the command that repeats a seed. */
  readonly formatRepeat: (seed: number) => string;
  /** The file of each finding's picture. */
  readonly pictures: ReadonlyMap<Finding, string>;
}

const marks = { holds: ["✓", "+", "green"], fails: ["✗", "x", "red"], unknown: ["?", "?", "yellow"] } as const;

/** The summary comes last, since a terminal shows the end. */
export function renderReport(context: CommandContext, report: CheckReport, options: ReportOptions): string[] {
  const { stdout, globals } = context;
  const { t, seconds } = options;
  const { language } = t;
  const { expected, guarantee, verdict } = report;
  const wrap = (text: string, first: string) => wrapText(text, diagramColumns, { first });
  const width = Math.max(...Object.values(propertyTitles).map((title) => displayWidth(title[language])));
  const properties = report.properties.flatMap(({ name, verdict, runs, reason, findings }) => {
    const [mark, asciiMark, colour] = marks[verdict];
    const title = padEnd(propertyTitles[name][language], width);
    const isExtra = verdict !== "holds" && !isNeeded(name, expected);
    const status = t(verdict, { runs }) + (isExtra ? t("notNeeded") : "");
    const line = `${stdout.style(isExtra ? "yellow" : colour, globals.ascii ? asciiMark : mark)} ${title}  ${status}`;
    const sentences = reason === null ? findings.map(({ sentence }) => sentence) : [reason];
    return [line, ...sentences.flatMap((sentence) => wrap(sentence[language], "  - "))];
  });
  // The mistakes that decide the verdict come last, too.
  const drawn = report.properties.toSorted(
    (a, b) => Number(isNeeded(a.name, expected)) - Number(isNeeded(b.name, expected)),
  );
  return [
    ...drawn.flatMap(({ name, findings }) =>
      findings.flatMap((finding) => renderFinding(context, name, finding, options)),
    ),
    stdout.style(
      "bold",
      t(report.engine, { topology: escapeControls(report.topology), runs: report.runs, seconds: seconds.toFixed(1) }),
    ),
    ...properties,
    "",
    ...report.notes.flatMap((note) => wrap(note[language], "! ")),
    stdout.style(marks[verdict][2], t(`verdict-${verdict}`, { expected })),
    ...(guarantee === null || guarantee === expected ? [] : [t("strongest", { guarantee })]),
  ];
}

function renderFinding(
  { stdout, globals }: CommandContext,
  property: PropertyName,
  finding: Finding,
  options: ReportOptions,
): string[] {
  const { t, formatRepeat, pictures } = options;
  const { language } = t;
  const diagram = renderDiagram(finding.run, propertyTitles[property][language], language).flat();
  const picture = pictures.get(finding);
  const hints = [
    ...(picture === undefined ? [] : [[t("picture"), picture] as const]),
    [t("repeat"), formatRepeat(finding.seed)],
    [t("lab"), `${getShellCommand()} lab start ${finding.lab}`],
  ] as const;
  const width = Math.max(...hints.map(([label]) => displayWidth(label)));
  return [
    ...wrapText(finding.sentence[language], diagramColumns).map((line) => stdout.style("bold", line)),
    "",
    ...diagram.map((line) => (globals.ascii ? toAsciiDiagram(line) : line)),
    "",
    ...hints.map(([label, value]) => `  ${padEnd(label, width)}  ${value}`),
    "",
  ];
}
