import assert from "node:assert/strict";
import { it } from "node:test";
import { join } from "../../../src/platform/base/paths.ts";
import { linuxOnly, repositoryRoot, startProcess, timeouts } from "../../kit/index.ts";

const entryPoint = join(repositoryRoot, "src", "runtime", "index.ts");
const program = `
  const { createRealRuntime, toShortageError } = await import(${JSON.stringify(entryPoint)});
  const messages = [];
  const { fs, processes } = createRealRuntime({ name: "n", self: { command: [] }, sink: ({ message }) => messages.push(message) });
  const open = [];
  let refusal;
  while (refusal === undefined) await fs.open("/dev/null", "read").then((file) => open.push(file), (error) => (refusal = error));
  const looks = [() => processes.getIdentity(process.pid), () => processes.getIdentity(process.pid)];
  const codes = looks.map((look) => { try { return look(); } catch (error) { return toShortageError(error)?.code; } });
  for (const file of open) await file.close();
  console.log(JSON.stringify({ messages, codes, is: processes.getIdentity(process.pid) !== null }));`;

it("a process that is out of file descriptors reports it once, and does not report a live process as dead", {
  skip: linuxOnly("/proc"),
}, async () => {
  const args = ["--conditions=storm-lab-source", "--input-type=module", "--eval", program];
  await using child = startProcess("sh", ["-c", 'ulimit -n 100 && exec "$0" "$@"', process.execPath, ...args]);
  await child.assertExit(0, timeouts.response);
  const { messages, codes, is } = JSON.parse(child.stdout) as { messages: string[]; codes: string[]; is: boolean };
  assert.deepEqual(codes, ["SL-OPEN-FILES", "SL-OPEN-FILES"]);
  assert.equal(is, true);
  assert.equal(messages.length, 1);
  assert.match(
    messages[0] ?? "",
    /^SL-OPEN-FILES this process has reached its limit of open files and connections\. Why: .*ulimit -n.*\. Try: raise/,
  );
});
