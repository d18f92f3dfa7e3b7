/** Reads the ids of topologies, components and streams. This file imports nothing, so a browser can load it. */

/** An id consists of the name, the number of the submission, and its time in seconds: `words-1-1767225600`. */
export function parseTopologyName(topologyId: string): string {
  return topologyId.replace(/-\d+-\d+$/, "");
}

/** Returns the time of a topology's submission, in seconds since the epoch. */
export function parseSubmitSecs(topologyId: string): number {
  return Number(topologyId.slice(topologyId.lastIndexOf("-") + 1));
}

/** True for the ids of Storm's own components and streams, such as `__acker` and `__tick`. */
export function isSystemId(id: string): boolean {
  return id.startsWith("__");
}

/** True for the spout that begins and commits the batches of a group of Trident's streams. */
export function isBatchCoordinatorId(id: string): boolean {
  return id.startsWith("$mastercoord");
}

/** Begins the id of a stream that carries another one's tuples in chunks. Trident also works without these streams. */
export const chunkStreamPrefix = "$chunks-";
