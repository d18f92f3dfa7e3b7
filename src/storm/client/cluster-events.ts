/** Formats cluster events as sentences for the web page and the dashboard. This code is pure. */

import type { TextValues } from "../../platform/i18n/index.ts";
import { parseTopologyName } from "../topology/topology-id.ts";
import type { UiClusterEvent } from "./ui-responses.ts";

export const clusterEventTexts = {
  "nimbus-joined": { en: "nimbus {address} joined", zh: "nimbus {address} 加入" },
  "nimbus-lost": { en: "nimbus {address} left the cluster", zh: "nimbus {address} 离开集群" },
  "leader-elected": { en: "nimbus {address} became the leader", zh: "nimbus {address} 成为 leader" },
  "leader-lost": { en: "nimbus {address} is no longer the leader", zh: "nimbus {address} 不再是 leader" },
  "supervisor-joined": {
    en: "supervisor {address} joined with {slots|slot}",
    zh: "supervisor {address} 加入，有 {slots} 个 slot",
  },
  "supervisor-lost": { en: "supervisor {address} left the cluster", zh: "supervisor {address} 离开集群" },
  "topology-submitted": { en: "{name} was submitted", zh: "{name} 已提交" },
  "topology-status": { en: "{name}: {from} to {status}", zh: "{name}：{from} 变为 {status}" },
  "topology-removed": { en: "{name} was removed", zh: "{name} 已移除" },
  "topology-scheduled": {
    en: "{name} was scheduled; slots added: {addedSlots}, removed: {removedSlots}",
    zh: "{name} 已调度：新增 {addedSlots} 个 slot，收回 {removedSlots} 个",
  },
  // A worker also appears when it reconnects to ZooKeeper, so this doesn't say that it has started.
  "worker-started": { en: "{name}: worker on {address} came online", zh: "{name}：{address} 上的 worker 上线" },
  "worker-ended": { en: "{name}: worker on {address} went offline", zh: "{name}：{address} 上的 worker 离线" },
  "tuple-sampled": {
    en: "{name}: {component} emitted {values}, which is being traced",
    zh: "{name}：{component} 发出 {values}，正在跟踪",
  },
  error: { en: "{name}: {component} failed: {error}", zh: "{name}：{component} 出错：{errorZh}" },
  workerError: {
    en: "{name}: worker on {address} had an error: {error}",
    zh: "{name}：{address} 上的 worker 出错：{errorZh}",
  },
  errorAtStart: {
    en: "{name}: {component} failed in a new worker on {address}: {error}",
    zh: "{name}：{component} 在 {address} 上新启动的 worker 中出错：{errorZh}",
  },
} as const;

/**
 * Describes an event in one sentence. An unknown event is shown by its name. `formatAddress` gets a null port for the
 * address of a supervisor.
 */
export function formatClusterEvent(
  clusterEvent: UiClusterEvent,
  t: (
    key: keyof typeof clusterEventTexts,
    values: TextValues<(typeof clusterEventTexts)[keyof typeof clusterEventTexts]>,
  ) => string,
  formatAddress: (host: string, port: number | null) => string,
): string {
  const { event, id = "", name = parseTopologyName(id), addedSlots = [], removedSlots = [] } = clusterEvent;
  if (!Object.hasOwn(clusterEventTexts, event)) return event;
  const { slots = 0, from = "", status = "", component = "", error = "", values = "" } = clusterEvent;
  const { host = "", port = null } = clusterEvent.slot ?? clusterEvent;
  const fields = {
    name,
    slots,
    from,
    status,
    component: clusterEvent.componentName ?? component,
    error,
    errorZh: clusterEvent.errorZh ?? error,
    values,
    addedSlots: addedSlots.length,
    removedSlots: removedSlots.length,
  };
  return t(getTextKey(clusterEvent), { ...fields, address: formatAddress(host, port) });
}

function getTextKey({ event, component, isAtStart }: UiClusterEvent): keyof typeof clusterEventTexts {
  if (event === "error" && component === "__system") return "workerError";
  return isAtStart ? "errorAtStart" : (event as keyof typeof clusterEventTexts);
}

/** A traced topology reports a tuple every second, which would push the other events out of any list. */
export function isClusterChange({ event }: UiClusterEvent): boolean {
  return event !== "tuple-sampled";
}

/** Returns the first `count` changes and the first `count` traced tuples, in their order. */
export function keepFirstEvents(events: readonly UiClusterEvent[], count: number): UiClusterEvent[] {
  const left = { changes: count, tuples: count };
  return events.filter((each) => left[isClusterChange(each) ? "changes" : "tuples"]-- > 0);
}
