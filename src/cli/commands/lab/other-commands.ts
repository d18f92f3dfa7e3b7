/** `storm-lab lab list|reset|undo|solution|report` shows where a student is, and offers ways back. */
import {
  healCluster,
  type LabCluster,
  type LabSession,
  labFiles,
  labReport,
  layFiles,
  movePorts,
  reportHtml,
  reportMarkdown,
  resetLab,
} from "../../../../labs/engine/index.ts";
import { labTable } from "../../../../labs/lab-table.ts";
import { exitCodes, StormLabError } from "../../../base/index.ts";
import { leftTable } from "../../../language/index.ts";
import { actLines } from "./act-lines.ts";
import {
  currentSession,
  type Desk,
  labOf,
  muted,
  openCluster,
  pageOf,
  sessionOf,
  textsOf,
  told,
  unfinishedAfter,
} from "./desk.ts";
import { stepPage } from "./pages.ts";
import { stepData, whatNext } from "./step-commands.ts";

export async function runList(desk: Desk): Promise<void> {
  const { say, context, file } = desk;
  const rows = await Promise.all(
    labTable.map(async (lab) => {
      const { title } = (await textsOf(desk, lab))[context.globals.language];
      const { isFinished, number, progress } = sessionOf(desk, lab);
      const steps = lab.steps.length;
      const state = isFinished ? "finished" : progress === null ? "new" : "working";
      return { lab, title, step: number, steps, state };
    }),
  );
  const words = { finished: say("stateDone"), new: say("stateNew"), working: "" } as const;
  const lines = leftTable(
    rows.map(({ lab, title, step, steps, state }) => [
      String(lab.number),
      title,
      lab.id,
      say("minutes", { minutes: lab.minutes }),
      state === "working" ? say("stateWorking", { step, steps }) : words[state as keyof typeof words],
    ]),
  );
  const open = unfinishedAfter(desk, 0)?.number;
  const next = open === undefined ? "" : `\n${open === 1 ? say("start") : say("another", { number: open })}\n`;
  const text = `${lines.map((line) => line.trimEnd()).join("\n")}\n${next}`;
  const labs = rows.map(({ lab: { id, number, minutes }, title, step, steps, state }) => ({
    id,
    number,
    title,
    minutes,
    step,
    steps,
    state,
  }));
  told(desk, text, { type: "lab-list", current: file.progress.current, labs });
}

/** Resets a `step` or the whole `lab`: it restores the files and repairs the faults. A whole lab loses its topologies and scheduler. */
export async function runReset(desk: Desk): Promise<void> {
  const { say, input, runtime, root } = desk;
  const session = currentSession(desk);
  const isWhole = String(input.args.what ?? "step") === "lab";
  const { healed, killed, schedulerRemoved, kept } = await resetLab(runtime, session, {
    scope: isWhole ? "lab" : "step",
    root,
    openCluster: createClusterOpener(desk, session),
    up: (await import("../cluster/up-output.ts")).createUpCallbacks(muted(desk)),
  });
  const page = await pageOf(desk, session.lab);
  const lines = [
    ...healed.map((what) => say("healed", { what })),
    ...killed.map((name) => say("killedTopology", { name })),
    ...(schedulerRemoved ? [say("schedulerRemoved")] : []),
    ...(kept.length === 0 ? [] : [say("kept", { files: kept.join(", ") })]),
    say(isWhole ? "resetLab" : "resetStep"),
  ];
  told(desk, `${lines.join("\n")}\n${stepPage(page, session)}\n${whatNext(page, session)}\n`, {
    ...stepData(page, session),
    type: "lab-reset",
    healed,
    killed,
    schedulerRemoved,
    kept,
  });
}

/** Repairs what was broken on purpose. */
export async function runUndo(desk: Desk): Promise<void> {
  const { say } = desk;
  const session = currentSession(desk);
  const healed = await healCluster(session.lab, createClusterOpener(desk, session));
  const text = healed.length === 0 ? say("nothingToHeal") : healed.map((what) => say("healed", { what })).join("\n");
  told(desk, `${text}\n`, { type: "lab-undo", healed });
}

/** Writes the solution into `solution/` next to the student's own files, and prints the commands of this step. */
export async function runSolution(desk: Desk): Promise<void> {
  const { say, runtime, root, input, context } = desk;
  const session = currentSession(desk);
  const { lab, step, progress, isDone, isUnlocked } = session;
  if (!isDone && !isUnlocked && input.options.anyway !== true) throw tooEarly();
  const folder = `${progress?.folder}/solution`;
  await layFiles(runtime, await labFiles(runtime, root, lab, "solution", progress?.move), folder);
  await session.showSolution();
  const commands = (step.proof?.solution ?? []).flatMap((act) =>
    actLines(act, say, context.globals.language).map((line) => movePorts(line, lab, progress?.move ?? 0)),
  );
  const lines = [
    say("solutionLaid", { folder }),
    ...(commands.length === 0 ? [] : [say("solutionActs")]),
    ...commands.map((line) => `    ${line}`),
  ];
  told(desk, `${lines.join("\n")}\n`, { type: "lab-solution", lab: lab.id, step: step.id, folder, commands });
}

/** Prints Markdown, or writes three files into the lab's folder. */
export async function runReport(desk: Desk): Promise<void> {
  const { context, input, say, runtime } = desk;
  const session = input.args.lab === undefined ? currentSession(desk) : sessionOf(desk, labOf(String(input.args.lab)));
  const { lab, progress } = session;
  if (progress === null) throw notStarted(lab.number);
  const { version } = await import("../version.ts");
  const { language } = context.globals;
  const text = (await textsOf(desk, lab))[language];
  const report = labReport(lab, text, progress, version, language);
  const markdown = reportMarkdown(report, language);
  const json = `${JSON.stringify(report)}\n`;
  if (input.options.write !== true) {
    context.stdout.write(context.globals.output === "text" ? markdown : json);
    return;
  }
  const files = { "report.md": markdown, "report.json": json, "report.html": reportHtml(report, language) };
  const bytes = Object.entries(files).map(([name, content]) => [name, new TextEncoder().encode(content)] as const);
  // The student may have written notes into an earlier report.
  const kept = await layFiles(runtime, new Map(bytes), progress.folder);
  const paths = Object.keys(files).map((name) => `${progress.folder}/${name}`);
  const lines = [
    ...(kept.length === 0 ? [] : [say("kept", { files: kept.join(", ") })]),
    ...paths.map((path) => say("wrote", { file: path })),
  ];
  told(desk, `${lines.join("\n")}\n`, { type: "lab-report", files: paths, kept });
}

function createClusterOpener(desk: Desk, { lab }: LabSession): () => Promise<LabCluster> {
  return () => openCluster(desk, lab);
}

function tooEarly(): StormLabError {
  return new StormLabError({
    code: "SL-LAB-SOLUTION",
    what: { en: "this step is not done yet", zh: "这一步还没有完成" },
    why: {
      en: "you learn more if you try first; each step has three hints",
      zh: "先试一试，答案才更有用；可以看三条提示",
    },
    hint: {
      en: "storm-lab lab hint   or   storm-lab lab solution --anyway",
      zh: "storm-lab lab hint   或   storm-lab lab solution --anyway",
    },
    exitCode: exitCodes.usage,
  });
}

function notStarted(number: number): StormLabError {
  return new StormLabError({
    code: "SL-LAB-NONE",
    what: { en: `lab ${number} was not started here`, zh: `这里没有开始过实验 ${number}` },
    why: { en: "a report shows your work in a lab", zh: "实验报告记录的是你做过的实验" },
    hint: `storm-lab lab start ${number}`,
    exitCode: exitCodes.usage,
  });
}
