/**
 * `storm-lab class board` shows how far each student is in a lab.
 * Without a terminal, it prints the board once.
 */

import type { Runtime } from "../../../../runtime/index.ts";
import {
  type Board,
  type ClassStore,
  findByNumber,
  formatStudent,
  resetPin,
} from "../../../../teaching/classroom/index.ts";
import type { CommandContext } from "../../../command.ts";
import type { SubcommandInput } from "../../../define-command.ts";
import { canUseFullScreen, createRestoreHook, resolveTheme } from "../../../full-screen.ts";
import { badOptionError } from "../../shared/option-values.ts";
import { printResult } from "../../shared/texts.ts";
import { openLabCatalog } from "../../students/lab/open-catalog.ts";
import type { classCommand } from "../class.ts";
import { loadBoardLabs, openClassRuntime, requireServedClass } from "./class-context.ts";

const minuteMs = 60_000;

export async function runBoard(
  context: CommandContext,
  input: SubcommandInput<typeof classCommand, "board">,
): Promise<void> {
  const { computeBoard, renderBoardLines, getBoardTranslator, createBoardState, takeClassSnapshot, runClassBoard } =
    await import("../../../../tui/class/index.ts");
  const { stdout, globals, interrupted } = context;
  const { language, ascii } = globals;
  const runtime = openClassRuntime(context);
  const store = await requireServedClass(runtime, input.options.class);
  if (input.options.resetPin !== undefined) return printResetCode(context, runtime, store, input.options.resetPin);
  const labs = await loadBoardLabs(runtime, language);
  const stuckMs = input.options.stuck * minuteMs;
  const lab =
    input.options.lab === undefined ? null : (await (await openLabCatalog(runtime)).resolve(input.options.lab)).id;
  const isAnonymous = input.options.anonymous;
  const start = createBoardState({ lab, order: input.options.sort, isAnonymous });
  if (globals.output === "text" && canUseFullScreen(context)) {
    const onOpen = createRestoreHook(context);
    const shown = { language, theme: resolveTheme("dark"), onlyAscii: ascii, signal: interrupted, onOpen };
    await runClassBoard({ runtime, store, labs, stuckMs, start, ...shown });
    return;
  }
  const snapshot = takeClassSnapshot(store, labs, stuckMs, runtime.clock.nowMs());
  const t = getBoardTranslator(language);
  if (globals.output === "text") stdout.write(`${renderBoardLines(snapshot, start, stdout.columns, t).join("\n")}\n`);
  else stdout.write(`${JSON.stringify(toBoardJson(computeBoard(snapshot, start), isAnonymous))}\n`);
}

async function printResetCode(
  context: CommandContext,
  runtime: Runtime,
  store: ClassStore,
  number: string,
): Promise<void> {
  const student = findByNumber(store.students, number);
  if (student === undefined)
    throw badOptionError("--reset-pin", number, {
      en: `the number of a student who has joined ${store.name}`,
      zh: `已加入 ${store.name} 的学生的学号`,
    });
  const code = await resetPin(runtime, store, student.id);
  const t = (await import("../../../../tui/class/index.ts")).getBoardTranslator(context.globals.language);
  printResult(
    context,
    { v: 1, type: "class-pin-reset", number, code },
    `${t("pinReset", { names: formatStudent(student), code })}\n`,
  );
}

function toBoardJson({ lab, rows, histogram, medianMs, finished, stuck }: Board, isAnonymous: boolean) {
  return {
    v: 1,
    type: "class-board",
    lab: lab.id,
    steps: lab.steps.map(({ id }, index) => ({ id, students: histogram[index], medianMs: medianMs[index] })),
    finished,
    stuck,
    students: rows.map((row) => ({
      ...(!isAnonymous && { number: row.student.number, name: row.student.name }),
      joined: row.student.login !== null,
      step: row.step === null ? null : lab.steps[row.step]?.id,
      cells: row.cells,
      atStepMs: row.atStepMs,
      stuck: row.isStuck,
      finished: row.isFinished,
      left: row.student.hasLeft,
      hints: row.hints,
      seen: row.seen,
      broken: row.broken,
      concern: row.concern,
      lockSources: row.lockSources,
    })),
  };
}
