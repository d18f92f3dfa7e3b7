/** View 7 shows the current lab, or the list of labs. This code is pure. */

import { displayWidth, wrapText } from "../../platform/i18n/index.ts";
import { setText } from "../../teaching/lab-engine/index.ts";
import { fit, type Line, type Style, span } from "../cells.ts";
import type { ActiveLab, LabSnapshot } from "./lab-poller.ts";
import { type ClusterModel, type CommandRun, isLabCommand } from "./model.ts";
import { cell, type DashboardTranslator, type Row, type View } from "./view.ts";

/** Text is easiest to read at this width, even on a wider screen. */
const textWidth = 76;

export function buildLabView({ lab, commands }: ClusterModel, t: DashboardTranslator): View {
  if (lab === null) return { crumbs: [t("lab")], columns: [], rows: [], empty: t("connecting") };
  return lab.activeLab === null ? buildLabListView(lab, t) : buildStepView(lab.activeLab, commands, t);
}

function buildLabListView({ labs }: LabSnapshot, t: DashboardTranslator): View {
  const marks = { new: ["○", "plain"], working: ["◐", "warn"], finished: ["✓", "good"] } as const;
  return {
    crumbs: [t("lab")],
    top: [[span(t("chooseLab"))]],
    columns: [{ title: t("lab"), isWide: true }, { title: t("minutes"), align: "right" }, { title: t("status") }],
    rows: labs.map(({ number, title, minutes, state, asksLanguage }): Row => {
      const [mark, style] = marks[state];
      return {
        target: { to: "lab", number, asksLanguage },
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

function buildStepView(lab: ActiveLab, commands: readonly CommandRun[], t: DashboardTranslator): View {
  const { step, steps, hints, hintsMax, isDone, why, stepTitle } = lab;
  const markOpenStep = (index: number) => (index === step - 1 ? "▸" : "·");
  const marks = steps.map((done, index) => (done ? "✓" : markOpenStep(index))).join(" ");
  const buildHeading = (text: string): Row[] => [{ cells: [cell("")] }, { cells: [cell(text, "heading")] }];
  const bodyRows = [
    ...buildTextRows(lab.body),
    ...hints.flatMap((hint, index) => [
      ...buildHeading(t("hintOf", { hint: index + 1, hints: hintsMax })),
      ...buildTextRows(hint),
    ]),
    ...(isDone && why !== "" ? [...buildHeading(t("whyItMatters")), ...buildTextRows(why)] : []),
  ];
  const runs = commands.filter(({ atMs }) => atMs >= lab.stepBegunMs);
  const command = findNextCommand(bodyRows, runs);
  const lastRow = bodyRows.length - 1;
  const isHintNew = runs[0]?.text === "storm-lab lab hint";
  const textRow = isDone || runs.some((run) => !isLabCommand(run)) ? lastRow : 0;
  return {
    crumbs: [t("lab"), `${lab.number} ${lab.title}`],
    top: [
      [span(marks, "good"), span(`   ${t("step", { step, steps: steps.length })}`)],
      [span(t("labFolder", { folder: lab.folder }))],
      [span(stepTitle, "bold")],
      [],
    ],
    columns: [{ title: "", isWide: true }],
    rows: bodyRows,
    proposed: isHintNew ? lastRow : (command ?? textRow),
    empty: t("nothing"),
    bottom: renderCheckResult(lab, command !== undefined, t),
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

/** A row with a command of storm-lab can be run. The other rows can only be scrolled. */
function buildTextRows(text: string): Row[] {
  return setText(text, textWidth).map(({ text: line, isCode }) => {
    const isCommand = isCode && line.trimStart().startsWith("storm-lab ");
    return {
      cells: [cell(line, isCode ? "good" : "plain")],
      ...(isCommand ? { target: { to: "command", text: line.trim().replace(/^storm-lab /, "") } as const } : {}),
    };
  });
}

/** Shows the result of the check on the cluster, and the key that goes on. */
function renderCheckResult(
  { evidence, isDone, choices, prediction, compared, isWatched }: ActiveLab,
  hasCommandLeft: boolean,
  t: DashboardTranslator,
): Line[] {
  const names = Math.max(...[t("expected"), t("seen"), t("look")].map(displayWidth));
  const renderField = (mark: string, name: string, text: string, style: Style): Line[] =>
    wrapText(text, textWidth, { first: `${mark} ${fit(name, names)}  ` }).map((line) => [span(line, style)]);
  const isMet = evidence?.met === true;
  const isAwaitingPrediction = choices.length > 0 && prediction === null;
  return [
    ...(compared === null ? [] : [[span(t("compared", compared), "bold")]]),
    ...(prediction === null ? [] : [[span(t("predicted", { answer: prediction }))]]),
    ...(isAwaitingPrediction ? [[span(t("predict", { choices: choices.join(" ") }), "warn")]] : []),
    ...(evidence === null || isMet ? [] : renderField("·", t("expected"), evidence.expected, "plain")),
    ...(evidence === null ? [] : renderField(isMet ? "✓" : "·", t("seen"), evidence.seen, isMet ? "good" : "warn")),
    ...(evidence === null || isMet ? [] : renderField("·", t("look"), evidence.where, "plain")),
    ...(isWatched && evidence === null ? [[span(t("checking"))]] : []),
    ...(isDone ? [[span(t(hasCommandLeft ? "stepDoneButCommand" : "stepDone"), "good")]] : []),
  ];
}
