/** Exports windowed bolts, and stateful bolts whose state survives a worker restart. */
export { BaseStatefulBolt } from "./base-stateful-bolt.ts";
export { Changelog } from "./changelog/changelog.ts";
export { KeyTable, skipKey, unpackKey } from "./changelog/key-table.ts";
export { type Head, listRecordKeys, readHeads, readRecords, toHeadKey } from "./changelog/stored-log.ts";
export { Changes, ValueTable } from "./changelog/value-table.ts";
export { ChangelogState } from "./changelog-state.ts";
export { fencedError, fenceStore } from "./fenced-store.ts";
export { claimState, listOwnStates } from "./identity/claim.ts";
export { type OpenedState, withoutSnapshot } from "./identity/memory-snapshot.ts";
export { JoinBolt } from "./joins/join-bolt.ts";
export type { KeyValueState, StateKey } from "./key-value-state.ts";
export { toSavedEntries } from "./saved-entries.ts";
export { openStateDatabase } from "./state-database.ts";
export { serializeValue } from "./state-serializer.ts";
export { MemoryStore, type StateStore } from "./state-store.ts";
export type { IStatefulBolt } from "./stateful-bolt.ts";
export { BaseWindowedBolt } from "./windowing/base-windowed-bolt.ts";
export { BaseStatefulWindowedBolt } from "./windowing/stateful-windowed-bolt.ts";
export { StreamTime } from "./windowing/stream-time.ts";
export {
  advanceWatermark,
  createWatermarkRule,
  type InputPartitions,
  noWatermark,
  type PartitionTime,
  raiseWatermark,
  rewindWatermark,
  toKnownTime,
  type Watermark,
  type WatermarkRule,
} from "./windowing/watermark.ts";
export { Count, Duration } from "./windowing/window-length.ts";
export type { IWindowedBolt, TimestampExtractor, TupleWindow } from "./windowing/windowed-bolt.ts";
