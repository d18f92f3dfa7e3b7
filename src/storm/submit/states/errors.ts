/** The errors of commands that are rejected to protect a state, before they change anything. */
import {
  commandValueError,
  exitCodes,
  incompatibleStateError,
  quoteTypedArg,
  StormLabError,
  suggest,
  wouldLoseStateError,
} from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { savepointRestoreError } from "../../savepoint/index.ts";
import { formatDatabase, type StateSpec } from "../../stateful/identity/index.ts";
import { dataOnOtherHostError, topologyHostKey } from "../../topology/index.ts";
import type { Placement } from "./placement.ts";

export interface StateLoss {
  /**
   * - `empty`: the state starts empty, losing its data or the input that its sources have already read.
   * - `dropped`: the new topology no longer has the state.
   * - `emptied`: `--fresh` removes a Trident state from its database.
   * - `unknown`: the state could not be checked against its source positions.
   * - `untried`: the database that a savepoint is restored into could not be tested.
   * - `windows`: the new topology lacks the bolt whose open windows were saved, or its input has changed.
   * - `resized`: a bolt's new windows reach back to tuples that its old ones have released.
   * - `shrunk`: a Trident window has fewer tasks than before.
   */
  readonly kind: "empty" | "dropped" | "emptied" | "unknown" | "untried" | "windows" | "resized" | "shrunk";
  readonly name: string;
  /** Null for an in-memory state. */
  readonly database: string | null;
}

export const perTaskWindows: Text = {
  en: "a count or processing-time window belongs to one task, so it needs at least as many tasks as before",
  zh: "按数量或处理时间划分的窗口固定属于一个 task，因此 task 数不能少于原来",
};

export const releasedTuples: Text = {
  en: "the new windows reach back to tuples that the old ones have already released, and the spout doesn't read them again",
  zh: "新窗口会覆盖到旧窗口已经释放的 tuple，而 spout 不会重新读取它们",
};

/** `verb` is "would" in a refusal. */
export function describeStateLoss({ kind, name, database }: StateLoss, verb: "will" | "would" = "will"): Text {
  const place = formatDatabase(database);
  const en = `state "${name}" in ${place.en}`;
  const zh = `状态 "${name}"（${place.zh}）`;
  switch (kind) {
    case "empty":
      return { en: `${en} ${verb} start out empty`, zh: `${zh}的初始内容将为空` };
    case "dropped":
      return {
        en: `${en} ${verb} be dropped, because the new topology does not have it`,
        zh: `${zh}会被丢弃，因为新的 topology 不包含该状态`,
      };
    case "emptied":
      return { en: `${en} ${verb} be cleared`, zh: `${zh}会被清空` };
    case "untried":
      return {
        en: `${en} may fail to load, because its database could not be tested`,
        zh: `${zh}可能无法加载，因为未能预先测试其数据库`,
      };
    case "windows":
      return {
        en: `the open windows of "${name}" ${verb} be dropped, because that bolt is missing, or its input or spout has changed`,
        zh: `“${name}”未关闭的窗口会被丢弃，因为该 bolt 已不存在，或其输入或 spout 已改变`,
      };
    case "resized":
      return {
        en: `the first windows of "${name}" may be incomplete, because their length or slide has changed`,
        zh: `“${name}”的窗口长度或滑动间隔已改变，最初的几个窗口可能不完整`,
      };
    case "shrunk":
      return {
        en: `the open windows of the removed tasks ${verb} be dropped from ${en}`,
        zh: `${zh}中，被移除的 task 上未关闭的窗口会被丢弃`,
      };
    case "unknown":
      return { en: `${en} may not match the new topology`, zh: `${zh}可能与新的 topology 不匹配` };
  }
}

export function stateLossError(topologyName: string, losses: readonly StateLoss[], why: Text): StormLabError {
  const accept = {
    en: "to accept the loss, add --accept-state-loss",
    zh: "如确认丢弃状态，请加上 --accept-state-loss",
  };
  const others = {
    en: `to start from scratch, add --fresh; to restore a savepoint, add --from FILE; ${accept.en}`,
    zh: `如需从头开始，请加上 --fresh；如需从 savepoint 恢复，请加上 --from FILE；${accept.zh}`,
  };
  return wouldLoseStateError({
    what: describeRefusal(topologyName, losses),
    why,
    hint: losses.some(({ kind }) => ["emptied", "untried", "shrunk"].includes(kind)) ? accept : others,
  });
}

export function inactiveLossError(topologyName: string, losses: readonly StateLoss[]): StormLabError {
  return wouldLoseStateError({
    what: describeRefusal(topologyName, losses),
    why: {
      en: "in-memory state is carried over with a savepoint, but an inactive topology cannot load one",
      zh: "内存中的状态需通过 savepoint 保留，但未激活的 topology 无法加载 savepoint",
    },
    hint: {
      en: "to keep the state, omit --inactive; to accept the loss, add --accept-state-loss",
      zh: "如需保留状态，请去掉 --inactive；如确认丢弃状态，请加上 --accept-state-loss",
    },
    exitCode: exitCodes.usage,
  });
}

export function rebalanceLossError(topologyName: string, losses: readonly StateLoss[], isJava: boolean): StormLabError {
  const keep = isJava
    ? { en: "", zh: "" }
    : {
        en: "to keep the state, submit the changed topology with --replace; ",
        zh: "如需保留状态，请用 --replace 提交修改后的 topology；",
      };
  return wouldLoseStateError({
    what: describeRefusal(topologyName, losses),
    why: { en: "a rebalance may restart the workers", zh: "rebalance 可能会重启 worker" },
    hint: {
      en: `${keep.en}to accept the loss, add --accept-state-loss`,
      zh: `${keep.zh}如确认丢弃状态，请加上 --accept-state-loss`,
    },
  });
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

function describeRefusal(topologyName: string, losses: readonly StateLoss[]): Text {
  const texts = losses.map((loss) => describeStateLoss(loss, "would"));
  return {
    en: `nothing was changed because topology "${topologyName}" would lose state: ${texts.map(({ en }) => en).join("; ")}`,
    zh: `未做任何更改，因为 topology“${topologyName}”会丢失状态：${texts.map(({ zh }) => zh).join("；")}`,
  };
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
      en: "--fresh cannot reset Trident state in a database when used with --inactive",
      zh: "与 --inactive 同时使用时，--fresh 无法重置数据库中的 Trident 状态",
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
