/** `storm-lab class broadcast` sends the teacher's messages without the board. */

import { type StormLabError, suggestCommand, wrongUsageError } from "../../../../platform/base/index.ts";
import { type BoardLab, findBusiestLab, type NewNote } from "../../../../teaching/classroom/index.ts";
import type { CommandContext } from "../../../command.ts";
import type { SubcommandInput } from "../../../define-command.ts";
import { badOptionError } from "../../shared/option-values.ts";
import { printResult } from "../../shared/texts.ts";
import { openLabCatalog } from "../../students/lab/open-catalog.ts";
import type { classCommand } from "../class.ts";
import { loadBoardLabs, openClassRuntime, requireServedClass } from "./class-context.ts";
import { getClassTranslator } from "./texts.ts";

export async function runBroadcast(
  context: CommandContext,
  input: SubcommandInput<typeof classCommand, "broadcast">,
): Promise<void> {
  const { globals } = context;
  const runtime = openClassRuntime(context);
  const store = await requireServedClass(runtime);
  const text = input.args.words.join(" ").trim();
  const { unlock, fault, lab, dismiss } = input.options;
  const labs = await loadBoardLabs(runtime, globals.language);
  const named = lab === undefined ? null : (await openLabCatalog(runtime)).require(lab).id;
  const meant = named === null ? findBusiestLab(store.students, labs) : labs.find(({ id }) => id === named);
  const notes: NewNote[] = [
    ...(text === "" ? [] : [{ kind: "text", text } as const]),
    ...(unlock === undefined ? [] : [{ kind: "unlock", ...findStep(meant as BoardLab, unlock) } as const]),
    ...(fault === undefined ? [] : [{ kind: "fault", fault } as const]),
    ...(dismiss ? [{ kind: "dismiss" } as const] : []),
  ];
  if (notes.length === 0) throw emptyBroadcastError();
  const count = store.students.filter(({ hasLeft }) => !hasLeft).length;
  for (const note of notes) await store.postNote(note);
  const message = getClassTranslator(globals.language)(store.isServed ? "broadcastSent" : "broadcastQueued", { count });
  printResult(context, { v: 1, type: "class-broadcast", students: count, served: store.isServed }, `${message}\n`);
}

function findStep(
  { id: lab, number, steps }: BoardLab,
  stepArg: string,
): { readonly lab: string; readonly step: string } {
  const step = steps.find(({ id }, index) => id === stepArg || String(index + 1) === stepArg);
  if (step !== undefined) return { lab, step: step.id };
  const names = steps.map(({ id }) => id).join(", ");
  throw badOptionError("--unlock", stepArg, {
    en: `a step of lab ${number}: ${names}`,
    zh: `实验 ${number} 的步骤：${names}`,
  });
}

function emptyBroadcastError(): StormLabError {
  return wrongUsageError({
    what: { en: "nothing to broadcast", zh: "没有要发送的内容" },
    why: {
      en: "specify a message, --unlock, --fault or --dismiss",
      zh: "需要一条消息，或 --unlock、--fault、--dismiss 之一",
    },
    hint: suggestCommand('storm-lab class broadcast "Break until ten"'),
  });
}
