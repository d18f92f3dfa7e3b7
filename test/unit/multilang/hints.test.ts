import assert from "node:assert/strict";
import { it } from "node:test";
import { noHandshake } from "../../../src/multilang/errors.ts";

it("the hint for a failed handshake gives doctor the script's path from the topology's folder", () => {
  const hintOf = (...command: string[]) => noHandshake({ command, pid: 1 }, "it said nothing").hint;
  assert.equal(
    hintOf("python3", "-u", "split.py"),
    "in the folder of the topology's file: storm-lab doctor multilang resources/split.py",
  );
  assert.equal(hintOf("./split"), "in the folder of the topology's file: storm-lab doctor multilang resources/split");
  assert.equal(
    hintOf("ruby", "/opt/split.rb"),
    "in the folder of the topology's file: storm-lab doctor multilang /opt/split.rb",
  );
});
