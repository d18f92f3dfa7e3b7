/** Makes the file that `storm-lab init` writes. In an existing file, everything that was not asked about stays. */
import { access, constants } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { clusterFileContent, type Place, parseClusterFile } from "../../../../provision/index.ts";
import { exitCodes, StormLabError, shellWord } from "../../../base/index.ts";
import { type Draft, draftOf, keepsTheRest } from "../../../tui/wizard/index.ts";

/** It throws before any question is asked. */
export async function openDraft({ runtime }: Place, file: string): Promise<Draft> {
  const path = resolve(file);
  const text = await clusterFileContent(runtime, path);
  const draft = draftOf(text, await parseClusterFile(text, file), file);
  await access(path, constants.W_OK).catch((error: NodeJS.ErrnoException) => Promise.reject(notWritable(path, error)));
  if (!(await keepsTheRest(draft))) throw cannotKeep(file);
  return draft;
}

/** It throws before any question is asked. */
export async function requireWritable({ runtime }: Place, file: string): Promise<void> {
  if ((await runtime.fs.stat(file)) !== null) throw fileExists(file);
  const folder = dirname(file);
  await access(folder, constants.W_OK).catch((error: NodeJS.ErrnoException) =>
    Promise.reject(notWritable(folder, error)),
  );
}

function notWritable(path: string, error: NodeJS.ErrnoException): StormLabError {
  return new StormLabError({
    code: "SL-INIT-FOLDER",
    what: { en: `nothing can be written to ${path} (${error.code})`, zh: `${path} 无法写入（${error.code}）` },
    why: { en: "it is not there, or belongs to somebody else", zh: "它不存在，或属于别人" },
    hint: {
      en: "name another file with --file, or use --print and save the text yourself",
      zh: "用 --file 换一个文件，或用 --print 打印出来，再放到想放的地方",
    },
    exitCode: exitCodes.preflight,
    cause: error,
  });
}

function fileExists(file: string): StormLabError {
  return new StormLabError({
    code: "SL-CLUSTER-FILE-EXISTS",
    what: { en: `${file} is there already`, zh: `${file} 已经存在` },
    why: { en: "init overwrites nothing", zh: "init 不会覆盖任何文件" },
    hint: {
      en: "storm-lab up   uses it, storm-lab init --edit   changes it; or name another file with --file",
      zh: "storm-lab up   使用它，storm-lab init --edit   修改它；或用 --file 换一个文件",
    },
    exitCode: exitCodes.conflict,
  });
}

function cannotKeep(file: string): StormLabError {
  return new StormLabError({
    code: "SL-INIT-EDIT",
    what: { en: `${file} cannot be edited by questions`, zh: `${file} 无法用提问的方式修改` },
    why: {
      en: "it uses YAML anchors (& and *), so one change would affect several lines",
      zh: "有些行共用同一个值（YAML 的 & 和 *）：改一处会改变或丢失另一处",
    },
    hint: {
      en: `change it in an editor, then   storm-lab up --file ${shellWord(file)}`,
      zh: `用编辑器修改它，然后   storm-lab up --file ${shellWord(file)}`,
    },
    exitCode: exitCodes.unsupported,
  });
}

export function nameTaken(name: string): StormLabError {
  return new StormLabError({
    code: "SL-CLUSTER-EXISTS",
    what: { en: `there is a cluster ${name} already`, zh: `已经有名为 ${name} 的集群` },
    why: { en: "two clusters cannot have the same name", zh: "两个集群不能同名" },
    hint: {
      en: `take another --name; storm-lab up --cluster ${name}   uses the one that is there`,
      zh: `用 --name 换一个名字；storm-lab up --cluster ${name}   使用已有的那个`,
    },
    exitCode: exitCodes.conflict,
  });
}

export function nameMissing(name: string): StormLabError {
  return new StormLabError({
    code: "SL-INIT-ANSWER",
    what: { en: "the new cluster needs a name", zh: "新集群需要一个名字" },
    why: {
      en: `the default name ${name} is taken, and storm-lab cannot ask for another without a terminal`,
      zh: `已经有默认名字 ${name} 的集群，而这里没有终端可以问另一个名字`,
    },
    hint: { en: `add --name ${name}-2 to the same command`, zh: `在同一条命令后加上 --name ${name}-2` },
    exitCode: exitCodes.usage,
  });
}
