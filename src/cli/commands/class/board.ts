/**
 * `storm-lab class board` shows how far each student is in a lab.
 * It fills a terminal, and prints the board once where there is none.
 */

import type { Board, BoardRow } from "../../../teaching/classroom/index.ts";
import type { CommandContext } from "../../command.ts";
import type { SubcommandInput } from "../../define-command.ts";
import { canUseFullScreen, createRestoreHook, resolveTheme } from "../../full-screen.ts";
import type { classCommand } from "../class.ts";
import { openLabCatalog } from "../lab/open-catalog.ts";
import { loadBoardLabs, openClassRuntime, requireServedClass } from "./class-context.ts";

const minuteMs = 60_000;

export async function runBoard(
  context: CommandContext,
  input: SubcommandInput<typeof classCommand, "board">,
): Promise<void> {
  const {
    computeBoard,
    renderBoardLines,
    getBoardTranslator,
    createBoardState,
    createNameFormatter,
    takeClassSnapshot,
    runClassBoard,
  } = await import("../../../tui/class/index.ts");
  const { stdout, globals, interrupted } = context;
  const { language, ascii } = globals;
  const runtime = openClassRuntime(context);
  const store = await requireServedClass(runtime);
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
  else
    stdout.write(
      `${JSON.stringify(toBoardJson(computeBoard(snapshot, start), createNameFormatter(snapshot, start, t)))}\n`,
    );
}

function toBoardJson({ lab, rows, histogram, medianMs, finished, stuck }: Board, getName: (row: BoardRow) => string) {
  return {
    v: 1,
    type: "class-board",
    lab: lab.id,
    steps: lab.steps.map(({ id }, index) => ({ id, students: histogram[index], medianMs: medianMs[index] })),
    finished,
    stuck,
    students: rows.map((row) => ({
      name: getName(row),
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
    })),
  };
}
