/**
 * Defines which parts of a lab event are sent to the class. Folders, the cluster's name and the baselines of checks
 * stay on the student's computer. This code is pure.
 */
import * as z from "zod";
import { dataFormats } from "../../runtime/index.ts";
import { severities } from "../../storm/health/report.ts";
import type { LabEvent } from "../lab-engine/index.ts";
import { count, labId, stepsMax, text, time, token } from "./fields.ts";

const seen = text(400);
const language = z.enum(["java", "typescript"]);
const head = { v: z.literal(dataFormats.labProgress), atMs: time, lab: labId };
const stepHead = { ...head, step: token };
const folder = z.literal("").catch("");
const withheld = z.null().catch(null);

const savedStep = z.object({
  startedMs: time,
  doneMs: time.nullable(),
  hints: count,
  checks: count,
  prediction: token.nullable(),
  actual: token.nullable(),
  seen: seen.nullable(),
  seenZh: seen.nullable(),
  broken: token.nullable(),
  solutionShown: z.boolean(),
});

export const restoredEvent = z.object({
  ...head,
  event: z.literal("restored"),
  folder,
  language: language.nullable(),
  unlocked: z.array(token).max(stepsMax),
  saved: z.object({
    contentHash: token,
    portOffset: count,
    isJava: z.boolean(),
    startedMs: time,
    finishedMs: time.nullable(),
    step: token.nullable(),
    steps: z.array(z.tuple([token, savedStep])).max(stepsMax),
  }),
});

export const sharedEvent: z.ZodType<LabEvent> = z.discriminatedUnion("event", [
  restoredEvent,
  z.object({
    ...head,
    event: z.literal("started"),
    folder,
    cluster: withheld,
    contentHash: token,
    portOffset: count,
    in: language.exactOptional(),
    isChosen: z.boolean().exactOptional(),
  }),
  z.object({ ...head, event: z.enum(["lab-reset", "finished"]) }),
  z.object({ ...stepHead, event: z.enum(["step-started", "step-done", "solution-shown", "step-reset", "unlocked"]) }),
  z.object({ ...stepHead, event: z.literal("predicted"), answer: token }),
  z.object({ ...stepHead, event: z.literal("hinted"), hint: count }),
  z.object({
    ...stepHead,
    event: z.literal("checked"),
    met: z.boolean(),
    seen,
    seenZh: seen,
    actual: text(64).exactOptional(),
    broken: text(64).exactOptional(),
  }),
]);

/** The worst problem of a student's cluster. Its suggested fix is not sent, since that names the cluster. */
export const sharedProblem = z.object({ severity: z.enum(severities), what: z.object({ en: seen, zh: seen }) });
export type SharedProblem = z.infer<typeof sharedProblem>;

/** Replaces the student's home folder with `~` in a JSON text. */
export function hideHome(json: string, home: string): string {
  return home.length <= 1 ? json : json.replaceAll(JSON.stringify(home).slice(1, -1), "~");
}
