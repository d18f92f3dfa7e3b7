/** The errors for options and files that `storm-lab init` cannot use. */
import { defineError, exitCodes, quoteTypedArg, suggest } from "../../../platform/base/index.ts";

export const cannotEditError = defineError({
  code: "SL-INIT-EDIT",
  meaning: {
    en: "init --edit cannot change a file that uses YAML anchors (& and *): one change would affect several lines.",
    zh: "文件里有几行共用同一个值（YAML 的 & 和 *），init --edit 修改它会丢失内容。",
  },
  hint: {
    en: "Change it in an editor, then storm-lab up --file FILE.",
    zh: "用编辑器修改它，然后运行 storm-lab up --file FILE。",
  },
  exitCode: exitCodes.unsupported,
  describe: (file: string) => ({
    what: { en: `${file} cannot be edited with the wizard`, zh: `${file} 无法用提问的方式修改` },
    why: {
      en: "it uses YAML anchors (& and *), so one change would affect several lines",
      zh: "有些行共用同一个值（YAML 的 & 和 *）：改一处会改变或丢失另一处",
    },
    hint: suggest(
      { en: "change it in an editor, then   {0}", zh: "用编辑器修改它，然后   {0}" },
      `storm-lab up --file ${quoteTypedArg(file)}`,
    ),
  }),
});

export const nameTakenError = defineError({
  code: "SL-CLUSTER-EXISTS",
  meaning: {
    en: "Another cluster already has the name that you gave to init.",
    zh: "init 要规划的集群与已有的集群同名。",
  },
  hint: {
    en: "Choose another --name. `storm-lab clusters` lists the names that are taken.",
    zh: "用 --name 换一个名字；storm-lab clusters 列出已有的集群。",
  },
  exitCode: exitCodes.conflict,
  describe: (name: string) => ({
    what: { en: `a cluster named ${name} already exists`, zh: `已经有名为 ${name} 的集群` },
    why: { en: "two clusters cannot have the same name", zh: "两个集群不能同名" },
    hint: suggest(
      {
        en: "choose another --name; {0}   uses the existing cluster",
        zh: "用 --name 换一个名字；{0}   使用已有的那个",
      },
      `storm-lab up --cluster ${name}`,
    ),
  }),
});

export const nameMissingError = defineError({
  code: "SL-INIT-ANSWER",
  meaning: {
    en: "init needs an answer that has no default here, and cannot ask for it without a terminal.",
    zh: "init 缺少一项没有默认值的设置，而当前没有终端可以提问。",
  },
  hint: { en: "Add the option that the error names.", zh: "加上错误信息里指出的选项。" },
  exitCode: exitCodes.usage,
  describe: (name: string) => ({
    what: { en: "the new cluster needs a name", zh: "新集群需要一个名字" },
    why: {
      en: `the default name ${name} is taken, and storm-lab cannot ask for another without a terminal`,
      zh: `已经有默认名字 ${name} 的集群，而这里没有终端可以问另一个名字`,
    },
    hint: { en: `add --name ${name}-2 to the same command`, zh: `在同一条命令后加上 --name ${name}-2` },
  }),
});
