/** The errors for options and files that `storm-lab init` cannot use. */
import { defineError, exitCodes, quoteTypedArg, suggest } from "../../../platform/base/index.ts";

export const cannotEditError = defineError({
  code: "SL-INIT-EDIT",
  meaning: {
    en: "`init --edit` cannot change a file that uses YAML anchors (& and *), because one change would affect several lines.",
    zh: "`init --edit` 无法修改使用了 YAML 锚点（& 和 *）的文件，因为一处修改会影响多行。",
  },
  hint: {
    en: "Edit the file in a text editor, then run `storm-lab up --file FILE`.",
    zh: "请用编辑器修改文件，然后运行 `storm-lab up --file FILE`。",
  },
  exitCode: exitCodes.unsupported,
  describe: (file: string) => ({
    what: { en: `${file} cannot be edited with the wizard`, zh: `无法使用向导编辑 ${file}` },
    why: {
      en: "it uses YAML anchors (& and *), so one change would affect several lines",
      zh: "文件使用了 YAML 锚点（& 和 *），一处修改会影响多行",
    },
    hint: suggest(
      { en: "edit the file in a text editor, then run `{0}`", zh: "请用编辑器修改文件，然后运行 `{0}`" },
      `storm-lab up --file ${quoteTypedArg(file)}`,
    ),
  }),
});

export const nameTakenError = defineError({
  code: "SL-CLUSTER-EXISTS",
  meaning: {
    en: "A cluster with the name passed to `init` already exists.",
    zh: "`init` 指定的集群名称已存在。",
  },
  hint: {
    en: "Choose a different name with --name. Run `storm-lab clusters` to list the names in use.",
    zh: "请用 --name 指定其他名称。运行 `storm-lab clusters` 可查看已有的集群。",
  },
  exitCode: exitCodes.conflict,
  describe: (name: string) => ({
    what: { en: `cluster "${name}" already exists`, zh: `集群“${name}”已存在` },
    why: { en: "two clusters cannot have the same name", zh: "两个集群不能同名" },
    hint: suggest(
      {
        en: "choose a different name with --name, or run `{0}` to use the existing cluster",
        zh: "请用 --name 指定其他名称，或运行 `{0}` 使用已有的集群",
      },
      `storm-lab up --cluster ${name}`,
    ),
  }),
});

export const nameMissingError = defineError({
  code: "SL-INIT-ANSWER",
  meaning: {
    en: "`init` needs a setting that has no default value, and cannot prompt for it without a terminal.",
    zh: "init 缺少一项没有默认值的设置，而当前没有终端可以提问。",
  },
  hint: { en: "Add the option shown in the error message.", zh: "加上错误信息里指出的选项。" },
  exitCode: exitCodes.usage,
  describe: (name: string) => ({
    what: { en: "the new cluster needs a name", zh: "需要为新集群指定名称" },
    why: {
      en: `the default name "${name}" is taken, and storm-lab cannot prompt for another without a terminal`,
      zh: `默认名称“${name}”已被占用，且当前没有终端，无法询问新名称`,
    },
    hint: { en: `run the command again with --name ${name}-2`, zh: `加上 --name ${name}-2 重新运行此命令` },
  }),
});
