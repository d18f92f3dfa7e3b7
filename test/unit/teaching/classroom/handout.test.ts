import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { createClassHandler } from "../../../../src/teaching/classroom/class-handler.ts";
import { downloadOffer } from "../../../../src/teaching/classroom/handout.ts";
import { ClassStore, createOffer } from "../../../../src/teaching/classroom/index.ts";
import { messageBytes, parseReply } from "../../../../src/teaching/classroom/messages.ts";

const lab = { title: "Sums", zip: Buffer.from(Array.from({ length: 100_000 }, (_, index) => index % 251)) };

describe("a lab that the class hands out", () => {
  it("reaches only those who have joined, whole, in messages that fit", () => {
    const world = new SimulatedWorld({ seed: 1 });
    const { runtime } = world.start({ host: "teacher" });
    const run = async () => {
      const answer = createClassHandler(runtime, await ClassStore.create(runtime, "/class", 7800), { lab });
      const ask = async (question: object) => {
        const frame = await answer(
          Buffer.from(JSON.stringify({ v: 1, id: "00112233445566aa", key: "k", ...question })),
          "10.0.0.2",
        );
        assert.ok(frame.length <= messageBytes);
        return parseReply(frame);
      };
      assert.equal((await ask({ ask: "lab", from: 0 }))?.said, "refused");
      await ask({ ask: "join", name: "Anna" });
      assert.deepEqual(await ask({ ask: "offer" }), { v: 1, said: "offer", offer: createOffer(lab) });
      const zip = await downloadOffer(createOffer(lab), async (from) => {
        const reply = await ask({ ask: "lab", from });
        return Buffer.from(reply?.said === "lab" ? reply.piece : "", "base64");
      });
      assert.deepEqual(zip, lab.zip);
    };
    return world.finish(run(), { what: "the download" });
  });

  it("is refused when other bytes arrive than the student has agreed to", async () => {
    const offer = createOffer({ title: "", zip: Buffer.from("right") });
    await assert.rejects(
      downloadOffer(offer, async () => Buffer.from("wrong")),
      { code: "SL-CLASS-LAB" },
    );
  });
});
