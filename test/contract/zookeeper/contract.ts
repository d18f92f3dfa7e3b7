/**
 * The contract of a ZooKeeper, as rules that run against any server and through any adapter of the client.
 * Apache ZooKeeper passes every rule (test/interop/zookeeper), so the rules are true.
 * storm-lab's server must pass the same ones.
 */
import { after, before, describe, test } from "node:test";
import type { SessionAdapter } from "../../../src/zookeeper/client/session-adapter.ts";
import { timeouts, withDeadline } from "../../kit/index.ts";
import type { ContractEnsemble } from "./world.ts";
import { World } from "./world.ts";

export interface Rule {
  readonly name: string;
  /**
   * Whether the rule needs operations or session handling that are newer than ZooKeeper 3.4. The adapter for the npm
   * package skips it.
   */
  readonly needs38?: boolean;
  run(world: World): Promise<void>;
}

/** The servers' tick in milliseconds. Session timeouts are between 2 and 20 ticks. */
export const tickTimeMs = 500;

/** Runs all rules with the one ensemble that `start` makes. Each rule has a namespace of its own. */
export function describeContract(
  name: string,
  start: () => Promise<ContractEnsemble>,
  rules: readonly Rule[],
  adapters: readonly SessionAdapter[],
): void {
  describe(name, () => {
    let ensemble: ContractEnsemble | null = null;
    before(async () => {
      ensemble = await start();
    });
    after(() => ensemble?.stop());
    for (const adapter of adapters) {
      for (const rule of rules.filter(({ needs38 }) => needs38 !== true || adapter.protocol === "3.8")) {
        test(adapters.length > 1 ? `${rule.name} (${adapter.name})` : rule.name, async () => {
          if (ensemble === null) throw new Error("the servers did not start");
          await using world = new World(ensemble, adapter);
          await withDeadline(rule.run(world), timeouts.command, rule.name);
        });
      }
    }
  });
}
