/** Checks that every reader of a topology gets the same conf of a component. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { getComponentConf } from "../../../../../src/platform/wire/thrift/index.ts";

const read = (json_conf?: string) => getComponentConf({ common: { inputs: [], streams: new Map(), json_conf } });

describe("the conf of a component", () => {
  it("is empty if its text is missing, empty or null", () => {
    assert.deepEqual([undefined, "", "null"].map(read), [{}, {}, {}]);
  });

  it("keeps a Java long exact", () => {
    assert.deepEqual(read('{"seed":9007199254740993}'), { seed: 9007199254740993n });
  });

  it("must be a JSON object", () => {
    assert.throws(() => read("[1]"), SyntaxError);
  });
});
