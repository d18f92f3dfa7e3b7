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
import type { Placement } from "./probe-hosts.ts";

export interface StateLoss {
  /**
   * - `empty`: the state starts empty, losing its data or the input that its sources have already read.
   * - `dropped`: the new topology no longer has the state.
   * - `emptied`: `--fresh` removes a Trident state from its database.
   * - `unknown`: the state could not be checked against its source positions.
   * - `untried`: the database that a savepoint is restored into could not be tested.
   */
  readonly kind: "empty" | "dropped" | "emptied" | "unknown" | "untried";
  readonly name: string;
  /** Null for an in-memory state. */
  readonly database: string | null;
}

export function describeStateLoss({ kind, name, database }: StateLoss): Text {
  const place = formatDatabase(database);
  const en = `the state "${name}" in ${place.en}`;
  const zh = `状态 "${name}"（${place.zh}）`;
  switch (kind) {
    case "empty":
      return { en: `${en} begins empty`, zh: `${zh}会从空开始` };
    case "dropped":
      return {
        en: `${en} is dropped, since the new topology lacks it`,
        zh: `${zh}会被放弃，因为新的 topology 没有它`,
      };
    case "emptied":
      return { en: `${en} is emptied`, zh: `${zh}会被清空` };
    case "untried":
      return {
        en: `${en} may not load, since its database could not be tested`,
        zh: `${zh}可能无法加载，因为无法事先测试它的数据库`,
      };
    case "unknown":
      return { en: `${en} may not fit the new topology`, zh: `${zh}可能与新的 topology 不匹配` };
  }
}

export function stateLossError(topologyName: string, losses: readonly StateLoss[], why: Text): StormLabError {
  const accept = {
    en: "to accept the loss, add --accept-state-loss",
    zh: "要接受这个损失，请加上 --accept-state-loss",
  };
  const others = {
    en: `to start from scratch, add --fresh; to restore a savepoint, add --from FILE; ${accept.en}`,
    zh: `要从头开始，请加上 --fresh；要恢复 savepoint，请加上 --from FILE；${accept.zh}`,
  };
  return wouldLoseStateError({
    what: describeRefusal(topologyName, losses),
    why,
    hint: losses.some(({ kind }) => kind === "emptied" || kind === "untried") ? accept : others,
  });
}

export function inactiveLossError(topologyName: string, losses: readonly StateLoss[]): StormLabError {
  return wouldLoseStateError({
    what: describeRefusal(topologyName, losses),
    why: {
      en: "a savepoint carries a state in memory over, but an inactive topology cannot load one",
      zh: "内存里的状态靠 savepoint 带过去，但未激活的 topology 无法加载 savepoint",
    },
    hint: {
      en: "to keep the state, leave out --inactive; to accept the loss, add --accept-state-loss",
      zh: "要保留状态，请去掉 --inactive；要接受这个损失，请加上 --accept-state-loss",
    },
    exitCode: exitCodes.usage,
  });
}

export function rebalanceLossError(topologyName: string, losses: readonly StateLoss[]): StormLabError {
  return wouldLoseStateError({
    what: describeRefusal(topologyName, losses),
    why: { en: "a rebalance may restart the workers", zh: "rebalance 可能会重启 worker" },
    hint: {
      en: "to keep the state, submit the changed topology with --replace; to accept the loss, add --accept-state-loss",
      zh: "要保留状态，请用 --replace 提交修改后的 topology；要接受这个损失，请加上 --accept-state-loss",
    },
  });
}

export function rebalanceMoveError(topologyName: string, { name }: StateSpec): StormLabError {
  return incompatibleStateError({
    what: {
      en: `nothing was changed, because the conf gives the state "${name}" a different location or format`,
      zh: `没有做任何改动，因为这个配置改变了状态 "${name}" 的位置或形式`,
    },
    why: { en: "a rebalance does not move a state", zh: "rebalance 不会移动状态" },
    hint: suggest(
      {
        en: "{0}   saves it; then submit with the new conf, and --replace --from FILE",
        zh: "{0}   保存它；然后用新的配置和 --replace --from FILE 提交",
      },
      `storm-lab savepoint ${quoteTypedArg(topologyName)}`,
    ),
    exitCode: exitCodes.refused,
  });
}

function describeRefusal(topologyName: string, losses: readonly StateLoss[]): Text {
  const texts = losses.map(describeStateLoss);
  return {
    en: `nothing was changed, because ${topologyName} would lose a state: ${texts.map(({ en }) => en).join("; ")}`,
    zh: `没有做任何改动，因为 ${topologyName} 会丢失状态：${texts.map(({ zh }) => zh).join("；")}`,
  };
}

/** The password in `address` is redacted. */
export function passwordNeededError({ name }: StateSpec, key: string, address: string): StormLabError {
  return incompatibleStateError({
    what: {
      en: `nothing was changed, because the state "${name}" is stored in ${address}, which needs a password`,
      zh: `没有做任何改动，因为状态 "${name}" 在 ${address} 里，而它需要密码`,
    },
    why: {
      en: "the cluster records a state's address, but not its password",
      zh: "集群会记录状态的位置，但不记录密码",
    },
    hint: {
      en: `add --conf ${key}=ADDRESS, with the password in it`,
      zh: `请加上 --conf ${key}=ADDRESS，并在地址里写上密码`,
    },
    exitCode: exitCodes.refused,
  });
}

export function unusableDatabaseError({ name }: StateSpec, host: string, cause: StormLabError): StormLabError {
  return new StormLabError({
    code: cause.code,
    what: {
      en: `nothing was changed, because a task on ${host} could not use the database of the state "${name}"`,
      zh: `没有做任何改动，因为 ${host} 上的 task 无法使用状态 "${name}" 的数据库`,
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
    en: `copy the files to each host; or run the topology on one host, with ${option}`,
    zh: `把文件复制到每台主机；或者用 ${option} 让 topology 只在一台主机上运行`,
  };
  const share = {
    en: "put the files into a folder that all hosts share, since Apache Storm does not keep a topology on one host",
    zh: "请把文件放到所有主机共享的文件夹里，因为 Apache Storm 不会把 topology 固定在一台主机上",
  };
  return dataOnOtherHostError({
    what: {
      en: `nothing was changed, because ${topologyName} reads ${pattern}, which is on ${dataHost} but not on ${lacking.join(", ")}`,
      zh: `没有做任何改动，因为 ${topologyName} 读取的 ${pattern} 在 ${dataHost} 上，而 ${lacking.join("、")} 上没有`,
    },
    why: { en: "its spout may start on a host that lacks the files", zh: "它的 spout 可能在没有这些文件的主机上启动" },
    hint: followsFiles ? choose : share,
    exitCode: exitCodes.refused,
  });
}

/** `host` is the host that the topology requires, or null if any will do. */
export function noSupervisorError({ topologyName, hosts }: Placement, host: string | null): StormLabError {
  const option = `--conf ${topologyHostKey}=${hosts[0]}`;
  const start = { en: "{0}   starts the daemons", zh: "{0}   启动守护进程" };
  const choose = {
    en: `${start.en}; or choose another host with ${option}`,
    zh: `${start.zh}；或者用 ${option} 换一台主机`,
  };
  return savepointRestoreError({
    what: {
      en: `nothing was changed, because no task of ${topologyName} could load its state`,
      zh: `没有做任何改动，因为 ${topologyName} 的 task 无法加载状态`,
    },
    why:
      host === null
        ? { en: "no supervisor runs", zh: "没有 supervisor 在运行" }
        : {
            en: `it must run on ${host}, where no supervisor runs`,
            zh: `它必须在 ${host} 上运行，而那里没有 supervisor`,
          },
    hint: suggest(hosts.length === 0 ? start : choose, "storm-lab start"),
  });
}

export function inactiveResetError(): StormLabError {
  return commandValueError({
    what: {
      en: "with --inactive, --fresh cannot reset a Trident state in a database",
      zh: "加了 --inactive 时，--fresh 无法让数据库里的 Trident 状态从头开始",
    },
    why: {
      en: "the tasks empty a state only when their topology is active",
      zh: "只有 topology 处于活动状态时，task 才会清空状态",
    },
    hint: {
      en: "leave out --inactive, and deactivate the topology afterwards",
      zh: "去掉 --inactive，之后再停用 topology",
    },
  });
}
