/** Formats a lab's pages for a terminal: wrapped Markdown, check results and multiple-choice questions. */

import { padEnd, wrapText } from "../../../../platform/i18n/index.ts";
import { toAsciiDiagram } from "../../../../teaching/checker/index.ts";
import { type Evidence, type LabSession, type LabText, setText } from "../../../../teaching/lab-engine/index.ts";
import { adaptAdvice } from "../../../advice.ts";
import type { CommandContext, Terminal } from "../../../command.ts";
import type { LabTranslator } from "./texts.ts";

const columnsMax = 80;

export interface Page {
  readonly context: CommandContext;
  readonly t: LabTranslator;
  readonly text: LabText;
}

export function stepPage({ context, t, text }: Page, session: LabSession): string {
  const { stdout } = context;
  const { lab, step, number } = session;
  const stepText = text.steps.get(step.id);
  const kind = t(step.kind);
  const head = t("lab", { number: lab.number, title: text.title });
  const position = t("position", { step: number, steps: lab.steps.length, kind });
  const title = stdout.style("bold", `${stepText?.title ?? step.id}`);
  return `\n${stdout.style("dim", `${head} · ${position}`)}\n${title}\n\n${renderMarkdown(stepText?.body ?? "", stdout)}\n`;
}

/** Formats the introduction. `shell` contains the setup commands that the student must run first. */
export function renderIntroPage({ context, t, text }: Page, session: LabSession, shell: readonly string[]): string {
  const { stdout } = context;
  const { lab, progress } = session;
  const head = t("lab", { number: lab.number, title: text.title });
  const { portOffset = 0 } = progress ?? {};
  const [port] = lab.ports ?? [];
  const goals = text.goals.map((goal) => `  - ${goal}`).join("\n");
  const about = renderMarkdown(text.about, stdout);
  const locations = [
    t("folder", { folder: progress?.folder ?? "" }),
    ...(lab.in === "java" && lab.starter !== undefined ? [t("sources")] : []),
    ...(progress?.cluster == null ? [] : [t("cluster", { cluster: progress.cluster })]),
    ...(port === undefined || portOffset === 0 ? [] : [t("ports", { port, moved: port + portOffset })]),
  ].join("\n");
  const minutes = t("minutes", { minutes: lab.minutes });
  const first = shell.map((line) => `    ${stdout.style("green", line)}\n`).join("");
  return `${stdout.style("bold", head)} · ${minutes}\n\n${about}\n\n${t("goals")}\n${goals}\n\n${locations}\n\n${t("terminal")}\n${first}`;
}

/** Formats the expected and the observed result of a check. */
export function renderEvidence({ context, t }: Page, evidence: Evidence): string {
  const { met, expected, seen, where } = evidence;
  const { stdout, globals } = context;
  const { language } = globals;
  const mark = stdout.style(met ? "green" : "yellow", renderCheckMark({ context, t }, evidence));
  const renderField = (name: string, value: string) =>
    wrapText(value, getPageWidth(stdout), { first: `  ${padEnd(name, 9)} ` }).join("\n");
  const lines = [renderField(t("expected"), expected[language]), renderField(t("seen"), seen[language])];
  if (!met) lines.push(renderField(t("look"), where));
  return `${renderDiagram(context, evidence)}${mark}\n${lines.join("\n")}\n`;
}

export function renderDiagram({ globals }: CommandContext, { diagram }: Evidence): string {
  const text = diagram === undefined ? "" : `${diagram[globals.language]}\n\n`;
  return globals.ascii ? toAsciiDiagram(text) : text;
}

/** Formats the latest observation of a check that is still being retried. */
export function renderEvidenceStatus({ context, t }: Page, evidence: Evidence): string {
  const { stdout, globals } = context;
  const first = `${renderCheckMark({ context, t }, evidence)}: `;
  return wrapText(evidence.seen[globals.language], getPageWidth(stdout) - 1, { first, indent: "  " }).join("\n");
}

export function renderExplanation(page: Page, session: LabSession): string {
  const { context, t, text } = page;
  const { prediction, step } = session;
  const why = text.steps.get(step.id)?.why ?? "";
  const compared = prediction === null ? "" : `\n${t("compared", prediction)}\n`;
  if (why === "") return compared;
  return `${compared}\n${context.stdout.style("cyan", t("whyItMatters"))}\n${renderMarkdown(why, context.stdout)}\n`;
}

export function renderHint({ context, t, text }: Page, session: LabSession, hint: number, hints: number): string {
  const body = text.steps.get(session.step.id)?.hints[hint - 1] ?? t("noHint");
  return `\n${context.stdout.style("cyan", t("hintOf", { hint, hints }))}\n${renderMarkdown(body, context.stdout)}\n`;
}

function renderCheckMark(
  { context: { globals }, t }: Pick<Page, "context" | "t">,
  { met, isUnfinished }: Evidence,
): string {
  if (isUnfinished === true) return `? ${t("unfinished")}`;
  return met ? `${globals.ascii ? "ok" : "✓"} ${t("met")}` : `${globals.ascii ? "-" : "·"} ${t("notYet")}`;
}

function renderMarkdown(text: string, terminal: Terminal): string {
  return setText(text, getPageWidth(terminal))
    .map((line) => (line.isCode ? terminal.style("green", adaptAdvice(line.text)) : line.text))
    .join("\n");
}

function getPageWidth({ columns }: Terminal): number {
  return Math.min(columnsMax, Math.max(20, columns));
}
