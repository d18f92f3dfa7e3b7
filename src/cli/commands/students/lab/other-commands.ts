/** `storm-lab lab list|reset|undo|solution` lists the labs, undoes a student's changes, and shows solutions. */

import { course } from "../../../../../labs/course.ts";
import {
  defineError,
  exitCodes,
  type StormLabError,
  suggest,
  suggestCommand,
} from "../../../../platform/base/index.ts";
import { formatLeftTable } from "../../../../platform/i18n/index.ts";
import {
  hasSolution,
  healCluster,
  installFiles,
  type LabCluster,
  type LabSession,
  labLanguageNames,
  listLabLanguages,
  movePorts,
  readInstalledFiles,
  readLabFiles,
  resetLab,
} from "../../../../teaching/lab-engine/index.ts";
import {
  createMutedContext,
  createSession,
  findNextUnfinishedLab,
  getCurrentSession,
  type LabContext,
  loadLabTexts,
  loadPage,
  openCluster,
  printLabResult,
} from "./lab-context.ts";
import { stepPage } from "./pages.ts";
import { renderAction } from "./render-action.ts";
import { describeNextAction, stepData } from "./step-commands.ts";

export async function runList(labContext: LabContext): Promise<void> {
  const { t, context, file } = labContext;
  const rows = await Promise.all(
    labContext.catalog.labs.map(async (lab) => {
      const { title } = (await loadLabTexts(labContext, lab))[context.globals.language];
      const { state, number } = createSession(labContext, lab);
      return { lab, title, step: number, steps: lab.steps.length, state };
    }),
  );
  const stateLabels = { finished: t("stateDone"), skipped: t("skipped"), new: t("stateNew") } as const;
  const lines = formatLeftTable(
    rows.map(({ lab, title, step, steps, state }) => [
      String(lab.number),
      title,
      lab.id,
      t("minutes", { minutes: lab.minutes }),
      listLabLanguages(lab)
        .map((language) => labLanguageNames[language])
        .sort()
        .join(", ") || t("noCode"),
      state === "working" ? t("stateWorking", { step, steps }) : stateLabels[state],
    ]),
  );
  const firstElective = course.findIndex(({ week }) => week === null);
  const sections = [t("course"), ...lines.toSpliced(firstElective, 0, "", t("electives"))];
  const open = findNextUnfinishedLab(labContext, 0)?.number;
  const next = open === undefined ? "" : `\n${open === 1 ? t("start") : t("another", { number: open })}\n`;
  const text = `${sections.map((line) => line.trimEnd()).join("\n")}\n${next}`;
  const labs = rows.map(({ lab, title, step, steps, state }) => ({
    id: lab.id,
    number: lab.number,
    title,
    minutes: lab.minutes,
    languages: listLabLanguages(lab),
    step,
    steps,
    state,
  }));
  printLabResult(labContext, text, { type: "lab-list", current: file.progress.current, labs });
}

/**
 * Resets a `step` or the whole `lab`: it restores the files and repairs the faults.
 * Resetting the whole lab also kills its topologies and removes its scheduler.
 */
export async function runReset(
  labContext: LabContext,
  input: { readonly args: { readonly what: string | undefined } },
): Promise<void> {
  const { t, runtime } = labContext;
  const session = getCurrentSession(labContext);
  const isEntireLab = input.args.what === "lab";
  const { healed, killed, schedulerRemoved, kept } = await resetLab(runtime, session, {
    scope: isEntireLab ? "lab" : "step",
    openCluster: createClusterOpener(labContext, session),
    up: (await import("../../cluster/up-output.ts")).createUpCallbacks(createMutedContext(labContext)),
  });
  const page = await loadPage(labContext, session.lab);
  const lines = [
    ...healed.map((what) => t("healed", { what })),
    ...killed.map((name) => t("killedTopology", { name })),
    ...(schedulerRemoved ? [t("schedulerRemoved")] : []),
    ...(kept.length === 0 ? [] : [t("kept", { files: kept.join(", ") })]),
    t(isEntireLab ? "resetLab" : "resetStep"),
  ];
  printLabResult(
    labContext,
    `${lines.join("\n")}\n${stepPage(page, session)}\n${describeNextAction(page, session)}\n`,
    {
      ...stepData(page, session),
      type: "lab-reset",
      healed,
      killed,
      schedulerRemoved,
      kept,
    },
  );
}

/** Heals the faults that the student has injected. */
export async function runUndo(labContext: LabContext): Promise<void> {
  const { t } = labContext;
  const session = getCurrentSession(labContext);
  const healed = await healCluster(session.lab, createClusterOpener(labContext, session));
  const text = healed.length === 0 ? t("nothingToHeal") : healed.map((what) => t("healed", { what })).join("\n");
  printLabResult(labContext, `${text}\n`, { type: "lab-undo", healed });
}

/** Writes the solution into `solution/` next to the student's own files, and prints the commands of this step. */
export async function runSolution(
  labContext: LabContext,
  input: { readonly options: { readonly anyway: boolean } },
): Promise<void> {
  const { t, runtime, context } = labContext;
  const session = getCurrentSession(labContext);
  const { lab, step, progress, isDone, isUnlocked } = session;
  const files = new Map(await readLabFiles(runtime, lab, "solution", progress?.portOffset));
  for (const action of step.test?.solution ?? [])
    if (typeof action !== "string" && "install" in action)
      for (const [name, bytes] of await readInstalledFiles(runtime, lab, action, progress?.portOffset))
        files.set(name, bytes);
  if (!(await hasSolution(runtime, lab))) throw noSolutionError();
  if (!isDone && !isUnlocked && !input.options.anyway) throw tooEarlyError();
  // A graded lab has one solution for all its steps.
  const laterSteps = lab.steps.slice(lab.steps.findIndex(({ id }) => id === step.id) + 1);
  const revealsExercise = laterSteps.some(
    ({ kind, test }) => kind === "exercise" && test?.solution.includes("solution"),
  );
  if (revealsExercise && !input.options.anyway) throw exerciseAheadError();
  const folder = `${progress?.folder}/solution`;
  await installFiles(runtime, files, folder);
  await session.showSolution();
  const commands = (step.test?.solution ?? []).flatMap((action) =>
    renderAction(action, t, context.globals.language).map((line) => movePorts(line, lab, progress?.portOffset ?? 0)),
  );
  const lines = [
    t("solutionLaid", { folder }),
    ...(commands.length === 0 ? [] : [t("solutionActs")]),
    ...commands.map((line) => `    ${line}`),
  ];
  printLabResult(labContext, `${lines.join("\n")}\n`, {
    type: "lab-solution",
    lab: lab.id,
    step: step.id,
    folder,
    commands,
  });
}

function createClusterOpener(context: LabContext, { lab }: LabSession): () => Promise<LabCluster> {
  return () => openCluster(context, lab);
}

const labSolutionError = defineError({
  code: "SL-LAB-SOLUTION",
  meaning: {
    en: "You asked for the solution, but the step is not done yet, or your teacher has withheld the solution.",
    zh: "当前步骤尚未完成，或老师未公开答案，因此不显示答案。",
  },
  hint: {
    en: "Try `storm-lab lab hint` first, or run `storm-lab lab solution --anyway` to see the solution now.",
    zh: "请先尝试 `storm-lab lab hint`，或运行 `storm-lab lab solution --anyway` 直接查看答案。",
  },
  exitCode: exitCodes.usage,
});

function noSolutionError(): StormLabError {
  return labSolutionError({
    what: { en: "this lab does not include a solution", zh: "这个实验不附带答案" },
    why: { en: "only your teacher has the solution", zh: "只有老师持有答案" },
    hint: suggestCommand("storm-lab lab hint"),
  });
}

function exerciseAheadError(): StormLabError {
  return labSolutionError({
    what: { en: "this lab's exercise is not done yet", zh: "这个实验的独立练习还没有完成" },
    why: {
      en: "the lab has only one solution, which also solves the exercise",
      zh: "这个实验只有一份答案，其中也包含独立练习的答案",
    },
    hint: suggest(
      { en: "run `{0}` or `{1}`", zh: "运行 `{0}` 或 `{1}`" },
      "storm-lab lab next",
      "storm-lab lab solution --anyway",
    ),
  });
}

function tooEarlyError(): StormLabError {
  return labSolutionError({
    what: { en: "this step is not done yet", zh: "这一步还没有完成" },
    why: {
      en: "you will learn more if you try it yourself first; each step has three hints",
      zh: "先自己尝试收获更大；每一步都有三条提示",
    },
    hint: suggest(
      { en: "run `{0}` or `{1}`", zh: "运行 `{0}` 或 `{1}`" },
      "storm-lab lab hint",
      "storm-lab lab solution --anyway",
    ),
  });
}
