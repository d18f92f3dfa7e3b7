import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { Delivery } from "../../../../src/zookeeper/client/delivery.ts";

/**
 * Returns the order in which user code sees `arrivals`. Replies resolve promises that are awaited three levels deep,
 * and events call at once.
 */
async function recordOrder(arrivals: readonly string[]): Promise<string[]> {
  const world = new SimulatedWorld({ seed: 1 });
  const seen: string[] = [];
  world.start({
    host: "a",
    name: "user",
    program: (runtime) => {
      const delivery = new Delivery(runtime.timers);
      for (const arrival of arrivals) {
        if (arrival.startsWith("event")) delivery.deliverEvent(() => seen.push(arrival));
        else {
          const answer = Promise.withResolvers<void>();
          const outer = async () => {
            await (async () => {
              await answer.promise;
            })();
            seen.push(arrival);
          };
          void outer();
          delivery.deliverReply(() => answer.resolve());
        }
      }
      return new Promise(() => {});
    },
  });
  await world.run({ forMs: 100 });
  return seen;
}

describe("the delivery of responses and watch events", () => {
  it("keeps the server's order as user code sees it", async () => {
    for (const arrivals of [
      ["reply 1", "event 1"],
      ["event 1", "reply 1"],
      ["event 1", "event 2", "reply 1", "reply 2", "event 3", "reply 3", "event 4", "event 5", "reply 4"],
      ["reply 1", "reply 2", "event 1", "reply 3"],
    ]) {
      assert.deepEqual(await recordOrder(arrivals), arrivals);
    }
  });
});
