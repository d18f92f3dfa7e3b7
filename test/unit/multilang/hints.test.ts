import assert from "node:assert/strict";
import { it } from "node:test";
import { noHandshake } from "../../../src/multilang/errors.ts";

it("gives the doctor the script's path from the topology's folder", () => {
  const hintOf = (...command: string[]) => noHandshake({ command, pid: 1 }, "it said nothing").hint;
  assert.equal(hintOf("python3", "-u", "split.py"), "storm-lab doctor multilang resources/split.py");
  assert.equal(hintOf("./split"), "storm-lab doctor multilang resources/split");
  assert.equal(hintOf("ruby", "/opt/split.rb"), "storm-lab doctor multilang /opt/split.rb");
});
