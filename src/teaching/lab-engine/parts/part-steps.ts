/** Builds lab steps from a `Part`. Each check tests the student's file in a thread, and saves any failing run. */

import { pluralize } from "../../../platform/base/index.ts";
import { type Language, languages, type Text, wrapText } from "../../../platform/i18n/index.ts";
import {
  listFolderIfExists,
  type Runtime,
  readUserTextIfExists,
  Scope,
  startThread,
  withTimeout,
} from "../../../runtime/index.ts";
import {
  definitionError,
  type FolderCheckContext,
  type LabStep,
  type Mistakes,
  pageColumns,
  type StepResult,
} from "../index.ts";
import { renderDiagram } from "./diagram.ts";
import type { Part } from "./part.ts";
import { renderSvg } from "./svg-diagram.ts";
import { codeInvariants, type PartVerdict, type Run } from "./trial.ts";

/** The request to the checker thread. */
export interface CheckerRequest {
  /** The lab's module that exports the part. */
  readonly partPath: string;
  /** The student's file. */
  readonly path: string;
  readonly world: string;
  readonly seeds: number;
}

export interface CheckerThread {
  judge(request: CheckerRequest): void;
}

export interface CheckerListener {
  /** Receives the verdict. It is not a return value, because the thread must also report code that loops forever. */
  onVerdict(verdict: PartVerdict): void;
}

/** The file in the student's folder that stores the failing `run` and the text of the violated `promise`. */
export const runFile = "failing-run.json";
const partFile = "checks/part.ts";
const diagramFiles: Text = { en: "failing-run.svg", zh: "failing-run.zh.svg" };
const stepCommand = "storm-lab simulate --step failure";
const heapMbMax = 512;
/** The maximum number of rows on a terminal. Only the end of a longer run is shown. */
const rowsMax = 40;
/** The wall-clock timeout of a check, after which there is no verdict. The thread detects infinite loops itself. */
const waitMs = (seeds: number) => 60_000 + seeds * 50;

/** Returns one `do` step for each world of the part, with the world's name. `checks/part.ts` must export `part`. */
export function createPartSteps(part: Part): LabStep<FolderCheckContext>[] {
  return Object.entries(part.worlds).map(([world, { seeds, provenSeeds = 10_000, starter }]) => ({
    id: world,
    kind: "do",
    invariants: { ...codeInvariants, ...part.invariants },
    check: createCheck(part, world, seeds),
    test: {
      starter: ["starter"],
      fails: starter,
      solution: ["solution"],
      thorough: createCheck(part, world, provenSeeds),
    },
  }));
}

/** Returns the part's mistakes for the steps of `createPartSteps`. Each is an edit of the solution. */
export function listPartMistakes({ worlds, mistakes, file }: Part): Mistakes {
  const list = (world: string) =>
    mistakes
      .filter((mistake) => mistake.world === world)
      .map(({ name, edits, expected }) => ({
        name,
        actions: ["solution" as const, ...edits.map(([from, to]) => ({ edit: file, from, to }))],
        fails: expected,
        holdMs: 0,
      }));
  return Object.fromEntries(Object.keys(worlds).map((world) => [world, list(world)]));
}

/** Creates a step's check. It caches the verdict until the files change, because checks run every two seconds. */
function createCheck(part: Part, world: string, seeds: number): (context: FolderCheckContext) => Promise<StepResult> {
  let last: { readonly sources: string; readonly evidence: Promise<StepResult> } | null = null;
  return async ({ runtime, folder, labFolder }) => {
    const names = (await listFolderIfExists(runtime.fs, folder)).filter((name) => /^[^.].*\.m?[jt]s$/.test(name));
    const texts = await Promise.all(names.map((name) => readUserTextIfExists(runtime.fs, `${folder}/${name}`)));
    const sources = JSON.stringify([folder, names, texts]);
    const file = names.find((name) => name === part.file.replace(/ts$/, "js")) ?? part.file;
    const judge = async () => {
      const partPath = `${labFolder}/${partFile}`;
      await requirePart(runtime, partPath);
      const verdict = await runInThread(runtime, { partPath, path: `${folder}/${file}`, world, seeds });
      if (verdict === null) last = null;
      return toStepResult({ runtime, folder }, part, verdict, file, seeds);
    };
    if (last?.sources !== sources) last = { sources, evidence: judge() };
    return last.evidence;
  };
}

/** Throws SL-LAB-DEFINITION, since a thread that fails to load the part would look like the student's fault. */
async function requirePart({ fs }: Runtime, path: string): Promise<void> {
  if (/\bexport const part\b/.test((await readUserTextIfExists(fs, path)) ?? "")) return;
  throw definitionError(path, {
    en: "a lab that uses createPartSteps must define its part in this file, with export const part",
    zh: "使用 createPartSteps 的实验必须在这个文件里用 export const part 定义它的部件",
  });
}

/** Tests the student's code in a new thread. Returns null on timeout. */
async function runInThread(runtime: Runtime, order: CheckerRequest): Promise<PartVerdict | null> {
  await using scope = new Scope(runtime);
  const { promise: answered, resolve: onVerdict } = Promise.withResolvers<PartVerdict>();
  const options = { name: "checker", heapMbMax, handlers: { onVerdict } };
  const { thread, channel } = startThread<CheckerThread, CheckerListener>(runtime, scope, options);
  const createHangVerdict = (sentence: Text): PartVerdict => ({
    broken: { promise: "hangs", at: "", sentence },
    run: null,
    failed: 0,
  });
  const ended = thread.exited.then(({ isOutOfMemory, reason }) =>
    isOutOfMemory
      ? createHangVerdict({
          en: "Your code ran out of memory. Look for an infinite loop that keeps adding data.",
          zh: "你的代码耗尽了内存。请检查是否有不断添加数据的死循环。",
        })
      : createHangVerdict({
          en: `The test runs stopped unexpectedly (${reason}). Does your code exit or wait for a Promise?`,
          zh: `运行中断了（${reason}）：你的代码是不是退出了，或者在等一个 Promise？`,
        }),
  );
  channel.notify.judge(order);
  return await withTimeout(runtime.timers, waitMs(order.seeds), Promise.race([answered, ended]), () => null);
}

async function toStepResult(
  context: Pick<FolderCheckContext, "runtime" | "folder">,
  part: Part,
  verdict: PartVerdict | null,
  file: string,
  seeds: number,
): Promise<StepResult> {
  const expected = {
    en: `${file} satisfies all invariants in ${pluralize(seeds, "run")}`,
    zh: `${file} 在 ${seeds} 次运行中满足所有不变式`,
  };
  if (verdict === null) {
    const secs = waitMs(seeds) / 1000;
    const seen = { en: `The test runs did not finish within ${secs} s.`, zh: `运行在 ${secs} 秒内没有结束。` };
    return { met: false, isUnfinished: true, expected, seen, where: file };
  }
  const { broken, run, failed } = verdict;
  const invariants: Part["invariants"] = { ...codeInvariants, ...part.invariants };
  const promise = invariants[broken?.promise ?? ""] ?? expected;
  await keep(context, run, promise);
  if (broken === null) {
    const seen = {
      en: `no invariant was violated in ${pluralize(seeds, "run")}`,
      zh: `${seeds} 次运行均未违反不变式`,
    };
    return { met: true, expected, seen, where: file };
  }
  const seen = { ...broken.sentence, reason: [broken.promise, broken.sentence.reason] };
  const evidence = { met: false, expected, seen, violated: broken.promise };
  if (run === null) return { ...evidence, where: file };
  const heads =
    failed === 0
      ? { en: "The run so far:", zh: "到目前为止的运行：" }
      : {
          en: `${failed} of ${pluralize(seeds, "run")} failed. Shortest failing run:`,
          zh: `${seeds} 次运行中有 ${failed} 次失败。最短的失败过程：`,
        };
  const feet = {
    en: `Diagram: ${diagramFiles.en}. Step through it: ${stepCommand}`,
    zh: `图片：${diagramFiles.zh}。单步查看：${stepCommand}`,
  };
  const render = (language: Language) => {
    const [names = [], ...rows] = renderDiagram(run, promise[language], language, pageColumns);
    const shown = rows.length > rowsMax ? [["    ..."], ...rows.slice(-rowsMax)] : rows;
    return [heads[language], ...names, ...shown.flat(), ...wrapText(feet[language], pageColumns)].join("\n");
  };
  return { ...evidence, where: stepCommand, diagram: { en: render("en"), zh: render("zh") } };
}

/** Saves the failing run, or removes the files of the previous one if no run failed. */
async function keep(
  { runtime: { fs }, folder }: Pick<FolderCheckContext, "runtime" | "folder">,
  run: Run | null,
  promise: Text,
) {
  const files = [
    [runFile, run && JSON.stringify({ run, promise })],
    ...languages.map((language) => [diagramFiles[language], run && renderSvg(run, promise[language], language)]),
  ];
  for (const [name, text] of files) {
    const path = `${folder}/${name}`;
    if (typeof text === "string") await fs.writeFile(path, new TextEncoder().encode(text));
    else if ((await fs.stat(path)) !== null) await fs.remove(path);
  }
}
