/** Records past topologies in LocalState, as Storm does, so that users can still find their logs. */

import { type LSTopoHistory, LSTopoHistoryList } from "../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { LocalState } from "../cluster-state/index.ts";

const key = "topo-hist";
/** The maximum number of entries. The oldest are removed first. */
const entriesMax = 1000;

export class TopologyHistory {
  readonly #runtime: Runtime;
  readonly #local: LocalState;
  readonly #keptMs: number;

  constructor(runtime: Runtime, localDirectory: string, keptMs: number) {
    this.#runtime = runtime;
    this.#local = new LocalState(runtime, `${localDirectory}/nimbus/history`);
    this.#keptMs = keptMs;
  }

  /** Returns the entries, newest last. */
  async list(): Promise<readonly LSTopoHistory[]> {
    const sinceSecs = (this.#runtime.clock.nowMs() - this.#keptMs) / 1000;
    const all = (await this.#local.get(key, LSTopoHistoryList))?.topo_history ?? [];
    return all.filter(({ time_stamp }) => time_stamp > sinceSecs);
  }

  async add(id: string, users: readonly string[]): Promise<void> {
    const time_stamp = Math.floor(this.#runtime.clock.nowMs() / 1000);
    const before = (await this.list()).filter(({ topology_id }) => topology_id !== id);
    const topo_history = [...before, { topology_id: id, time_stamp, users, groups: [] }].slice(-entriesMax);
    await this.#local.put(key, LSTopoHistoryList, { topo_history });
  }
}
