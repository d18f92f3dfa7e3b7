/**
 * Connects a lab with a class. With each lab command, and all the time while `lab start` runs,
 * the class gets the student's progress, and the student gets the teacher's messages.
 * A student without a class notices nothing, and nobody waits long for a teacher who is away.
 */

import { findErrorJson, isStormLabError, pushAll } from "../../../platform/base/index.ts";
import { pause } from "../../../runtime/index.ts";
import {
  type ClassFault,
  ClassMember,
  classFaults,
  type Note,
  type SentNote,
} from "../../../teaching/classroom/index.ts";
import { runTool } from "../../../tools/index.ts";
import { createMemberContext } from "../class/class-context.ts";
import { getCurrentSession, type LabContext, loadLabTexts, openCluster } from "./lab-context.ts";
import { ProblemWatch } from "./problem-watch.ts";

/** A command waits at most this long. */
const timeoutMs = 700;
const syncEveryMs = 1000;
/** A fault for everybody is only for students who are there when the teacher sends it. */
const faultAgeMs = 60_000;
const minuteMs = 60_000;

/**
 * Sends the progress once, and shows the teacher's messages. By default they go to standard error, so they do not mix
 * with a command's output. A caller that repeats this passes `problems`.
 */
export async function syncWithClass(
  labContext: LabContext,
  show = createNotePrinter(labContext),
  problems?: ProblemWatch,
): Promise<void> {
  await using member = await ClassMember.open(createMemberContext(labContext.runtime));
  if (member === null) return;
  for (const received of await receiveNotes(labContext, member, show, problems)) {
    const text = await handleNote(labContext, member, received);
    if (text !== null) show(text);
  }
  await member.keepNotes();
}

function createNotePrinter({ context }: LabContext): (text: string) => void {
  return (text) => context.stderr.write(`\n${text}\n`);
}

/** Runs while a lab is on the screen. */
export class ClassLink implements AsyncDisposable {
  readonly #labContext: LabContext;
  readonly #notes: SentNote[] = [];
  readonly #closed = new AbortController();
  readonly #running: Promise<void>;
  #member: ClassMember | null = null;

  constructor(labContext: LabContext) {
    this.#labContext = labContext;
    this.#running = this.#run();
  }

  /** Handles the teacher's new messages and returns them as text. */
  async take(): Promise<string | null> {
    const received = this.#notes.shift();
    return received === undefined || this.#member === null
      ? null
      : handleNote(this.#labContext, this.#member, received);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#closed.abort();
    await this.#member?.[Symbol.asyncDispose]();
    await this.#running;
    await this.#member?.keepNotes();
  }

  /** The student may also join a class while the lab runs. */
  async #run(): Promise<void> {
    const { signal } = this.#closed;
    const problems = new ProblemWatch();
    const show = createNotePrinter(this.#labContext);
    while (!signal.aborted) {
      this.#member ??= await ClassMember.open(createMemberContext(this.#labContext.runtime));
      if (this.#member !== null)
        pushAll(this.#notes, await receiveNotes(this.#labContext, this.#member, show, problems));
      await pause(this.#labContext.runtime.timers, syncEveryMs, signal);
    }
  }
}

/** A lab goes on even if the class cannot be reached. */
async function receiveNotes(
  labContext: LabContext,
  member: ClassMember,
  show: (text: string) => void,
  problems: ProblemWatch | undefined,
): Promise<readonly SentNote[]> {
  const { runtime, t } = labContext;
  const response = await member.sync(timeoutMs, problems?.poll(labContext)).catch((error: unknown) => {
    if (!isStormLabError(error)) throw error;
    runtime.log.debug(`your progress was not sent to the class: ${error.message}`);
    return null;
  });
  if (response?.kind === "refused" && response.why === "unknown") {
    await member.end();
    show(t("classOver"));
  }
  return response?.kind === "heard" ? response.notes : [];
}

/** Returns null if there is nothing to show. */
async function handleNote(
  labContext: LabContext,
  member: ClassMember,
  { n, ageMs, note }: SentNote,
): Promise<string | null> {
  const { t, context } = labContext;
  const minutes = Math.floor(ageMs / minuteMs);
  const formatNote = (text: string): string =>
    context.stdout.style("cyan", t(minutes === 0 ? "teacherNow" : "teacherAgo", { text, minutes }));
  if (note.kind === "text") return formatNote(note.text);
  if (note.kind === "unlock") return applyUnlock(labContext, note, formatNote);
  if (note.kind !== "fault" || !member.membership.takesFaults || ageMs > faultAgeMs) return null;
  return (await member.claim(n)) ? formatNote(await injectFault(labContext, note.fault)) : null;
}

async function applyUnlock(
  labContext: LabContext,
  { lab: id, step }: Note & { readonly kind: "unlock" },
  formatNote: (text: string) => string,
): Promise<string | null> {
  const lab = labContext.catalog.labs.find((each) => each.id === id);
  const number = (lab?.steps.findIndex((each) => each.id === step) ?? -1) + 1;
  if (lab === undefined || number === 0 || labContext.file.progress.unlocked.has(`${id}/${step}`)) return null;
  await labContext.file.add({ lab: id, event: "unlocked", step });
  const title =
    (await loadLabTexts(labContext, lab))[labContext.context.globals.language].steps.get(step)?.title ?? step;
  return formatNote(labContext.t("unlocked", { step: number, title }));
}

/** Runs one of the known faults on the cluster of the student's lab, just as if the student had typed it. */
async function injectFault(labContext: LabContext, fault: ClassFault): Promise<string> {
  const { t, runtime } = labContext;
  const commandArgs: readonly string[] = classFaults[fault];
  const command = `storm-lab ${commandArgs.join(" ")}`;
  const cluster = await openCluster(labContext, getCurrentSession(labContext).lab).catch(() => null);
  if (cluster === null) return t("faultNowhere", { command });
  const args = [...commandArgs, "--cluster", cluster.name];
  const ran = await runTool(runtime, "storm-lab", [
    ...args,
    "--output",
    "json",
    "--lang",
    labContext.context.globals.language,
  ]);
  const error = findErrorJson(ran?.output.split("\n") ?? []);
  const reason = error === null ? `exit code ${ran?.code}` : `${error.code} ${error.message}`;
  return t(ran?.code === 0 ? "faultBrought" : "faultFailed", { command, reason });
}
