import assert from "node:assert/strict";
import { it } from "node:test";
import { noHandshakeError } from "../../../../src/storm/multilang/errors.ts";

it("the hint for a failed handshake suggests `doctor` with the script's path relative to the topology's folder", () => {
  const getHint = (...command: string[]) => noHandshakeError({ command, pid: 1 }, "it said nothing").hint;
  assert.equal(
    getHint("python3", "-u", "split.py"),
    "in the folder of the topology's file: storm-lab doctor multilang resources/split.py",
  );
  assert.equal(getHint("./split"), "in the folder of the topology's file: storm-lab doctor multilang resources/split");
  assert.equal(
    getHint("ruby", "/opt/split.rb"),
    "in the folder of the topology's file: storm-lab doctor multilang /opt/split.rb",
  );
});
