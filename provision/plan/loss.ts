/** Defines what a plan may lose, describes it, and decides which loss needs the user's consent. This code is pure. */
import { escapeControls, pluralize, quoteTypedArg } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import type { ServiceContents } from "../../src/services/index.ts";
import { getService, type Service, serviceTitles } from "../../src/services/index.ts";
import { type Consent, describeMemoryLoss, requireConsent } from "../../src/storm/topology/states.ts";

/** `withCluster` is true if the whole cluster is removed, which the user confirms anyway. */
export type Loss = { readonly withCluster?: true } & (
  | { readonly kind: "topology"; readonly topology: string }
  /** The loss of these spouts' read `position`, or of the state that these bolts keep in `memory`. */
  | {
      readonly kind: "position" | "memory";
      readonly topology: string;
      readonly components: readonly string[];
      /** True if no savepoint can be taken. Default: false. */
      readonly isJava?: boolean;
    }
  | FileLoss
  | ServiceLoss
  | UnknownLoss
);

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
  /** True if `usedBy` may miss topologies, because ZooKeeper has not responded. Default: false. */
  readonly mayHaveOtherUsers?: boolean;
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
  if (loss.withCluster === true) return false;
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
  if (loss.kind === "topology")
    return { en: `topology "${topology}" will be killed`, zh: `topology“${topology}”将被终止` };
  const names = loss.components.join(", ");
  return loss.kind === "memory"
    ? describeMemoryLoss(topology, loss.components)
    : {
        en: `topology "${topology}" will lose its source position (${names}), so it cannot resume from there when resubmitted`,
        zh: `topology“${topology}”将丢失读取位置（${names}），重新提交后无法从该位置继续`,
      };
}

function describeServiceLoss(loss: ServiceLoss): Text {
  const title = serviceTitles[loss.service];
  const verb =
    loss.outcome === "deleted"
      ? { en: "will lose", zh: "会丢失" }
      : { en: "will stop and leave behind", zh: "会终止，并留下" };
  const contents = describeContents(loss);
  const users = describeUsers(loss);
  return { en: `${title} ${verb.en} ${contents.en}${users.en}`, zh: `${title} ${verb.zh}${contents.zh}${users.zh}` };
}

function describeContents({ service, contents }: ServiceLoss): Text {
  const unit = getService(service).contentUnit;
  if (contents === null)
    return {
      en: `all its ${unit.en}s (not listed, because it could not be queried)`,
      zh: `所有${unit.zh}（无法查询该服务，因此未列出）`,
    };
  const { count, names } = contents;
  const shown = (count > names.length ? [...names, "…"] : names).join(", ");
  return {
    en: `${pluralize(count, unit.en)}${shown && ` (${shown})`}`,
    zh: ` ${count} 个${unit.zh}${shown && `（${shown}）`}`,
  };
}

function describeUsers({ usedBy, mayHaveOtherUsers }: ServiceLoss): Text {
  if (usedBy === null)
    return { en: "; could not determine which topologies use it", zh: "；无法确定哪些 topology 在使用该服务" };
  if (usedBy.length === 0) return { en: "", zh: "" };
  if (mayHaveOtherUsers === true)
    return {
      en: `; it is used by ${usedBy.join(", ")}; could not determine which other topologies use it`,
      zh: `；${usedBy.join("、")} 正在使用该服务；无法确定还有哪些 topology 在使用`,
    };
  return { en: `; it is used by ${usedBy.join(", ")}`, zh: `；${usedBy.join("、")} 正在使用该服务` };
}

function describeUnknownLoss({ location, name }: UnknownLoss): Text {
  switch (location) {
    case "workers":
      return {
        en: `the workers of ${name} will stop, and may hold in-memory state`,
        zh: `${name} 的 worker 将停止，其内存中可能有状态`,
      };
    case "container":
      return {
        en: `files in container ${name} will be deleted, and may contain state`,
        zh: `容器 ${name} 的文件会被删除，其中可能有状态`,
      };
    case "host":
      return {
        en: `${name} will no longer run workers, and may hold state`,
        zh: `${name} 将不再运行 worker，其上可能保存有状态`,
      };
    case "path":
      return { en: `${name} will be deleted, and may contain state`, zh: `${name} 会被删除，其中可能有状态` };
  }
}

function describeFileLoss({ outcome, topology, path, host }: FileLoss): Text {
  const en = `the state of ${topology ?? "an earlier topology"} in ${path}`;
  const zh = `${topology ?? "以前的 topology"} 在 ${path} 里的状态`;
  switch (outcome) {
    case "deleted":
      return { en: `${en} on ${host} will be deleted`, zh: `${host} 上 ${zh}会被删除` };
    case "left":
      return {
        en: `${en} will be left on ${host}, which will no longer run workers`,
        zh: `${zh}会留在 ${host} 上，而该主机将不再运行 worker`,
      };
    case "kept":
      return { en: `${en} will be kept on ${host}`, zh: `${zh}会保留在 ${host} 上` };
  }
}

/**
 * Asks before a running topology would or may lose a state. Throws SL-STATE-LOSS. `hasOption` is false if the command
 * lacks `--accept-state-loss`, in which case the error suggests `up`.
 */
export function confirmLosses(
  cluster: string,
  losses: readonly Loss[],
  consent: Consent,
  hasOption = true,
): Promise<void> {
  const asked = losses.filter(needsConsent);
  const up = `storm-lab up --cluster ${cluster} --accept-state-loss`;
  const accept = hasOption
    ? { en: "add --accept-state-loss", zh: "加上 --accept-state-loss" }
    : { en: `run \`${up}\``, zh: `运行 \`${up}\`` };
  const commands = listPrecautions(cluster, asked);
  const quoted = commands.map((command) => `\`${command}\``);
  const first =
    commands.length === 0
      ? { en: "", zh: "" }
      : { en: `first run ${quoted.join(", ")}; `, zh: `请先运行 ${quoted.join("、")}；` };
  return requireConsent(consent, {
    consequences: asked.map(describePlannedLoss),
    hint: {
      en: `${first.en}to continue anyway, ${accept.en}`,
      zh: `${first.zh}如仍要继续，请${accept.zh}`,
      commands: hasOption ? commands : [...commands, up],
    },
    details: { losses: [...new Set(asked.map(({ kind }) => kind))].sort().join() },
  });
}

/** A cluster that responds can list its states, and save those in memory by itself. A file needs a savepoint. */
function listPrecautions(cluster: string, losses: readonly Loss[]): string[] {
  if (losses.some((loss) => loss.kind === "unknown" || (loss.kind === "memory" && loss.isJava !== true)))
    return [`storm-lab start --cluster ${cluster}`];
  const names = new Set(losses.flatMap((loss) => (loss.kind === "file" ? (loss.topology ?? []) : [])));
  return [...names].map((name) => `storm-lab savepoint ${quoteTypedArg(name)} --cluster ${cluster}`);
}
