/** Watches the cluster's data in ZooKeeper all the time, and records states that must never appear. */

import { Assignment, gzipThrift } from "../../../../src/platform/wire/thrift/index.ts";
import { openZooKeeper, type ZooKeeperClient } from "../../../../src/zookeeper/index.ts";
import type { NimbusFixture } from "./nimbus-fixture.ts";

export class InvariantMonitor {
  readonly wrong = new Set<string>();
  readonly #fixture: NimbusFixture;
  readonly #client: ZooKeeperClient;
  looks = 0;

  constructor(fixture: NimbusFixture) {
    this.#fixture = fixture;
    const { runtime } = fixture.world.start({ host: "watchman" });
    this.#client = openZooKeeper(runtime, { servers: fixture.zk.servers, connectionTimeoutMs: 60_000 });
    runtime.timers.every(40, () => {
      const leaders = [...fixture.nimbuses.values()].filter(({ leads }) => leads).map(({ host }) => host);
      if (leaders.length > 1) this.wrong.add(`${leaders} lead at once`);
    });
    void this.#watch();
  }

  async #watch(): Promise<void> {
    for (;;) {
      await this.#check().catch(() => undefined);
      await new Promise<void>((resolve) => this.#fixture.client.timers.after(30, resolve));
    }
  }

  /** Checks the invariants on a consistent snapshot, taken with one read. */
  async #check(): Promise<void> {
    const toChildrenRead = (name: string) => ({ op: "getChildren" as const, path: `/storm/${name}` });
    const [assigned, alive] = await this.#client.multiRead([toChildrenRead("assignments"), toChildrenRead("storms")]);
    if (assigned?.op !== "getChildren" || alive?.op !== "getChildren") return;
    this.looks++;
    for (const id of assigned.children) {
      if (!alive.children.includes(id)) this.wrong.add(`${id} is assigned and is no more`);
    }
    const reads = assigned.children.map((id) => ({ op: "getData" as const, path: `/storm/assignments/${id}` }));
    if (reads.length === 0) return;
    const owners = new Map<string, string>();
    for (const [index, result] of (await this.#client.multiRead(reads)).entries()) {
      const id = assigned.children[index] ?? "";
      if (result.op !== "getData" || result.data === null) continue;
      const slots = new Set(
        gzipThrift(Assignment)
          .decode(result.data)
          .executor_node_port.map(([, { node, port }]) => `${node}:${[...port]}`),
      );
      for (const slot of slots) {
        const other = owners.get(slot);
        if (other !== undefined) this.wrong.add(`${slot} is given to ${other} and to ${id}`);
        owners.set(slot, id);
      }
    }
  }
}
