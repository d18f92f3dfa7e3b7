/**
 * Connects the labs with the class. Each lab command, and each open lab screen, sends the student's work and receives
 * the teacher's messages. Without a class nothing happens, and an unreachable class causes only a short delay.
 */

import { findErrorJson, pushAll } from "../../../../platform/base/index.ts";
import { pause } from "../../../../runtime/index.ts";
import { runTool } from "../../../../software/index.ts";
import {
  type ClassFault,
  ClassMember,
  classFaults,
  type DeliveryStatus,
  describeDelivery,
  describeSignedOut,
  findCurrentStudent,
  listUnsentLabs,
  type Note,
  readSession,
  type SentNote,
} from "../../../../teaching/classroom/index.ts";
import { adaptAdvice } from "../../../advice.ts";
import { isInDashboard } from "../../../shell.ts";
import { getComputer, openCurrentProgress } from "./current-student.ts";
import { getCurrentSession, type LabContext, loadLabTexts, openCluster } from "./lab-context.ts";
import { ProblemWatch } from "./problem-watch.ts";

/** How long a command waits for each reply from the class. An open lab syncs in the background, and waits longer. */
const commandTimeoutMs = 1000;
const screenTimeoutMs = 3000;
const syncEveryMs = 2000;
/**
 * A fault that the teacher broadcast longer ago than this is ignored, so that it does not hit students who come later.
 */
const faultAgeMs = 60_000;
const minuteMs = 60_000;

export interface ClassNews {
  /** The teacher's new messages. */
  readonly notes: readonly string[];
  /** Null means that nobody has ever joined a class on this computer. */
  readonly status: DeliveryStatus | null;
}

/**
 * Sends the student's work to the class, and returns the teacher's messages. Callers that sync periodically pass
 * `problems`, to report the cluster's worst problem too.
 */
export async function syncWithClass(labContext: LabContext, problems?: ProblemWatch): Promise<ClassNews> {
  const { language } = labContext.context.globals;
  const computer = getComputer(labContext.runtime);
  await using member = await ClassMember.open(computer, problems === undefined ? commandTimeoutMs : screenTimeoutMs);
  if (member === null) {
    const previous = await readSession(computer);
    return {
      notes: [],
      status: previous && describeSignedOut(previous, await listUnsentLabs(computer, previous), language),
    };
  }
  const delivery = await member.sync({ problem: problems?.poll(labContext), isAutomatic: problems !== undefined });
  const notes: string[] = [];
  for (const received of member.session.id === labContext.student?.id ? await member.takeNotes() : []) {
    const text = await handleNote(labContext, member, received);
    if (text !== null) notes.push(text);
  }
  return { notes, status: describeDelivery(member.session, delivery, language) };
}

/**
 * On a shared computer, the previous student may have forgotten to sign out. This asks the class whether that session
 * has ended, before a command can show or change the student's labs.
 */
export async function confirmStudent(labContext: LabContext): Promise<LabContext> {
  const { runtime, student } = labContext;
  if (student?.isShared !== true) return labContext;
  await using member = new ClassMember(getComputer(runtime), student, commandTimeoutMs);
  await member.sync();
  return { ...labContext, ...(await openCurrentProgress(runtime)) };
}

/** Syncs after a command. It prints to standard error, so as not to mix with the command's output. */
export async function reportToClass(labContext: LabContext): Promise<void> {
  const { stderr, globals } = labContext.context;
  const { notes, status } = await syncWithClass(labContext);
  for (const note of notes) stderr.write(`\n${adaptAdvice(note)}\n`);
  // The dashboard has its own line for the status.
  if (status !== null && globals.output === "text" && !isInDashboard())
    stderr.write(`\n${stderr.style(status.isComplete ? "dim" : "yellow", adaptAdvice(status.text))}\n`);
}

/** Syncs in the background while `lab start` shows a lab. */
export class ClassLink implements AsyncDisposable {
  readonly #lines: string[] = [];
  readonly #closed = new AbortController();
  readonly #running: Promise<void>;
  #hasEnded = false;

  constructor(labContext: LabContext) {
    this.#running = this.#run(labContext).finally(() => {
      this.#hasEnded = true;
    });
    // Avoid an unhandled rejection. The error is thrown when this object is disposed.
    this.#running.catch(() => {});
  }

  /** True means that the lab must close: the student has signed out, another has signed in, or syncing has failed. */
  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** Returns the next message of the teacher or change of status, or null. */
  take(): string | null {
    return this.#lines.shift() ?? null;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#closed.abort();
    await this.#running;
  }

  async #run(labContext: LabContext): Promise<void> {
    const { runtime, context, student } = labContext;
    const { signal } = this.#closed;
    const problems = new ProblemWatch();
    let shown = "";
    while (!signal.aborted && (await findCurrentStudent(getComputer(runtime)))?.id === student?.id) {
      const { notes, status } = await syncWithClass(labContext, problems);
      pushAll(this.#lines, notes);
      if (status !== null && status.text !== shown)
        this.#lines.push(context.stdout.style(status.isComplete ? "dim" : "yellow", adaptAdvice(status.text)));
      shown = status?.text ?? "";
      await pause(runtime.timers, syncEveryMs, signal);
    }
  }
}

/** Acts on a note from the teacher. Returns the text to show the student, or null if there is none. */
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
  if (!member.session.allowsFaults || ageMs > faultAgeMs) return null;
  return (await member.claimFault(n)) ? formatNote(await injectFault(labContext, note.fault)) : null;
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
