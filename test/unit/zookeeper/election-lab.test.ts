import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { part as electionPart } from "../../../labs/election/checks/part.ts";
import { SeededRandom } from "../../../src/runtime/index.ts";
import type { Part } from "../../../src/teaching/lab-engine/parts/index.ts";
import {
  type ElectionEffect,
  FastLeaderElection,
  type Notification,
} from "../../../src/zookeeper/server/quorum/fast-leader-election.ts";
import { createMajorityVerifier } from "../../../src/zookeeper/server/quorum/quorum-verifier.ts";

interface Scenario {
  readonly zxids: readonly number[];
  readonly down: readonly number[];
  readonly isolated: readonly number[];
}

const part: Part = electionPart;
const solution = new URL("../../../labs/election/solution/election.ts", import.meta.url);
const { onVote } = (await import(solution.href)) as { readonly onVote: unknown };

/** All votes arrive, the oldest first. Then the servers' timers expire. */
function electRealLeaders({ zxids, down, isolated }: Scenario): string[] {
  const ids = zxids.map((_, index) => index + 1);
  const verifier = createMajorityVerifier(ids);
  const up = ids.filter((id) => !down.includes(id));
  const servers = new Map(up.map((myId) => [myId, new FastLeaderElection({ myId, verifier })]));
  const inFlight: (readonly [to: number, notification: Notification])[] = [];
  const send = (sid: number, effects: readonly ElectionEffect[] = []) => {
    for (const effect of effects)
      if (effect.kind === "send" && isolated.includes(effect.to) === isolated.includes(sid))
        inFlight.push([effect.to, { ...effect.vote, state: effect.state, sid, version: 2, configVersion: 0 }]);
  };
  for (const [id, server] of servers) send(id, server.startRound(zxids[id - 1] ?? 0, 1));
  for (const [to, notification] of inFlight) send(to, servers.get(to)?.receive(notification));
  for (const server of servers.values()) server.onTimeout(true);
  return up.filter((id) => servers.get(id)?.status.state === "LEADING").map((id) => `zk${id}`);
}

describe("the election of the election lab", () => {
  it("elects the same leader as the real election, or none, with dead servers and partitions", async () => {
    const outcomes = new Set<string>();
    for (let seed = 1; seed <= 300; seed++) {
      const scenario = part.createScenario(new SeededRandom(seed), "majority");
      const leaders: string[] = [];
      await part.run(
        onVote,
        scenario,
        (event) =>
          void ("at" in event && JSON.stringify(event.text).includes("LEADER in epoch") && leaders.push(event.at)),
        () => {},
      );
      assert.deepEqual(leaders, electRealLeaders(scenario as Scenario), JSON.stringify(scenario));
      outcomes.add(leaders.join());
    }
    assert.deepEqual([...outcomes].sort(), ["", "zk1", "zk2", "zk3", "zk4", "zk5"]);
  });
});
