/**
 * Carries out a plan, action by action. When one fails, or the user interrupts, the finished actions are undone in
 * reverse order. So a failed `up` leaves what was there before.
 */
import { must } from "../../src/platform/base/index.ts";
import { resolve } from "../../src/platform/base/paths.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { type Runtime, replaceFile, replacePrivateFile } from "../../src/runtime/index.ts";
import { downloadPackages, installPackageSet } from "../../src/software/conda/index.ts";
import { getSoftware, makeExecutable, makeFolderPrivate } from "../../src/software/index.ts";
import type { Daemon } from "../cluster/layout.ts";
import { endProcess } from "../machine/end-process.ts";
import type { ManagedProcess } from "../machine/managed-process.ts";
import { type Action, describeAction, isWorkerStop, type Plan, type PlanStep, trackPercent } from "../plan/actions.ts";
import { observeProcesses } from "./observe.ts";
import { waitForWorkers } from "./workers.ts";

type StopAction = Extract<Action, { readonly kind: "stop" }>;

export interface ApplyOptions {
  readonly onStep?: (step: PlanStep) => void;
  /** Aborts a download. */
  readonly signal?: AbortSignal | undefined;
  /** Starts one daemon, and resolves when its process exists. Needed for plans that start something. */
  readonly start?: (daemon: Daemon) => Promise<ManagedProcess>;
  /** Resolves when the cluster is ready. Rejects on timeout, or when a daemon exits. */
  readonly verify?: () => Promise<void>;
  /** Called before each action. Throws when the user wants to stop. */
  readonly checkpoint?: (next: Action) => void | Promise<void>;
  /** True means that finished actions stay after a failure, so that the user can look at them. */
  readonly retain?: boolean;
  /** Returns true if completed actions should be kept after this error, even without `retain`. */
  readonly retainAfter?: (error: unknown) => boolean;
}

/** Rejects with the error of the failed action, after undoing the others. `onStep` reports what could not be undone. */
export async function applyPlan(runtime: Runtime, plan: Plan, options: ApplyOptions = {}): Promise<void> {
  const total = plan.actions.length;
  const undos: Array<Omit<PlanStep, "state"> & { undo: () => Promise<void> }> = [];
  try {
    for (const [index, action] of plan.actions.entries()) {
      await options.checkpoint?.(action);
      const step = index + 1;
      const text = describeAction(action);
      const files = action.kind === "folder" || action.kind === "file";
      options.onStep?.({ step, total, state: "begin", text, files });
      const onProgress = trackPercent((percent) =>
        options.onStep?.({ step, total, state: "progress", text, files, percent }),
      );
      if (action.kind === "stop") await stopProcess(runtime, action, plan.actions.slice(index));
      else
        await executeAction(runtime, action, { ...options, onProgress }, (undone, undo) =>
          undos.push({ step, total, text: undone, files, undo }),
        );
      options.onStep?.({ step, total, state: "done", text, files });
    }
  } catch (error) {
    if (options.retain !== true && options.retainAfter?.(error) !== true) {
      for (const { undo, ...step } of undos.reverse()) {
        await undo();
        options.onStep?.({ ...step, state: "undone" });
      }
    }
    throw error;
  }
}

/**
 * Workers stop together, because a Java worker takes several seconds to shut down. The later steps of those workers
 * then find nothing left to do. `remaining` begins with `action`.
 */
async function stopProcess(runtime: Runtime, action: StopAction, remaining: readonly Action[]): Promise<void> {
  const endAll = (processes: readonly ManagedProcess[]) =>
    Promise.all(processes.map((one) => endProcess(runtime, one)));
  const firstOther = remaining.findIndex((each) => !isWorkerStop(each));
  const workerStops = remaining.slice(0, firstOther < 0 ? undefined : firstOther).filter(isWorkerStop);
  await endAll(workerStops.length > 0 ? workerStops.map(({ process }) => process) : [action.process]);
  if (action.endsWorkers !== true) return;
  const { workers } = await observeProcesses(runtime, resolve(action.process.pidFile, "../.."));
  await endAll(workers.get(action.process.id) ?? []);
}

type RegisterUndo = (text: Text, undo: () => Promise<void>) => void;

async function executeAction(
  runtime: Runtime,
  action: Action,
  options: ApplyOptions & { readonly onProgress: ReturnType<typeof trackPercent> },
  undoable: RegisterUndo,
): Promise<void> {
  const { fs } = runtime;
  switch (action.kind) {
    case "folder": {
      const made = await findFirstMissingFolder(runtime, action.path);
      await fs.makeDirectory(action.path);
      if (made !== null) undoable(describeRemoval(`${made}/`), () => fs.remove(made));
      if (action.isPrivate === true) await makeFolderPrivate(runtime, action.path);
      return;
    }
    case "restrict":
      return makeFolderPrivate(runtime, action.path);
    case "file":
      undoable(
        action.before === null
          ? describeRemoval(action.path)
          : { en: `restored ${action.path}`, zh: `已恢复 ${action.path}` },
        () => (action.before === null ? fs.remove(action.path) : fs.writeFile(action.path, Buffer.from(action.before))),
      );
      await (action.isPrivate === true ? replacePrivateFile : replaceFile)(fs, action.path, Buffer.from(action.text));
      if (action.executable === true) await makeExecutable(runtime, [action.path]);
      return;
    case "remove":
      return fs.remove(action.path);
    case "software":
      return getSoftware(runtime, action.software, options.onProgress, options.signal);
    case "download":
      return downloadPackages(runtime, action.labHome, [action.set], options);
    case "packages":
      return installPackageSet(runtime, action.labHome, action.set, action.path, options);
    case "start":
      return startAll(runtime, action.daemons, options, undoable);
    case "workers":
      return waitForWorkers(runtime, action.node, action.count);
    case "verify":
      return options.verify?.();
    default:
      throw new Error(`${action.kind}: only the site of a cluster on hosts does this`);
  }
}

async function startAll(
  runtime: Runtime,
  daemons: readonly Daemon[],
  options: ApplyOptions,
  undoable: RegisterUndo,
): Promise<void> {
  const outcomes = await Promise.allSettled(
    daemons.map((daemon) => must(options.start, "a way to start daemons")(daemon)),
  );
  for (const outcome of outcomes) {
    if (outcome.status === "fulfilled")
      undoable({ en: `stopped ${outcome.value.id}`, zh: `已停止 ${outcome.value.id}` }, () =>
        endProcess(runtime, outcome.value),
      );
  }
  for (const outcome of outcomes) if (outcome.status === "rejected") throw outcome.reason;
}

function describeRemoval(path: string): Text {
  return { en: `removed ${path}`, zh: `已删除 ${path}` };
}

/** Returns the topmost missing folder of the path. Null means that all exist. */
async function findFirstMissingFolder(runtime: Runtime, path: string): Promise<string | null> {
  let missing: string | null = null;
  for (let at = path; at !== "" && at !== "."; at = at.slice(0, Math.max(0, at.lastIndexOf("/")))) {
    if ((await runtime.fs.stat(at)) !== null) return missing;
    missing = at;
  }
  return missing;
}
