/** Tests that the default store's writes are atomic at any size, and leave no znodes behind. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { MemoryTransactionalState, ZnodeStore } from "../../../../src/storm/topology/index.ts";

const { runtime } = new SimulatedWorld({ seed: 1 }).start({ host: "node1", name: "worker" });
const znodeBytesMax = 1_000_000;

/** Stores UTF-8, as ZooKeeper's client does. After `writesLeft` changes, the writer counts as killed. */
class Znodes extends MemoryTransactionalState {
  writesLeft = Number.POSITIVE_INFINITY;

  override async set(path: string, text: string): Promise<void> {
    this.#count(text);
    await super.set(path, Buffer.from(text).toString());
  }

  override async replace(path: string, before: string | null, after: string): Promise<boolean> {
    this.#count(after);
    return super.replace(path, before, after);
  }

  override async remove(path: string): Promise<void> {
    this.#count("");
    await super.remove(path);
  }

  #count(text: string): void {
    assert.ok(Buffer.byteLength(text) < znodeBytesMax);
    if (this.writesLeft-- <= 0) throw new Error("killed");
  }
}

const toMap = (values: Record<string, string | undefined>) => new Map(Object.entries(values));

describe("a store in znodes", () => {
  it("keeps a value that is larger than a znode, wherever its characters fall", async () => {
    const znodes = new Znodes();
    const values = toMap({ han: "字".repeat(700_000), even: "😀".repeat(300_000), odd: `a${"😀".repeat(300_000)}` });
    await new ZnodeStore(runtime, znodes, "store").write(values);
    assert.deepEqual(await new ZnodeStore(runtime, znodes, "store").scan(""), values);
  });

  it("has all of a write or none after a crash at any step, and the next writer removes the rest", async () => {
    const before = toMap({ head: "1", a: "a".repeat(300_000) });
    const after = toMap({ head: "2", b: "b".repeat(300_000) });
    const found = new Set<string | undefined>();
    for (let steps = 0; steps < 6; steps++) {
      const znodes = new Znodes();
      const store = new ZnodeStore(runtime, znodes, "store");
      await store.write(before);
      znodes.writesLeft = steps;
      await store.write(new Map([...after, ["a", undefined]])).catch(() => {});
      znodes.writesLeft = Number.POSITIVE_INFINITY;
      const next = new ZnodeStore(runtime, znodes, "store");
      const values = await next.scan("");
      assert.deepEqual(values, values.get("head") === "1" ? before : after);
      found.add(values.get("head"));
      await next.write(toMap({ a: undefined, b: undefined }));
      assert.deepEqual(await znodes.list("store"), []);
    }
    assert.deepEqual([...found], ["1", "2"]);
  });

  it("rejects the conditional write of a writer that another has overtaken", async () => {
    const znodes = new Znodes();
    const old = new ZnodeStore(runtime, znodes, "store");
    await old.write(toMap({ epoch: "1" }));
    await new ZnodeStore(runtime, znodes, "store").write(toMap({ epoch: "2" }));
    assert.equal(await old.writeIf(toMap({ epoch: "1" }), toMap({ late: "x" })), false);
    assert.deepEqual(await new ZnodeStore(runtime, znodes, "store").scan(""), toMap({ epoch: "2" }));
  });
});
