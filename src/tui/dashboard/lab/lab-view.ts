/** View 7 shows the current lab, or the list of labs. This code is pure. */

import { escapeControls } from "../../../platform/base/index.ts";
import { displayWidth, wrapText } from "../../../platform/i18n/index.ts";
import { fit, type Line, type Style, span } from "../../cells.ts";
import type { ClusterModel, CommandRun } from "../model.ts";
import { cell, type DashboardTranslator, type Row, type View } from "../view.ts";
import type { ActiveLab, LabSnapshot } from "./snapshot.ts";
import { buildTextRows, formatAnswer, renderInlineCode, textWidth } from "./text-rows.ts";

export function buildLabView({ lab, commands }: ClusterModel, t: DashboardTranslator): View {
  if (lab === null) return { crumbs: [t("lab")], columns: [], rows: [], empty: t("connecting") };
  const notes = (lab.teacherNotes ?? []).map((note) => [span(escapeControls(note), "accent")]);
  return lab.activeLab === null ? buildLabListView(lab, notes, t) : buildStepView(lab.activeLab, commands, notes, t);
}

function buildLabListView({ labs }: LabSnapshot, notes: readonly Line[], t: DashboardTranslator): View {
  const marks = { new: ["○", "plain"], working: ["◐", "warn"], finished: ["✓", "good"] } as const;
  return {
    crumbs: [t("lab")],
    top: [
      ...notes,
      [span(t("chooseLab"))],
      ...(labs.some(({ language }) => language === "java") ? [[span(t("javaLabs"))]] : []),
    ],
    columns: [{ title: t("lab"), isWide: true }, { title: t("minutes"), align: "right" }, { title: t("status") }],
    rows: labs.map(({ number, title, minutes, state, language }): Row => {
      const [mark, style] = marks[state];
      return {
        target: { to: "lab", number, language },
        cells: [cell(`${number}  ${title}`, "bold"), cell(minutes), cell(`${mark} ${t(state)}`, style)],
      };
    }),
    proposed: Math.max(
      0,
      labs.findIndex(({ state }) => state !== "finished"),
    ),
    empty: t("nothing"),
  };
}

function buildStepView(
  lab: ActiveLab,
  commands: readonly CommandRun[],
  notes: readonly Line[],
  t: DashboardTranslator,
): View {
  const { step, steps, hints, hintsMax, isDone, why, stepTitle } = lab;
  const markOpenStep = (index: number) => (index === step - 1 ? "▸" : "·");
  const marks = steps.map((done, index) => (done ? "✓" : markOpenStep(index))).join("");
  const buildHeading = (text: string): Row[] => [{ cells: [cell("")] }, { cells: [cell(text, "heading")] }];
  // Omit the heading after a prediction, where the explanation only introduces the next step.
  const whyHeading = lab.choices.length > 0 ? [{ cells: [cell("")] }] : buildHeading(t("whyItMatters"));
  const bodyRows = [
    ...buildTextRows(lab.body, lab.choices),
    ...hints.flatMap((hint, index) => [
      ...buildHeading(t("hintOf", { hint: index + 1, hints: hintsMax })),
      ...buildTextRows(hint),
    ]),
    ...(isDone && why !== "" ? [...whyHeading, ...buildTextRows(why)] : []),
  ];
  // Ignore commands from before the last edit, because the student must run them again.
  const command = findNextCommand(
    bodyRows,
    commands.filter(({ atMs }) => atMs >= Math.max(lab.stepStartedMs, lab.editedMs)),
  );
  return {
    crumbs: [t("lab"), `${lab.number} ${lab.title}`],
    top: [
      ...renderInlineCode([stepTitle], "heading"),
      [span(marks, "good"), span(` ${t("step", { step, steps: steps.length })}`)],
    ],
    columns: [{ title: "", isWide: true }],
    rows: bodyRows,
    proposed: command ?? (isDone ? bodyRows.length - 1 : 0),
    empty: t("nothing"),
    bottom: [renderNextAction(lab, command !== undefined, t), ...notes, ...renderCheckResult(lab, t)],
  };
}

/** Returns the row of the next command to run, if one is left. `runs` are those of this step, newest first. */
function findNextCommand(rows: readonly Row[], runs: readonly CommandRun[]): number | undefined {
  const unquote = (text: string) => text.replaceAll(/["']/g, "");
  const commandRows = rows.flatMap(({ target }, index) =>
    target?.to === "command" ? [{ index, text: unquote(`storm-lab ${target.text}`) }] : [],
  );
  let next = 0;
  for (const run of runs.toReversed()) {
    const matches = commandRows.map(({ text }) => unquote(run.text).startsWith(text));
    const position = matches[next] === true ? next : matches.indexOf(true);
    if (position >= 0) next = position + 1;
  }
  return commandRows[next]?.index;
}

/** Describes in one line what the student must do next. */
function renderNextAction(lab: ActiveLab, hasCommandLeft: boolean, t: DashboardTranslator): Line {
  const { isDone, canAdvance, choices, evidence } = lab;
  if (isDone) return [span(t(hasCommandLeft ? "stepDoneButCommand" : "stepDone"), "good")];
  if (canAdvance) return [span(t("stepFree"), "good")];
  if (choices.length > 0) return [span(t("predict"), "warn")];
  if (evidence?.isUnfinished === true) return [span(t("unfinished"), "heading")];
  return [span(t(evidence === null ? "checking" : "notDoneYet"), "heading")];
}

/** Renders the check's result with the most important line first, because a small screen hides the rest. */
function renderCheckResult(
  { evidence, choices, prediction, compared, isDone }: ActiveLab,
  t: DashboardTranslator,
): Line[] {
  const names = Math.max(...[t("expected"), t("seen"), t("look")].map(displayWidth));
  const renderField = (mark: string, name: string, text: string, style: Style): Line[] =>
    renderInlineCode(
      wrapText(escapeControls(text.replaceAll("\n", " ")), textWidth, { first: `${mark} ${fit(name, names)}  ` }),
      style,
    );
  const isMet = evidence?.met === true;
  const unmetStyle = evidence?.isUnfinished === true ? "plain" : "warn";
  const letters = compared && {
    answer: formatAnswer(compared.answer, compared.choices),
    actual: formatAnswer(compared.actual, compared.choices),
  };
  const comparison = letters === null ? [] : [[span(t("compared", letters), "bold")]];
  return [
    ...(isDone ? comparison : []),
    ...(prediction === null ? [] : [[span(t("predicted", { answer: formatAnswer(prediction, choices) }))]]),
    ...(evidence === null ? [] : renderField(isMet ? "✓" : "·", t("seen"), evidence.seen, isMet ? "good" : unmetStyle)),
    ...(isDone ? [] : comparison),
    ...(evidence === null || isMet ? [] : renderField("·", t("expected"), evidence.expected, "plain")),
    ...(evidence === null || isMet ? [] : renderField("·", t("look"), evidence.where, "plain")),
  ];
}
