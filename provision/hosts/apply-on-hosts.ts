/**
 * Applies a plan on all hosts in parallel. Completed steps are kept after a failure, so rerunning the command resumes.
 */

import type { Text } from "../../src/platform/i18n/index.ts";
import type { LaunchRecord } from "../machine/launch-daemon.ts";
import { type Action, describeAction, type HostPart, onHost, type PlanStep, trackPercent } from "../plan/actions.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { callNode, endNodeProcess } from "./call-node.ts";
import { openPartHost } from "./cluster-parts.ts";
import { clearHost } from "./host-processes.ts";
import { changeService } from "./host-service.ts";
import { installProgram, requireNodeProgram } from "./program.ts";
import type { SoftwarePacks } from "./software-on-hosts.ts";

export interface ApplyOnHostsOptions {
  readonly steps: StepReporter;
  /** The software archives to upload. Set only by `up`. */
  readonly software?: SoftwarePacks;
  readonly signal?: AbortSignal;
  /** Called with the processes that a host has launched. */
  readonly onLaunched?: (launched: readonly LaunchRecord[]) => void;
}

/**
 * Applies the plan. No daemon starts until all uploads are done, because the supervisor of Apache Storm 2.8.3 exits
 * after about 20 s without ZooKeeper. Rejects with the first error after all hosts have finished.
 */
export async function applyOnHosts(
  context: ProvisionContext,
  { operation: what, parts }: Extract<Action, { readonly kind: "hosts" }>,
  options: ApplyOnHostsOptions,
): Promise<void> {
  const lacking = parts.find(({ actions }) => actions.some(({ kind }) => kind === "install"));
  const program = lacking === undefined ? "" : await requireNodeProgram(context, lacking.spec);
  const uploads = parts.map((part) => uploadPrograms(context, part, program, options));
  await Promise.allSettled(uploads);
  const outcomes = await Promise.allSettled(
    parts.map(async (part, index) => {
      await uploads[index];
      await applyPart(context, what, part, options);
    }),
  );
  for (const outcome of outcomes) if (outcome.status === "rejected") throw outcome.reason;
}

async function uploadPrograms(
  context: ProvisionContext,
  part: HostPart,
  program: string,
  { steps, software, signal }: ApplyOnHostsOptions,
): Promise<void> {
  for (const action of part.actions) {
    if (!isUpload(action)) continue;
    const text = onHost(part, describeAction(action));
    const host = await openPartHost(context, part);
    const options = { onProgress: steps.begin(text), signal };
    if (action.kind === "install") {
      await endNodeProcess(host);
      await installProgram(context, host, program, options);
    } else await software?.install(host, action, options);
    steps.reportDone(text);
  }
}

function isUpload(action: Action) {
  return action.kind === "install" || action.kind === "put" || action.kind === "packages" || action.kind === "jdk";
}

/** Applies one host's steps. Steps that need nothing from this machine run on the host in a single call. */
async function applyPart(
  context: ProvisionContext,
  what: "up" | "down",
  part: HostPart,
  { steps, signal, onLaunched }: ApplyOnHostsOptions,
): Promise<void> {
  const own = part.actions.filter((action) => !isUpload(action) && action.kind !== "service" && action.kind !== "left");
  for (const action of part.actions) {
    const text = onHost(part, describeAction(action));
    if (action.kind === "left") steps.reportSkipped(text);
    else if (action === own[0] && part.isBare === true) {
      await clearHost(context, part, !own.some(({ kind }) => kind === "remove"));
      for (const done of own) steps.reportDone(onHost(part, describeAction(done)));
    } else if (action === own[0]) {
      const plan = { summary: { en: "", zh: "" }, actions: own };
      const onStep = (step: PlanStep) => steps.report({ ...step, text: onHost(part, step.text) });
      const launched = await callNode(
        await openPartHost(context, part),
        { operation: what, layout: part.layout, plan },
        { onEvent: (event) => "step" in event && onStep(event.step), signal },
      );
      if (launched !== null) onLaunched?.(launched);
    } else if (action.kind === "service") {
      const trouble = await changeService(await openPartHost(context, part), action);
      if (trouble === null) steps.reportDone(text);
      else steps.reportSkipped({ en: `${text.en}: ${trouble}`, zh: `${text.zh}：${trouble}` });
    }
  }
}

/** Counts the steps on all machines together. */
export class StepReporter {
  #total: number;
  readonly #onStep: (step: PlanStep) => void;
  #step = 0;

  constructor(total: number, onStep: (step: PlanStep) => void) {
    this.#total = total;
    this.#onStep = onStep;
  }

  /** Adds `count` to the expected number of steps. */
  expect(count: number): void {
    this.#total = this.#step + count;
  }

  report(step: Omit<PlanStep, "step" | "total" | "files"> & { readonly files?: boolean }): void {
    if (step.state === "done" || step.state === "left") this.#step++;
    this.#onStep({ files: false, ...step, step: this.#step, total: this.#total });
  }

  /** Starts a step, and returns a callback for reporting its progress. */
  begin(text: Text): (done: number, all: number) => void {
    this.report({ state: "begin", text });
    return trackPercent((percent) => this.report({ state: "progress", text, percent }));
  }

  reportDone(text: Text): void {
    this.report({ state: "done", text });
  }

  /** Reports a step that was skipped because it cannot be done now. */
  reportSkipped(text: Text): void {
    this.report({ state: "left", text });
  }
}
