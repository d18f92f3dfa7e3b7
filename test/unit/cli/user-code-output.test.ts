/** Tests that printed lines are captured intact, and that the streams are restored afterwards. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { repositoryRoot, startProcess, timeouts } from "../../kit/index.ts";

/** The program runs in a process of its own, because the output of the test runner must stay untouched. */
const program = `
import { captureOutput } from "./src/cli/user-code-output.ts";
const seen = [];
const release = captureOutput(process, (stream, line) => seen.push([stream, line]));
console.log("one\\ntwo %d", 2);
console.error("bad");
process.stdout.write("a");
process.stdout.write(Buffer.from([0xe4, 0xbd]));
process.stdout.write(Uint8Array.from([0xa0, 0x0d, 0x0a]), () => seen.push(["called back", ""]));
process.stdout.write("696e20686578", "hex");
await new Promise((resolve) => setImmediate(resolve));
release();
console.log(JSON.stringify(seen));
`;

describe("captured output of user code", () => {
  it("arrives line by line with multi-byte characters intact, and the streams are restored afterwards", async () => {
    const args = ["--conditions=storm-lab-source", "--input-type=module", "--eval", program];
    await using child = startProcess(process.execPath, args, { cwd: repositoryRoot });
    await child.assertExit(0, timeouts.response);
    assert.deepEqual(JSON.parse(child.stdout), [
      ["stdout", "one"],
      ["stdout", "two 2"],
      ["stderr", "bad"],
      ["stdout", "a你"],
      ["called back", ""],
      ["stdout", "in hex"],
    ]);
    assert.equal(child.stderr, "");
  });
});
