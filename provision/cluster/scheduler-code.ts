/** Reads the scheduler that cluster.yaml names. Each nimbus gets a copy, wherever it runs. */

import { defineError, exitCodes, suggest } from "../../src/platform/base/index.ts";
import { dirname, resolve } from "../../src/platform/base/paths.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { type Runtime, readUserTextIfExists } from "../../src/runtime/index.ts";
import { findSchedulerFile } from "../../src/storm/conf/index.ts";
import type { ClusterLayout } from "./layout.ts";

/**
 * Loads the scheduler's code. `source` is the path of an external cluster file, if any. Throws SL-CLUSTER-SCHEDULER.
 */
export async function withScheduler(
  { fs }: Runtime,
  layout: ClusterLayout,
  source: string | null,
): Promise<ClusterLayout> {
  const named = findSchedulerFile(layout.spec.storm);
  if (named === null) return layout;
  const path = resolve(source === null ? layout.folder : dirname(source), named);
  const schedulerCode = (await fs.stat(path))?.kind === "file" ? await readUserTextIfExists(fs, path) : null;
  if (schedulerCode === null)
    throw schedulerCodeError(
      { en: `cannot read scheduler ${path}`, zh: `无法读取调度器 ${path}` },
      { en: "the path in --scheduler or storm.scheduler is wrong", zh: "--scheduler 或 storm.scheduler 中的路径有误" },
      { en: "specify the path of your scheduler's .ts or .js file", zh: "请指定调度器的 .ts 或 .js 文件路径" },
    );
  const imported = /^(?:import|export)\s+(?!type\s)(?:[^"';()]*?\sfrom\s+)?["'](\.[^"']+)["']/m.exec(
    schedulerCode,
  )?.[1];
  if (imported !== undefined)
    throw schedulerCodeError(
      { en: `the scheduler ${path} imports ${imported}`, zh: `调度器 ${path} 导入了 ${imported}` },
      { en: "only the scheduler file itself is copied to nimbus", zh: "只有调度器文件本身会被复制到 nimbus" },
      {
        en: `copy the code from ${imported} into the scheduler file and remove the import`,
        zh: `请将 ${imported} 的代码复制到调度器文件中，并删除该 import`,
      },
    );
  return { ...layout, schedulerCode };
}

const schedulerCodeError = defineError({
  code: "SL-CLUSTER-SCHEDULER",
  meaning: {
    en: "The file specified by storm.scheduler cannot be read, or it imports another local file.",
    zh: "无法读取 storm.scheduler 指定的文件，或该文件导入了其他本地文件。",
  },
  hint: {
    en: "Correct the path and keep the scheduler in a single file. Run `storm-lab up --scheduler default` to restore Storm's scheduler.",
    zh: "请修改路径，并将调度器放在单个文件中。运行 `storm-lab up --scheduler default` 可恢复 Storm 的默认调度器。",
  },
  exitCode: exitCodes.usage,
  describe: (what: Text, why: Text, step: Text) => {
    const hint = suggest(
      {
        en: `${step.en}, or run \`{0}\` to restore Storm's scheduler`,
        zh: `${step.zh}，或运行 \`{0}\` 恢复 Storm 的默认调度器`,
      },
      "storm-lab up --scheduler default",
    );
    return {
      what,
      why,
      hint,
    };
  },
});
