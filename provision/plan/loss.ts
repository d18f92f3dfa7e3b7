/** Defines what a plan may lose, describes it, and decides which loss needs the user's consent. This code is pure. */
import {
  escapeControls,
  pluralize,
  quoteTypedArg,
  type StormLabError,
  wouldLoseStateError,
} from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import type { ServiceContents } from "../../src/services/index.ts";
import { getService, type Service, serviceTitles } from "../../src/services/index.ts";

export type Loss =
  | { readonly kind: "topology"; readonly topology: string }
  /** The loss of these spouts' read `position`, or of the state that these bolts keep in `memory`. */
  | { readonly kind: "position" | "memory"; readonly topology: string; readonly components: readonly string[] }
  | FileLoss
  | ServiceLoss
  | UnknownLoss;

/** The topics of Kafka, the keys of Redis, or the tables of MySQL. */
export interface ServiceLoss {
  readonly kind: "service";
  readonly service: Service;
  /** `left` means that the service is removed from the cluster, but its data stays in its folder. */
  readonly outcome: "deleted" | "left";
  /** The service's contents, or null if it is stopped or does not respond. */
  readonly contents: ServiceContents | null;
  /** The running topologies that use the service, or null if they could not be looked up. */
  readonly usedBy: readonly string[] | null;
  readonly topology: null;
}

/** A location that the plan deletes or abandons, and that could not be checked for state. */
export interface UnknownLoss {
  readonly kind: "unknown";
  readonly location: "workers" | "container" | "host" | "path";
  /** The topology name, node name, host name or path that identifies the location. */
  readonly name: string;
  readonly topology: null;
}

/** The SQLite file of a state. */
export interface FileLoss {
  readonly kind: "file";
  /**
   * `left`: the cluster keeps running, but no worker can reach the file any more. `kept`: the file outlives the
   * cluster.
   */
  readonly outcome: "deleted" | "left" | "kept";
  /** The running topology that uses the file, or null. */
  readonly topology: string | null;
  /** The file's name in ZooKeeper. */
  readonly key: string;
  readonly path: string;
  readonly host: string;
}

/** True means that a running topology loses a state, or may lose one. */
export function needsConsent(loss: Loss): boolean {
  return (
    loss.kind === "memory" ||
    loss.kind === "unknown" ||
    (loss.kind === "file" && loss.topology !== null && loss.outcome !== "kept")
  );
}

/** Returns one sentence, without control characters. */
export function describePlannedLoss(loss: Loss): Text {
  const { en, zh } = loss.kind === "file" ? describeFileLoss(loss) : describeOtherLoss(loss);
  return { en: escapeControls(en), zh: escapeControls(zh) };
}

function describeOtherLoss(loss: Exclude<Loss, FileLoss>): Text {
  if (loss.kind === "unknown") return describeUnknownLoss(loss);
  if (loss.kind === "service") return describeServiceLoss(loss);
  const { topology } = loss;
  if (loss.kind === "topology") return { en: `the topology ${topology} ends`, zh: `topology ${topology} 会终止` };
  const names = loss.components.join(", ");
  return loss.kind === "memory"
    ? { en: `${topology} loses its state in memory (${names})`, zh: `${topology} 会丢失内存里的状态（${names}）` }
    : {
        en: `${topology} loses its position (${names}), so a later submit cannot continue from there`,
        zh: `${topology} 会丢失读取位置（${names}），以后再提交无法从那里继续`,
      };
}

function describeServiceLoss(loss: ServiceLoss): Text {
  const title = serviceTitles[loss.service];
  const verb =
    loss.outcome === "deleted"
      ? { en: "loses", zh: "会丢失" }
      : { en: "stops, and leaves behind", zh: "会终止，并留下" };
  const contents = describeContents(loss);
  const users = describeUsers(loss);
  return { en: `${title} ${verb.en} ${contents.en}${users.en}`, zh: `${title} ${verb.zh}${contents.zh}${users.zh}` };
}

function describeContents({ service, contents }: ServiceLoss): Text {
  const unit = getService(service).contentUnit;
  if (contents === null)
    return {
      en: `all its ${unit.en}s (they could not be listed, since it is stopped or does not answer)`,
      zh: `所有${unit.zh}（它已停止或没有应答，所以无法列出）`,
    };
  const { count, names } = contents;
  const shown = (count > names.length ? [...names, "…"] : names).join(", ");
  return {
    en: `${pluralize(count, unit.en)}${shown && ` (${shown})`}`,
    zh: ` ${count} 个${unit.zh}${shown && `（${shown}）`}`,
  };
}

function describeUsers({ usedBy }: ServiceLoss): Text {
  if (usedBy === null)
    return { en: "; the topologies that use it could not be looked up", zh: "；无法查到哪些 topology 在使用它" };
  if (usedBy.length === 0) return { en: "", zh: "" };
  return { en: `; it is used by ${usedBy.join(", ")}`, zh: `；${usedBy.join("、")} 在使用它` };
}

function describeUnknownLoss({ location, name }: UnknownLoss): Text {
  switch (location) {
    case "workers":
      return {
        en: `the workers of ${name} stop, and may have a state in memory`,
        zh: `${name} 的 worker 会停止，它们的内存里可能有状态`,
      };
    case "container":
      return {
        en: `files of the container ${name} are deleted, and may hold a state`,
        zh: `容器 ${name} 的文件会被删除，其中可能有状态`,
      };
    case "host":
      return {
        en: `${name} no longer runs a worker, and may have a state`,
        zh: `${name} 不再运行 worker，那里可能有状态`,
      };
    case "path":
      return { en: `${name} is deleted, and may hold a state`, zh: `${name} 会被删除，其中可能有状态` };
  }
}

function describeFileLoss({ outcome, topology, path, host }: FileLoss): Text {
  const en = `the state of ${topology ?? "an earlier topology"} in ${path}`;
  const zh = `${topology ?? "以前的 topology"} 在 ${path} 里的状态`;
  switch (outcome) {
    case "deleted":
      return { en: `${en} on ${host} is deleted`, zh: `${host} 上 ${zh}会被删除` };
    case "left":
      return {
        en: `${en} is left behind on ${host}, where no worker runs any more`,
        zh: `${zh}会留在 ${host} 上，而那里不再运行 worker`,
      };
    case "kept":
      return { en: `${en} stays on ${host}`, zh: `${zh}会保留在 ${host} 上` };
  }
}

/**
 * Throws SL-STATE-LOSS if a running topology would or may lose a state. `isAccepted` is the value of
 * `--accept-state-loss`, or undefined if the command lacks that option, in which case the error suggests `up`.
 */
export function requireConsent(cluster: string, losses: readonly Loss[], isAccepted: boolean | undefined): void {
  const refused = losses.filter(needsConsent);
  if (isAccepted === true || refused.length === 0) return;
  if (refused.some(({ kind }) => kind === "unknown"))
    throw unknownLossError(cluster, refused, isAccepted !== undefined);
  const texts = refused.map(describePlannedLoss);
  const names = [...new Set(refused.flatMap(({ topology }) => topology ?? []))];
  const savepoints = names.map((name) => `storm-lab savepoint ${quoteTypedArg(name)} --cluster ${cluster}`);
  const up = `storm-lab up --cluster ${cluster} --accept-state-loss`;
  const accept =
    isAccepted === undefined
      ? { en: `then: ${up}`, zh: `然后运行：${up}` }
      : { en: "then add --accept-state-loss to the same command", zh: "然后在原来的命令后加上 --accept-state-loss" };
  throw wouldLoseStateError({
    what: {
      en: `nothing was changed, because a state would be lost: ${texts.map(({ en }) => en).join("; ")}`,
      zh: `没有做任何改动，因为会丢失状态：${texts.map(({ zh }) => zh).join("；")}`,
    },
    why: {
      en: "--yes alone does not accept the loss of a running topology's state",
      zh: "只有 --yes 不表示同意丢失运行中的 topology 的状态",
    },
    hint: {
      en: `${savepoints.join("   ")}   saves the state in a file; ${accept.en}`,
      zh: `${savepoints.join("   ")}   把状态保存到文件里；${accept.zh}`,
      commands: isAccepted === undefined ? [...savepoints, up] : savepoints,
    },
  });
}

function unknownLossError(cluster: string, losses: readonly Loss[], hasOption: boolean): StormLabError {
  const texts = losses.map(describePlannedLoss);
  const start = `storm-lab start --cluster ${cluster}`;
  const up = `storm-lab up --cluster ${cluster}`;
  const accept = hasOption ? "--accept-state-loss" : `${up} --accept-state-loss`;
  return wouldLoseStateError({
    what: {
      en: `nothing was changed, because a state may be lost: ${texts.map(({ en }) => en).join("; ")}`,
      zh: `没有做任何改动，因为可能会丢失状态：${texts.map(({ zh }) => zh).join("；")}`,
    },
    why: {
      en: "the cluster is stopped or does not answer, so it cannot tell which states it has",
      zh: "集群已停止或没有应答，所以无法得知它有哪些状态",
    },
    hint: {
      en: `${start}   starts its daemons; ${up}   also creates missing containers; if you need no state, use ${accept}`,
      zh: `${start}   启动它的守护进程；${up}   还会创建缺少的容器；如果不需要任何状态，请使用 ${accept}`,
      commands: hasOption ? [start, up] : [start, up, accept],
    },
  });
}
