import assert from "node:assert/strict";
import { it } from "node:test";
import { protectVariables } from "../../../src/runtime/real/launcher.ts";
import { posixOnly, startProcess, timeouts, waitForOutput } from "../../kit/index.ts";

it("a variable whose name has a dot passes through the launcher's shell", { skip: posixOnly("sh") }, async () => {
  const code = `(await import(process.argv[1])).adoptLauncher({ file: process.execPath });
    console.log(process.env["a.b"], String(process.env.STORM_LAB_VARIABLES));`;
  const node = [process.execPath, "-e", code, import.meta.resolve("../../../src/runtime/real/launcher.ts")];
  const child = startProcess("sh", ["-c", 'exec "$@"', "sh", ...node], { env: protectVariables({ "a.b": "c" }) });
  assert.equal(await waitForOutput(child, timeouts.command), "c undefined\n");
});
