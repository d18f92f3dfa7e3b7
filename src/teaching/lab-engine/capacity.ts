/** Decides whether a cluster has the supervisors and slots for a lab, and what to do if not. This code is pure. */

import { type ClusterSpec, countNodes, getTraits } from "../../../provision/index.ts";
import {
  defineError,
  exitCodes,
  type Hint,
  pluralize,
  quoteTypedArg,
  type StormLabError,
  suggest,
} from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { labNeedsError } from "./errors.ts";
import type { ClusterLab, Lab } from "./lab.ts";

export type LabNeeds = Pick<Lab & ClusterLab, "number" | "needs" | "topologies">;

/** What nimbus reports. It counts only the supervisors that send heartbeats. */
export interface SlotUsage {
  readonly supervisors: number;
  readonly slotsTotal: number;
  readonly topologies: readonly { readonly name: string; readonly status: string; readonly workersTotal: number }[];
}

export interface SlotShortage {
  /** The topologies to kill. One that has no workers is included, because it would take the freed slots. */
  readonly holders: readonly string[];
  /** True if the lab has enough slots as soon as the killed topologies are gone. */
  readonly isTemporary: boolean;
  /** How many slots the lab needs, and how many are free. */
  readonly what: Text;
  /** Which topology uses how many slots. */
  readonly why: Text;
}

/** Returns null if the lab has enough slots. The slots of its own topologies count as free. */
export function findSlotShortage(lab: LabNeeds, { slotsTotal, topologies }: SlotUsage): SlotShortage | null {
  const others = topologies
    .filter(({ name }) => !lab.topologies.includes(name))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
  const countFree = (holders: SlotUsage["topologies"]) =>
    Math.max(0, slotsTotal - holders.reduce((sum, { workersTotal }) => sum + workersTotal, 0));
  const needed = lab.needs.freeSlots;
  const free = countFree(others);
  if (free >= needed) return null;
  const en = others.map(({ name, workersTotal }) => `"${name}" (${pluralize(workersTotal, "slot")})`);
  const zh = others.map(({ name, workersTotal }) => `“${name}”（${workersTotal} 个）`);
  return {
    holders: others.map(({ name }) => name),
    isTemporary: countFree(others.filter(({ status }) => status !== "KILLED")) >= needed,
    what: {
      en: `lab ${lab.number} needs ${pluralize(needed, "free slot")}, but the cluster has only ${free} free (of ${slotsTotal})`,
      zh: `实验 ${lab.number} 需要 ${needed} 个空闲 slot，但集群的 ${slotsTotal} 个 slot 中只有 ${free} 个空闲`,
    },
    why: {
      en: `other topologies are using slots: ${en.join(", ")}`,
      zh: `其他 topology 占用了 slot：${zh.join("、")}`,
    },
  };
}

/** Returns the arguments of the command that kills the holders at once. */
export function buildKillArgs({ holders }: SlotShortage, cluster: string): string[] {
  return ["kill", ...holders, "-w", "0", "--cluster", cluster];
}

export const slotsInUseError = defineError({
  code: "SL-LAB-SLOTS",
  meaning: {
    en: "Other topologies are using the slots that a lab needs.",
    zh: "实验需要的 slot 被其他 topology 占用了。",
  },
  hint: suggest(
    { en: "Kill them with {0}, then start the lab again.", zh: "用 {0} 终止它们，再重新开始实验。" },
    "storm-lab kill TOPOLOGY -w 0",
  ),
  exitCode: exitCodes.preflight,
  describe: (shortage: SlotShortage, cluster: string) => ({
    what: shortage.what,
    why: shortage.why,
    hint: suggest(
      { en: "run `{0}` to free the slots, then start the lab again", zh: "运行 `{0}` 释放 slot，然后重新开始实验" },
      `storm-lab ${buildKillArgs(shortage, cluster).map(quoteTypedArg).join(" ")}`,
    ),
    details: { topologies: shortage.holders.join(",") },
  }),
});

/** Returns SL-LAB-NEEDS if the cluster would be too small for the lab even without any topology, and otherwise null. */
export function findSizeError({ number, needs }: LabNeeds, spec: ClusterSpec, usage: SlotUsage): StormLabError | null {
  const { supervisors, slotsTotal } = usage;
  if (supervisors >= needs.supervisors && slotsTotal >= needs.freeSlots) return null;
  const what = {
    en:
      `lab ${number} needs ${pluralize(needs.supervisors, "supervisor")} and ${pluralize(needs.freeSlots, "slot")}, ` +
      `but cluster "${spec.name}" has ${pluralize(supervisors, "supervisor")} and ${pluralize(slotsTotal, "slot")}`,
    zh:
      `实验 ${number} 需要 ${needs.supervisors} 个 supervisor 和 ${needs.freeSlots} 个 slot，` +
      `但集群“${spec.name}”有 ${supervisors} 个 supervisor 和 ${slotsTotal} 个 slot`,
  };
  const hint = adviseGrowth(needs, spec);
  if (hint !== null)
    return labNeedsError({
      what,
      why: { en: "the configured cluster is too small for this lab", zh: "集群的配置规模不足以运行该实验" },
      hint,
    });
  return labNeedsError({
    what,
    why: {
      en: "the cluster is large enough, but not all of its supervisors are offering their slots",
      zh: "集群的规模足够，但有的 supervisor 没有提供 slot",
    },
    hint: suggest(
      { en: "run `{0}` to see the cause", zh: "运行 `{0}` 查看原因" },
      `storm-lab status --cluster ${spec.name}`,
    ),
  });
}

/** Returns how to make the configured cluster large enough, or null if it already is. */
function adviseGrowth(needs: LabNeeds["needs"], spec: ClusterSpec): Hint | null {
  const count = Math.max(spec.supervisors.count, needs.supervisors, 1);
  const slots = Math.max(spec.supervisors.slots, Math.ceil(needs.freeSlots / count));
  const changes = [
    ...(count > spec.supervisors.count ? [`supervisor=${count}`] : []),
    ...(slots > spec.supervisors.slots ? [`slots=${slots}`] : []),
  ];
  if (changes.length === 0) return null;
  const command = `storm-lab scale ${changes.join(" ")} --cluster ${spec.name}`;
  const missing = countNodes({ ...spec, supervisors: { count, slots } }) - spec.hosts.length;
  if (!getTraits(spec).usesHostList || missing <= 0)
    return suggest({ en: "run `{0}`, then start the lab again", zh: "运行 `{0}`，然后重新开始实验" }, command);
  return {
    en: `each supervisor needs its own machine: add ${pluralize(missing, "machine")} to "hosts" in cluster.yaml, then run ${command}`,
    zh: `每个 supervisor 需要一台单独的机器：先在 cluster.yaml 的 hosts 里添加 ${missing} 台机器，再运行 ${command}`,
    commands: [command],
  };
}
