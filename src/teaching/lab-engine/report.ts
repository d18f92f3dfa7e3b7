/**
 * Reports what a student has done in a lab, as data, Markdown and HTML:
 * times, hints, and predictions with the right answers. This code is pure.
 */
import { escapeMarkup } from "../../platform/base/index.ts";
import type { Language, Translator } from "../../platform/i18n/index.ts";
import { createTranslator } from "../../platform/i18n/index.ts";
import type { Lab } from "./lab.ts";
import type { LabText } from "./lab-text.ts";
import type { LabProgress } from "./progress.ts";

export interface LabReport {
  readonly v: 1;
  readonly lab: string;
  readonly number: number;
  readonly title: string;
  readonly version: string;
  readonly content: string;
  readonly startedMs: number;
  readonly finishedMs: number | null;
  readonly minutesStated: number;
  readonly steps: readonly ReportedStep[];
}

export interface ReportedStep {
  readonly id: string;
  readonly title: string;
  readonly kind: string;
  readonly done: boolean;
  /** The time from the step's beginning to its end. Null means that it is not finished. */
  readonly seconds: number | null;
  readonly hints: number;
  readonly solutionShown: boolean;
  /** What the check saw last, in the language of the titles. */
  readonly seen: string | null;
  readonly prediction: string | null;
  /** The right answer of a prediction. Null means that it is not known yet. */
  readonly reality: string | null;
}

const messages = {
  step: { en: "step", zh: "步骤" },
  time: { en: "time", zh: "用时" },
  hints: { en: "hints", zh: "提示" },
  seen: { en: "what the cluster showed", zh: "集群的表现" },
  prediction: { en: "prediction", zh: "预测" },
  reality: { en: "what happened", zh: "实际结果" },
  started: { en: "started", zh: "开始" },
  finished: { en: "finished", zh: "完成" },
  notYet: { en: "not yet", zh: "尚未完成" },
  minutes: { en: "stated time: {n|minute}", zh: "预计用时：{n} 分钟" },
  seconds: { en: "{seconds} s", zh: "{seconds} 秒" },
  minutesAndSeconds: { en: "{minutes} min {seconds} s", zh: "{minutes} 分 {seconds} 秒" },
  withSolution: { en: "solution seen", zh: "看过答案" },
} as const;

export function buildLabReport(
  lab: Lab,
  text: LabText,
  progress: LabProgress,
  version: string,
  language: Language,
): LabReport {
  const realities = new Map(
    lab.steps.flatMap(({ id, reveals }) =>
      reveals === undefined ? [] : [[reveals, progress.steps.get(id)?.reality ?? null] as const],
    ),
  );
  const steps = lab.steps.map(({ id, kind }): ReportedStep => {
    const step = progress.steps.get(id);
    return {
      id,
      title: text.steps.get(id)?.title ?? id,
      kind,
      done: step?.doneMs != null,
      seconds: step?.doneMs == null ? null : Math.round((step.doneMs - step.begunMs) / 1000),
      hints: step?.hints ?? 0,
      solutionShown: step?.solutionShown ?? false,
      seen: (language === "zh" ? step?.seenZh : step?.seen) ?? null,
      prediction: step?.prediction ?? null,
      reality: realities.get(id) ?? null,
    };
  });
  const { startedMs, finishedMs, content } = progress;
  const { number, minutes: minutesStated } = lab;
  return {
    v: 1,
    lab: lab.id,
    number,
    title: text.title,
    version,
    content,
    startedMs,
    finishedMs,
    minutesStated,
    steps,
  };
}

export function reportMarkdown(report: LabReport, language: Language): string {
  const t = createTranslator(messages, language);
  const rows = reportRows(report, t).map((row) => `| ${row.map(escapeCell).join(" | ")} |`);
  return `# ${report.number} · ${report.title}

${listFacts(report, t)
  .map((line) => `- ${line}`)
  .join("\n")}

| ${getHeadings(t).join(" | ")} |
|${getHeadings(t)
    .map(() => "---")
    .join("|")}|
${rows.join("\n")}
`;
}

export function reportHtml(report: LabReport, language: Language): string {
  const t = createTranslator(messages, language);
  const renderCells = (row: readonly string[], tag: string) =>
    row.map((cell) => `<${tag}>${escapeMarkup(cell)}</${tag}>`).join("");
  return `<!doctype html>
<html lang="${language}"><meta charset="utf-8"><title>${escapeMarkup(report.title)}</title>
<style>
body{font:16px sans-serif;margin:2em}table{border-collapse:collapse}
td,th{border:1px solid #999;padding:.3em .6em;text-align:left}
</style>
<h1>${report.number} · ${escapeMarkup(report.title)}</h1>
<ul>${listFacts(report, t)
    .map((line) => `<li>${escapeMarkup(line)}</li>`)
    .join("")}</ul>
<table><tr>${renderCells(getHeadings(t), "th")}</tr>
${reportRows(report, t)
  .map((row) => `<tr>${renderCells(row, "td")}</tr>`)
  .join("\n")}
</table></html>
`;
}

function getHeadings(t: Translator<typeof messages>): string[] {
  return [t("step"), t("time"), t("hints"), t("prediction"), t("reality"), t("seen")];
}

function reportRows({ steps }: LabReport, t: Translator<typeof messages>): string[][] {
  return steps.map(({ title, done, seconds, hints, solutionShown, prediction, reality, seen }) => [
    `${done ? "✓" : "·"} ${title}`,
    seconds === null ? "" : formatDuration(seconds, t),
    [hints === 0 ? "" : String(hints), solutionShown ? t("withSolution") : ""].filter((part) => part !== "").join(", "),
    prediction ?? "",
    reality ?? "",
    seen ?? "",
  ]);
}

function listFacts(
  { startedMs, finishedMs, minutesStated, version, content }: LabReport,
  t: Translator<typeof messages>,
) {
  const seconds = finishedMs === null ? 0 : Math.round((finishedMs - startedMs) / 1000);
  const end = finishedMs === null ? t("notYet") : `${formatTime(finishedMs)} (${formatDuration(seconds, t)})`;
  return [
    `${t("started")} ${formatTime(startedMs)}`,
    `${t("finished")} ${end}`,
    t("minutes", { n: minutesStated }),
    `storm-lab ${version}, ${content}`,
  ];
}

function formatTime(atMs: number): string {
  return `${new Date(atMs).toISOString().slice(0, 19).replace("T", " ")} UTC`;
}

function formatDuration(seconds: number, t: Translator<typeof messages>): string {
  if (seconds < 60) return t("seconds", { seconds });
  return t("minutesAndSeconds", { minutes: Math.floor(seconds / 60), seconds: seconds % 60 });
}

function escapeCell(cell: string): string {
  return cell.replaceAll("|", "\\|").replaceAll("\n", " ");
}
