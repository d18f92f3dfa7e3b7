/** The errors for options and files that `storm-lab init` cannot use. */
import { exitCodes, quoteTypedArg, StormLabError, suggest } from "../../../platform/base/index.ts";

export function cannotEditError(file: string): StormLabError {
  return new StormLabError({
    code: "SL-INIT-EDIT",
    what: { en: `${file} cannot be edited by questions`, zh: `${file} 无法用提问的方式修改` },
    why: {
      en: "it uses YAML anchors (& and *), so one change would affect several lines",
      zh: "有些行共用同一个值（YAML 的 & 和 *）：改一处会改变或丢失另一处",
    },
    hint: suggest(
      { en: "change it in an editor, then   {0}", zh: "用编辑器修改它，然后   {0}" },
      `storm-lab up --file ${quoteTypedArg(file)}`,
    ),
    exitCode: exitCodes.unsupported,
  });
}

export function nameTakenError(name: string): StormLabError {
  return new StormLabError({
    code: "SL-CLUSTER-EXISTS",
    what: { en: `there is a cluster ${name} already`, zh: `已经有名为 ${name} 的集群` },
    why: { en: "two clusters cannot have the same name", zh: "两个集群不能同名" },
    hint: suggest(
      { en: "take another --name; {0}   uses the one that is there", zh: "用 --name 换一个名字；{0}   使用已有的那个" },
      `storm-lab up --cluster ${name}`,
    ),
    exitCode: exitCodes.conflict,
  });
}

export function nameMissingError(name: string): StormLabError {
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
