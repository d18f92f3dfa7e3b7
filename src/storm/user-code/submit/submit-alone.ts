/**
 * A program that was run directly, with `node driver.ts`, submits through `storm-lab submit`. That command runs the
 * program once more, packs the code that it loads, and stops it at the same submission.
 */
import { defineError, exitCodes, quoteTypedArg, suggest } from "../../../platform/base/index.ts";
import { createRealRuntime, getSelfCommand } from "../../../runtime/index.ts";

/** Tells `storm-lab submit` which of the program's submissions to make; the earlier ones are done. */
export const submissionVariable = "STORM_LAB_SUBMISSION";

let submissions = 0;

/** Resolves when the cluster has accepted the topology. Throws SL-PROGRAM-ALONE and SL-PROGRAM-SUBMIT. */
export async function submitAlone(name: string): Promise<void> {
  const [, file, ...args] = process.argv;
  if (file === undefined) throw notInFileError(name);
  submissions++;
  const runtime = createRealRuntime({ name: "submit", self: { command: getSelfCommand() } });
  const child = await runtime.processes.spawn({
    program: "storm-lab",
    args: ["submit", file, "--", ...args],
    env: { [submissionVariable]: String(submissions) },
  });
  const { code } = await child.exited;
  if (code !== exitCodes.done) throw submitFailedError(name, file, code);
}

const notInFileError = defineError({
  code: "SL-PROGRAM-ALONE",
  meaning: {
    en: "The code that calls StormSubmitter is not in a file, as with `node -e`, so workers cannot load it again.",
    zh: "调用 StormSubmitter 的代码不在文件里（例如来自 node -e），worker 无法重新加载它。",
  },
  hint: suggest(
    {
      en: "save the code to a file, then run `node driver.ts` or `{0}`",
      zh: "请将代码保存为文件，然后运行 `node driver.ts` 或 `{0}`",
    },
    "storm-lab submit driver.ts",
  ),
  exitCode: exitCodes.usage,
  describe: (name: string) => ({
    what: {
      en: `topology "${name}" was not submitted: the program is not in a file`,
      zh: `未提交 topology“${name}”：程序未保存为文件`,
    },
    why: {
      en: "the code must be packaged so that the workers can load it again",
      zh: "代码必须打包发送给 worker，由 worker 重新加载",
    },
  }),
});

const submitFailedError = defineError({
  code: "SL-PROGRAM-SUBMIT",
  meaning: {
    en: "A program that you started directly called `storm-lab submit`, which failed and printed the reason.",
    zh: "直接运行的程序调用了 storm-lab submit，但提交失败，原因见它的输出。",
  },
  hint: {
    en: "Fix the reported error. To run without a cluster, use `storm-lab local FILE`.",
    zh: "请修复所报告的错误。如需在没有集群时运行，请使用 `storm-lab local FILE`。",
  },
  exitCode: exitCodes.refused,
  describe: (name: string, file: string, code: number | null) => ({
    what: { en: `topology "${name}" was not submitted`, zh: `未提交 topology“${name}”` },
    why:
      code === null
        ? {
            en: `\`storm-lab submit ${file}\` was terminated by a signal`,
            zh: `\`storm-lab submit ${file}\` 被信号终止`,
          }
        : {
            en: `\`storm-lab submit ${file}\` failed; see the error above`,
            zh: `\`storm-lab submit ${file}\` 执行失败，详见上方的错误信息`,
          },
    hint: suggest(
      {
        en: "fix the reported error; to run without a cluster, use `{0}`",
        zh: "请修复所报告的错误；如需在没有集群时运行，请使用 `{0}`",
      },
      `storm-lab local ${quoteTypedArg(file)}`,
    ),
  }),
});
