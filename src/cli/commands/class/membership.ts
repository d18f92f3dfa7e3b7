/** `storm-lab class join|leave|data` is how a student joins a class, leaves it, and sees the shared data. */
import { ClassMember, meetingOf } from "../../../../labs/class/index.ts";
import { type Runtime, shellWord } from "../../../base/index.ts";
import type { CommandContext, CommandInput } from "../../command.ts";
import { askLine, confirm, notAgreed } from "../cluster/confirm.ts";
import { mayAsk } from "../cluster/wizard.ts";
import { answer } from "../texts.ts";
import { joinedClass, memberPlace, openClassRuntime } from "./place.ts";
import { type ClassSay, classSay } from "./texts.ts";

const syncMs = 5_000;

export async function runJoin(context: CommandContext, input: CommandInput): Promise<void> {
  const { stdout, globals } = context;
  const say = classSay(globals.language);
  const meeting = meetingOf(String(input.args.word));
  const runtime = openClassRuntime(context);
  const known = (await ClassMember.open(memberPlace(runtime)))?.membership;
  if (globals.output === "text") stdout.write(`${say("told")}\n`);
  const asks = mayAsk(context, input) && input.options.name === undefined;
  const usual = known?.name ?? madeUpName(runtime, say);
  const name = asks ? await askLine(context, say("askName"), usual) : String(input.options.name ?? usual);
  if (name === null) throw notAgreed(`storm-lab class join ${shellWord(String(input.args.word))}`);
  const takesFaults = input.options.faults === true || (asks && (await confirm(context, say("askFaults"))));
  await using member = await ClassMember.join(memberPlace(runtime), { meeting, name, takesFaults });
  await member.sync(syncMs);
  answer(context, { v: 1, type: "class-joined", name, takesFaults }, `${say("welcome", { name })}\n`);
}

export async function runLeave(context: CommandContext, input: CommandInput): Promise<void> {
  const say = classSay(context.globals.language);
  await using member = await joinedClass(openClassRuntime(context));
  const forget = input.options.forget === true;
  await member.leave(forget);
  answer(context, { v: 1, type: "class-left", forgotten: forget }, `${say(forget ? "forgotten" : "left")}\n`);
}

export async function runData(context: CommandContext): Promise<void> {
  await using member = await joinedClass(openClassRuntime(context));
  context.stdout.write((await member.data()).map((line) => `${line}\n`).join(""));
}

/** Makes a name for a student who does not choose one, so that no real name is used. */
function madeUpName({ random }: Runtime, say: ClassSay): string {
  const names = say("names").split(" ");
  return `${names[random.below(names.length)]}-${10 + random.below(90)}`;
}
