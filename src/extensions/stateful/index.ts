/** Bolts keep data from tuple to tuple here: windows, and states that survive a worker. */
export { BaseStatefulBolt } from "./base-stateful-bolt.ts";
export { JoinBolt } from "./joins/join-bolt.ts";
export type { KeyValueState, StateKey } from "./key-value-state.ts";
export { openStateDatabase } from "./state-database.ts";
export { serializeValue } from "./state-serializer.ts";
export { MemoryStore } from "./state-store.ts";
export type { IStatefulBolt } from "./stateful-bolt.ts";
export { BaseWindowedBolt } from "./windowing/base-windowed-bolt.ts";
export { BaseStatefulWindowedBolt } from "./windowing/stateful-windowed-bolt.ts";
export { Count, Duration } from "./windowing/window-length.ts";
export type { IWindowedBolt, TimestampExtractor, TupleWindow } from "./windowing/windowed-bolt.ts";
