/**
 * Verifies labs, for authors and CI. Each step's check must fail for the intended reason on the starter, reject each
 * listed mistake, and pass on the solution.
 */

import { dirname, join } from "../../platform/base/paths.ts";
import { languages } from "../../platform/i18n/index.ts";
import { stretchTimeout, waitFor } from "../../runtime/index.ts";
import { type ActionContext, ActionRunner } from "./action-runner.ts";
import { createCheckContext } from "./check-context.ts";
import { describeError } from "./error-text.ts";
import { type ExpectedFailure, listReasons, matchesFailure } from "./expected-failure.ts";
import type { Action, CheckContext, Lab, LabStep, Mistake, StepResult } from "./lab.ts";
import type { LabCluster } from "./lab-cluster.ts";
import type { LabTexts } from "./lab-files.ts";
import { hintsPerStep } from "./session.ts";

export interface StageReport {
  readonly lab: string;
  readonly step: string;
  /** `starter`, `solution`, or `mistake "NAME"`. */
  readonly stage: string;
  readonly ok: boolean;
  readonly seen: string;
  /** The reasons that the check gave. Present only if the stage failed. */
  readonly reasons?: readonly string[];
  /** True means that the check cannot tell whether this answer is right. */
  readonly isUndecided: boolean;
  /** A weakness of the lab that does not fail the stage. */
  readonly warning?: StepResult["warning"];
}

export interface VerifyContext extends ActionContext {
  readonly interrupted: AbortSignal;
  /** The pause between two checks. Default: 500. */
  readonly intervalMs?: number;
  readonly onStage: (report: StageReport) => void;
}

/** The timeout is long because Apache Storm's Java workers are slow to start. */
const stageTimeoutMs = 120_000;
const pollIntervalMs = 500;
/** How long a topology may take to reach its supervisors. */
const fetchedMs = 60_000;
/**
 * How many times in a row the starter may pass a check before verification fails. A single pass proves nothing, because
 * a growing count may briefly equal the expected number.
 */
const metPollsMax = 10;
/** The minimum number of typical mistakes for a lab in which the checker tests a student's function. */
const mistakesMin = 6;
/** Workers publish about once a second, so a state that lasts this long is not transient. */
const defaultHoldMs = 1000;

/** Returns the problems in the labs' definitions and texts. */
export function validateLabs(labs: readonly Lab[], texts: ReadonlyMap<string, LabTexts>): string[] {
  return [
    ...findDuplicates(labs.map(({ id }) => id)).map((id) => `duplicate lab id "${id}"`),
    ...labs.flatMap((lab) =>
      [
        ...stepFaults(lab),
        ...findSubmissionFaults(lab),
        ...findMistakeFaults(lab),
        ...validateTexts(lab, texts.get(lab.id)),
      ].map((fault) => `${lab.id}: ${fault}`),
    ),
  ];
}

/** Returns the imports in a student's files other than storm-lab, Node's built-in modules and the lab's own files. */
export function listForeignImports(files: ReadonlyMap<string, Uint8Array>): string[] {
  return [...files].flatMap(([name, bytes]) => {
    if (!name.endsWith(".ts")) return [];
    const found = [
      ...new TextDecoder().decode(bytes).matchAll(/^(?:import|export)\s+(?:[^"';()]*?\sfrom\s+)?["']([^"']+)["']/gm),
    ];
    return found.flatMap(([, from = ""]) =>
      /^(storm-lab(\/(trident|zeromq|zookeeper))?$|node:|\.\/)/.test(from) ||
      (from.startsWith("../") && !join(dirname(name), from).startsWith("../"))
        ? []
        : [`${name} imports ${from}`],
    );
  });
}

/** Verifies each step of a lab. Returns false at the first unexpected result, because later steps build on it. */
export async function verifyLab(context: VerifyContext): Promise<boolean> {
  const { lab, runtime, folder, open } = context;
  const baselines = new Map<string, unknown>();
  const getContext = () => createCheckContext(lab, { runtime, folder, baselines }, open);
  await using acts = new ActionRunner(context, baselines);
  const runAction = async (each: Action): Promise<void> => {
    await acts.run(each);
    if ("topologies" in lab && lab.needs.cluster) await waitUntilFetched(context, lab.topologies, await open());
  };
  await acts.run("starter");
  for (const step of lab.steps) {
    const { test } = step;
    for (const each of test?.starter ?? []) await runAction(each);
    // Take the baseline before running any of the step's actions.
    baselines.set(step.id, await step.baseline?.(await getContext()));
    if (test === undefined) continue;
    const isIntended = (evidence: StepResult) => isRefusal(evidence, test.fails);
    const limitMs = test.once === true ? 0 : (test.timeoutMs ?? stageTimeoutMs);
    if (!(await runStage(context, step, getContext, "starter", isIntended, limitMs))) return false;
    const mistakes = lab.mistakes[step.id] ?? [];
    for (const mistake of "none" in mistakes ? [] : mistakes) {
      const restore = await acts.snapshot(mistake.actions);
      for (const each of mistake.actions) await runAction(each);
      if (!(await verifyMistake(context, step, getContext, mistake))) return false;
      await restore();
      for (const each of mistake.undo ?? []) await runAction(each);
      if (mistake.resetsStep === true) baselines.set(step.id, await step.baseline?.(await getContext()));
    }
    for (const each of test.solution) await runAction(each);
    if (!(await runStage(context, step, getContext, "solution", ({ met }) => met, limitMs))) return false;
    if (test.thorough === undefined) continue;
    const ok = await runStage(context, { ...step, check: test.thorough }, getContext, "solution", ({ met }) => met, 0);
    if (!ok || context.interrupted.aborted) return false;
  }
  return true;
}

/**
 * Waits until the topologies' workers have started. Apache Storm's supervisor exits if a topology changes during its
 * download, and verification, unlike a student, is fast enough to cause that.
 */
async function waitUntilFetched(
  { runtime, interrupted, intervalMs = pollIntervalMs }: VerifyContext,
  topologies: readonly string[],
  cluster: LabCluster,
): Promise<void> {
  if (cluster.layout.spec.engine !== "apache-storm") return;
  const isFetched = async (name: string) => {
    const topology = await cluster.findTopology(name);
    return topology === null || (await cluster.listWorkers(name)).length >= topology.workersTotal;
  };
  const wait = {
    what: "the topologies' workers",
    intervalMs,
    timeoutMs: fetchedMs,
    signal: interrupted,
  };
  await waitFor(runtime, wait, async () => !(await Promise.all(topologies.map(isFetched))).includes(false));
}

/** Polls the step's check until it gives the intended result, or the time limit is reached. */
async function runStage(
  { lab, runtime, interrupted, onStage, intervalMs = pollIntervalMs }: VerifyContext,
  step: LabStep,
  given: () => Promise<CheckContext>,
  name: StageReport["stage"],
  isExpected: (evidence: StepResult) => boolean,
  limitMs: number,
): Promise<boolean> {
  const wait = { what: `step ${step.id}`, intervalMs, timeoutMs: limitMs, signal: interrupted };
  let metPolls = 0;
  let evidence!: StepResult;
  await waitFor(runtime, wait, async () => {
    evidence = await runCheck(step, given);
    metPolls = evidence.met ? metPolls + 1 : 0;
    return isExpected(evidence) || metPolls > metPollsMax;
  });
  const ok = isExpected(evidence);
  const { seen, isUndecided = false, warning } = evidence;
  onStage({
    lab: lab.id,
    step: step.id,
    stage: name,
    ...summarize(ok, seen),
    isUndecided,
    ...(warning && { warning }),
  });
  return ok;
}

/**
 * Verifies that a step's check rejects a mistake. The check must never pass, because a single pass would complete the
 * step for a student.
 */
async function verifyMistake(
  { lab, runtime, interrupted, onStage, intervalMs = pollIntervalMs }: VerifyContext,
  step: LabStep,
  given: () => Promise<CheckContext>,
  { name, fails, check, holdMs = defaultHoldMs }: Mistake,
): Promise<boolean> {
  const timeoutMs = holdMs === 0 ? 0 : stretchTimeout(runtime.timers, step.test?.timeoutMs ?? stageTimeoutMs);
  // The polling function applies the timeout itself, so that a last-moment failure still gets its full `holdMs`.
  const wait = {
    what: `the report of "${name}"`,
    intervalMs,
    timeoutMs: Infinity,
    signal: interrupted,
  };
  let sinceMs: number | null = null;
  let evidence!: StepResult;
  let ok = false;
  await waitFor(runtime, wait, async (waitedMs) => {
    evidence = await runCheck(check === undefined ? step : { ...step, check }, given);
    const nowMs = runtime.clock.monotonicMs();
    sinceMs = isRefusal(evidence, fails) ? (sinceMs ?? nowMs) : null;
    ok = sinceMs !== null && nowMs - sinceMs >= holdMs;
    return ok || evidence.met || (sinceMs === null && waitedMs >= timeoutMs);
  });
  const { seen, isUndecided = false } = evidence;
  onStage({ lab: lab.id, step: step.id, stage: `mistake "${name}"`, ...summarize(ok, seen), isUndecided });
  return ok && !interrupted.aborted;
}

function summarize(ok: boolean, seen: StepResult["seen"]): Pick<StageReport, "ok" | "seen" | "reasons"> {
  return { ok, seen: seen.en, ...(!ok && { reasons: listReasons(seen) }) };
}

/** Returns true if the check finished, and failed in the expected way. */
function isRefusal({ met, isUnfinished = false, seen }: StepResult, fails: ExpectedFailure): boolean {
  return !met && !isUnfinished && matchesFailure(seen, fails);
}

async function runCheck(step: LabStep, given: () => Promise<CheckContext>): Promise<StepResult> {
  try {
    return await (step.check as NonNullable<LabStep["check"]>)(await given());
  } catch (error) {
    return { met: false, expected: { en: "", zh: "" }, seen: describeError(error), where: "" };
  }
}

function stepFaults({ steps }: Lab): string[] {
  const needsCheck = ({ kind }: LabStep) => kind !== "read" && kind !== "predict";
  return [
    ...findDuplicates(steps.map(({ id }) => id)).map((id) => `duplicate step id "${id}"`),
    ...steps.flatMap((step, index) => [
      ...(needsCheck(step) === (step.check !== undefined)
        ? []
        : [`${step.id}: a ${step.kind} step ${needsCheck(step) ? "must" : "must not"} have a check`]),
      ...(needsCheck(step) && step.test === undefined
        ? [
            `${step.id}: its check cannot be verified without a test field${"proof" in step ? "; rename proof to test" : ""}`,
          ]
        : []),
      ...((step.kind === "predict") === (step.choices?.length ?? 0) > 1
        ? []
        : [`${step.id}: a predict step needs at least two choices, and other steps must have none`]),
      ...(step.reveals === undefined ||
      steps.slice(0, index).some(({ id, kind }) => id === step.reveals && kind === "predict")
        ? []
        : [`${step.id}: reveals ${step.reveals}, which is not an earlier predict step`]),
      ...(step.kind === "predict" && !steps.some(({ reveals }) => reveals === step.id)
        ? [`${step.id}: no step reveals its result`]
        : []),
    ]),
  ];
}

/** Returns the problems in a lab's list of typical mistakes. */
function findMistakeFaults({ steps, mistakes }: Lab): string[] {
  const checked = steps.filter(({ check }) => check !== undefined);
  const count = (id: string) => {
    const entry = mistakes[id] ?? [];
    return "none" in entry ? 0 : entry.length;
  };
  const worlds = checked.filter(({ invariants }) => invariants !== undefined);
  const ofPart = worlds.reduce((sum, { id }) => sum + count(id), 0);
  return [
    ...(worlds.length > 0 && ofPart < mistakesMin
      ? [`it has ${ofPart} typical mistakes, but needs ${mistakesMin}`]
      : []),
    ...Object.keys(mistakes)
      .filter((id) => !checked.some((step) => step.id === id))
      .map((id) => `mistakes refers to "${id}", which is not a step with a check`),
  ];
}

function findSubmissionFaults(lab: Lab): string[] {
  const topologies = lab.needs === null ? [] : lab.topologies;
  return (lab.submissions ?? []).flatMap(({ steps, topology }) => [
    ...(topologies.includes(topology)
      ? []
      : [`submissions refers to "${topology}", which is not one of its topologies`]),
    ...steps
      .filter((id) => !lab.steps.some((step) => step.id === id))
      .map((id) => `submissions refers to "${id}", which is not a step`),
  ]);
}

function validateTexts(lab: Lab, texts: LabTexts | undefined): string[] {
  if (texts === undefined) return ["it has no texts"];
  const { steps } = lab;
  return languages.flatMap((language) => {
    const file = `${language}.md`;
    const { title, goals, steps: stepTexts } = texts[language];
    const unknown = [...stepTexts.keys()].filter((id) => !steps.some((step) => step.id === id));
    return [
      ...(title === "" || goals.length === 0 ? [`${file} has no title or no goals`] : []),
      ...unknown.map((id) => `${file} describes a step ${id} that does not exist`),
      ...steps.flatMap(({ id }) => {
        const text = stepTexts.get(id);
        if (text === undefined || text.title === "" || text.body === "")
          return [`${file} does not describe step ${id}`];
        const { length } = text.hints.filter((hint) => hint !== "");
        return length <= hintsPerStep
          ? []
          : [`${file}: step ${id} has ${length} hints, but at most ${hintsPerStep} are shown`];
      }),
    ];
  });
}

function findDuplicates(names: readonly string[]): string[] {
  return [...new Set(names.filter((name, index) => names.indexOf(name) !== index))];
}
