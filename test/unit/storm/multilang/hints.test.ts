import assert from "node:assert/strict";
import { it } from "node:test";
import { noHandshakeError } from "../../../../src/storm/multilang/errors.ts";

it("the hint for a failed handshake suggests `doctor` with the script's path relative to the topology's folder", () => {
  const getCommand = (...command: string[]) =>
    noHandshakeError({ command, pid: 1 }, "it said nothing").hint.split("`")[1];
  assert.equal(getCommand("python3", "-u", "split.py"), "storm-lab doctor multilang resources/split.py");
  assert.equal(getCommand("./split"), "storm-lab doctor multilang resources/split");
  assert.equal(getCommand("ruby", "/opt/split.rb"), "storm-lab doctor multilang /opt/split.rb");
});
