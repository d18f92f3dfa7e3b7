/** Reads the scheduler that cluster.yaml names. Each nimbus gets a copy, wherever it runs. */

import { defineError, exitCodes, suggest } from "../../src/platform/base/index.ts";
import { dirname, resolve } from "../../src/platform/base/paths.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { type Runtime, readTextIfExists } from "../../src/runtime/index.ts";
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
  const schedulerCode = (await fs.stat(path))?.kind === "file" ? await readTextIfExists(fs, path) : null;
  if (schedulerCode === null)
    throw schedulerCodeError(
      { en: `the scheduler ${path} cannot be read`, zh: `读不到调度器 ${path}` },
      { en: "the path in --scheduler or storm.scheduler is wrong", zh: "--scheduler 或 storm.scheduler 里的路径不对" },
      { en: "give the path of your scheduler's .ts or .js file", zh: "写出你的调度器 .ts 或 .js 文件的路径" },
    );
  const imported = /^(?:import|export)\s+(?!type\s)(?:[^"';()]*?\sfrom\s+)?["'](\.[^"']+)["']/m.exec(
    schedulerCode,
  )?.[1];
  if (imported !== undefined)
    throw schedulerCodeError(
      { en: `the scheduler ${path} imports ${imported}`, zh: `调度器 ${path} import 了 ${imported}` },
      { en: "nimbus gets a copy of this one file, and of no other", zh: "nimbus 只得到这一个文件的副本" },
      {
        en: `copy the code of ${imported} into it and remove the import`,
        zh: `把 ${imported} 的代码复制进来并去掉这个 import`,
      },
    );
  return { ...layout, schedulerCode };
}

const schedulerCodeError = defineError({
  code: "SL-CLUSTER-SCHEDULER",
  meaning: {
    en: "The file that storm.scheduler names cannot be read, or it imports a file beside it.",
    zh: "storm.scheduler 指定的文件读不到，或它 import 了旁边的文件。",
  },
  hint: {
    en: "Correct the path, and keep the scheduler in one file. `storm-lab up --scheduler default` goes back to Storm's scheduler.",
    zh: "改正路径，并把调度器写在一个文件里。storm-lab up --scheduler default 可以换回 Storm 的调度器。",
  },
  exitCode: exitCodes.usage,
  describe: (what: Text, why: Text, step: Text) => {
    const hint = suggest(
      { en: `${step.en}, or go back to Storm's scheduler: {0}`, zh: `${step.zh}，或换回 Storm 的调度器：{0}` },
      "storm-lab up --scheduler default",
    );
    return {
      what,
      why,
      hint,
    };
  },
});
