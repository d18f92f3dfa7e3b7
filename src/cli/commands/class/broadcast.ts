/** `storm-lab class broadcast` sends the teacher's messages without the board. */
import { type BoardLab, busiestLab, type ClassFault, type NewNote } from "../../../../labs/class/index.ts";
import { exitCodes, StormLabError } from "../../../base/index.ts";
import type { CommandContext, CommandInput } from "../../command.ts";
import { labOf } from "../lab/desk.ts";
import { badOption } from "../option-values.ts";
import { answer } from "../texts.ts";
import { boardLabs, openClassRuntime, servedClass } from "./place.ts";
import { classSay } from "./texts.ts";

export async function runBroadcast(context: CommandContext, input: CommandInput): Promise<void> {
  const { globals } = context;
  const runtime = openClassRuntime(context);
  const book = await servedClass(runtime);
  const text = ((input.args.words ?? []) as readonly string[]).join(" ").trim();
  const { unlock, fault, lab } = input.options;
  const labs = await boardLabs(runtime, globals.language);
  const meant =
    lab === undefined ? busiestLab(book.students, labs) : labs.find(({ id }) => id === labOf(String(lab)).id);
  const notes: NewNote[] = [
    ...(text === "" ? [] : [{ kind: "text", text } as const]),
    ...(unlock === undefined ? [] : [{ kind: "unlock", ...stepOf(meant as BoardLab, String(unlock)) } as const]),
    ...(fault === undefined ? [] : [{ kind: "fault", fault: fault as ClassFault } as const]),
  ];
  if (notes.length === 0) throw nothingToSay();
  for (const note of notes) await book.say(note);
  const count = book.students.filter(({ hasLeft }) => !hasLeft).length;
  const said = classSay(globals.language)(book.isServed ? "said" : "saidLater", { count });
  answer(context, { v: 1, type: "class-broadcast", students: count, served: book.isServed }, `${said}\n`);
}

function stepOf({ id: lab, number, steps }: BoardLab, word: string): { readonly lab: string; readonly step: string } {
  const step = steps.find(({ id }, index) => id === word || String(index + 1) === word);
  if (step !== undefined) return { lab, step: step.id };
  const names = steps.map(({ id }) => id).join(", ");
  throw badOption("--unlock", word, { en: `a step of lab ${number}: ${names}`, zh: `实验 ${number} 的步骤：${names}` });
}

function nothingToSay(): StormLabError {
  return new StormLabError({
    code: "SL-USAGE",
    what: { en: "class broadcast has nothing to send", zh: "没有要发送的内容" },
    why: { en: "a note, --unlock or --fault is needed", zh: "需要一条消息，或 --unlock，或 --fault" },
    hint: 'storm-lab class broadcast "Break until ten"',
    exitCode: exitCodes.usage,
  });
}
