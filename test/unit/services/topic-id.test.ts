/** Tests how a recreated topic is recognized on a broker without topic ids. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { isOtherTopic } from "../../../src/services/kafka/client/index.ts";

const uuid = "5a1c7e52-0b5e-4c1f-9d57-3f0d1c2b4a69";

it("a partition whose first record was replaced belongs to a new topic", () => {
  assert.deepEqual([isOtherTopic("0@1000", "0@2000"), isOtherTopic("50@1000", "0@2000")], [true, true]);
});

it("deleted records, an empty partition, a late response and a broker's upgrade do not make a new topic", () => {
  const currentIds = ["50@1000", "80@2000", undefined, "0@500", uuid];
  assert.deepEqual(
    currentIds.filter((id) => isOtherTopic("50@1000", id)),
    [],
  );
});
