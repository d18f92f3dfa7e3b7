/** The errors of commands that are rejected to protect a state, before they change anything. */
import {
  commandValueError,
  exitCodes,
  incompatibleStateError,
  quoteTypedArg,
  StormLabError,
  suggest,
} from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { savepointRestoreError } from "../../savepoint/index.ts";
import type { StateSpec } from "../../stateful/identity/index.ts";
import { dataOnOtherHostError, topologyHostKey } from "../../topology/index.ts";
import type { Placement } from "./placement.ts";

export function describeResizedWindows(bolt: string): Text {
  return {
    en: `the first windows of "${bolt}" would be incomplete, because their length, slide or tasks have changed`,
    zh: `“${bolt}”的窗口长度、滑动间隔或 task 已改变，最初的几个窗口会不完整`,
  };
}

export function rebalanceMoveError(topologyName: string, { name }: StateSpec): StormLabError {
  return incompatibleStateError({
    what: {
      en: `nothing was changed because the configuration gives state "${name}" a different location or format`,
      zh: `未做任何更改，因为该配置会改变状态“${name}”的位置或格式`,
    },
    why: { en: "a rebalance does not move state", zh: "rebalance 不会移动状态" },
    hint: suggest(
      {
        en: "run `{0}` to save the state, then submit with the new configuration and --replace --from FILE",
        zh: "请先运行 `{0}` 保存状态，再使用新配置并加上 --replace --from FILE 提交",
      },
      `storm-lab savepoint ${quoteTypedArg(topologyName)}`,
    ),
    exitCode: exitCodes.refused,
  });
}

/** The password in `address` is redacted. */
export function passwordNeededError({ name }: StateSpec, key: string, address: string): StormLabError {
  return incompatibleStateError({
    what: {
      en: `nothing was changed because state "${name}" is stored in ${address}, which requires a password`,
      zh: `未做任何更改，因为状态“${name}”保存在 ${address}，而该数据库需要密码`,
    },
    why: {
      en: "the cluster records a state's address, but not its password",
      zh: "集群会记录状态的位置，但不记录密码",
    },
    hint: {
      en: `add --conf ${key}=ADDRESS, including the password in the address`,
      zh: `请加上 --conf ${key}=ADDRESS，并在地址中包含密码`,
    },
    exitCode: exitCodes.refused,
  });
}

export function unusableDatabaseError({ name }: StateSpec, host: string, cause: StormLabError): StormLabError {
  return new StormLabError({
    code: cause.code,
    what: {
      en: `nothing was changed because a task on ${host} could not use the database for state "${name}"`,
      zh: `未做任何更改，因为 ${host} 上的 task 无法使用状态 "${name}" 的数据库`,
    },
    why: cause.messages.what,
    hint: cause.messages.hint,
    exitCode: exitCodes.refused,
  });
}

export function filesElsewhereError(
  placement: Placement,
  pattern: string,
  dataHost: string,
  lacking: readonly string[],
): StormLabError {
  const { topologyName, hosts, followsFiles } = placement;
  const option = `--conf ${topologyHostKey}=${hosts.includes(dataHost) ? dataHost : lacking[0]}`;
  const choose = {
    en: `copy the files to each host, or run the topology on one host with ${option}`,
    zh: `把文件复制到每台主机；或者用 ${option} 让 topology 只在一台主机上运行`,
  };
  const share = {
    en: "put the files in a folder shared by all hosts, because Apache Storm cannot pin a topology to one host",
    zh: "请把文件放到所有主机共享的文件夹里，因为 Apache Storm 不会把 topology 固定在一台主机上",
  };
  return dataOnOtherHostError({
    what: {
      en:
        `nothing was changed because topology "${topologyName}" reads ${pattern}, which exists on ${dataHost} but not on ` +
        `${lacking.join(", ")}`,
      zh: `未做任何更改，因为 ${topologyName} 读取的 ${pattern} 在 ${dataHost} 上，而 ${lacking.join("、")} 上没有`,
    },
    why: {
      en: "its spout may start on a host that does not have the files",
      zh: "其 spout 可能在没有这些文件的主机上启动",
    },
    hint: followsFiles ? choose : share,
    exitCode: exitCodes.refused,
  });
}

/** `host` is the host that the topology requires, or null if any will do. */
export function noSupervisorError({ topologyName, hosts }: Placement, host: string | null): StormLabError {
  const option = `--conf ${topologyHostKey}=${hosts[0]}`;
  const start = { en: "run `{0}` to start the daemons", zh: "运行 `{0}` 启动守护进程" };
  const choose = {
    en: `${start.en}, or choose another host with ${option}`,
    zh: `${start.zh}，或用 ${option} 指定其他主机`,
  };
  return savepointRestoreError({
    what: {
      en: `nothing was changed because no task of topology "${topologyName}" could load its state`,
      zh: `未做任何更改，因为 ${topologyName} 的 task 无法加载状态`,
    },
    why:
      host === null
        ? { en: "no supervisors are running", zh: "没有 supervisor 在运行" }
        : {
            en: `the topology must run on ${host}, where no supervisor is running`,
            zh: `该 topology 必须在 ${host} 上运行，而该主机上没有运行中的 supervisor`,
          },
    hint: suggest(hosts.length === 0 ? start : choose, "storm-lab start"),
  });
}

export function inactiveResetError(): StormLabError {
  return commandValueError({
    what: {
      en: "a Trident state in a database cannot be cleared with --inactive",
      zh: "使用 --inactive 时，无法清空数据库中的 Trident 状态",
    },
    why: {
      en: "tasks only clear state while their topology is active",
      zh: "只有 topology 处于活动状态时，task 才会清空状态",
    },
    hint: {
      en: "omit --inactive and deactivate the topology afterwards",
      zh: "去掉 --inactive，之后再停用 topology",
    },
  });
}

export function outdatedClusterError(topologyName: string): StormLabError {
  return incompatibleStateError({
    what: {
      en: `nothing was changed because "${topologyName}" can't keep its progress on this cluster`,
      zh: `未做任何更改，因为“${topologyName}”在此集群上无法保留进度`,
    },
    why: { en: "the cluster runs an earlier version of storm-lab", zh: "集群运行的是旧版本的 storm-lab" },
    hint: suggest({ en: "run `{0}` first", zh: "请先运行 `{0}`" }, "storm-lab upgrade"),
    exitCode: exitCodes.refused,
  });
}
