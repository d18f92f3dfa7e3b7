/**
 * The leader or a standalone server deletes containers that have lost their last child, and TTL nodes that nobody has
 * changed for a while.
 * Source: ContainerManager of ZooKeeper 3.8.
 */

import { JuteWriter, opCode } from "../../../platform/wire/zookeeper/index.ts";
import type { Runtime, Timer } from "../../../runtime/index.ts";
import { decodeTtlMs } from "../tree/data-node.ts";
import type { DataTree } from "../tree/data-tree.ts";
import type { ServerRequest } from "./request.ts";

export interface ReaperOptions {
  /** znode.container.checkIntervalMs; default 60,000. */
  readonly checkMs: number;
  /** znode.container.maxPerMinute; default 10,000. */
  readonly perMinute: number;
}

/** Returns the paths that may be deleted now. A container must have had a child. */
export function* listReapable(tree: DataTree, nowMs: number): Generator<string, void, void> {
  for (const path of tree.containers) {
    const node = tree.get(path);
    if (node !== undefined && node.cversion > 0 && node.childCount === 0) yield path;
  }
  for (const path of tree.ttls) {
    const node = tree.get(path);
    if (node !== undefined && node.childCount === 0 && nowMs - node.mtimeMs > decodeTtlMs(node.owner)) yield path;
  }
}

/** Deletes expired nodes periodically until the returned timer is cancelled. */
export function reapNodes(
  { clock, log, timers }: Runtime,
  tree: DataTree,
  { checkMs, perMinute }: ReaperOptions,
  submit: (request: ServerRequest) => void,
): Timer {
  return timers.every(checkMs, () => {
    let left = Math.max(1, Math.floor((perMinute * checkMs) / 60_000));
    for (const path of listReapable(tree, clock.nowMs())) {
      if (left-- === 0) return;
      log.info(`Attempting to delete candidate container: ${path}`);
      submit({
        sessionId: 0n,
        cxid: 0,
        type: opCode.deleteContainer,
        body: new JuteWriter().ustring(path).flush(),
        ids: [],
        owner: null,
        client: null,
        receivedMs: clock.monotonicMs(),
      });
    }
  });
}
