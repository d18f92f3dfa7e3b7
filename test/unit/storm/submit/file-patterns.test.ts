/** Submits a topology whose file pattern has a misplaced `**`. A dry run has the same checks, and needs no nimbus. */
import assert from "node:assert/strict";
import { mkdir, writeFile } from "node:fs/promises";
import { it } from "node:test";
import { toSlashes } from "../../../../src/platform/base/paths.ts";
import { createRealRuntime } from "../../../../src/runtime/index.ts";
import { type SubmitContext, submitFile } from "../../../../src/storm/submit/index.ts";
import { createTemporaryDirectory } from "../../../kit/index.ts";

const source = `import { FileSpout, TopologyBuilder } from "storm-lab";
import { FileBatchSpout, TridentTopology } from "storm-lab/trident";
export default ([kind, pattern]) => {
  const builder = new TopologyBuilder();
  builder.setSpout("lines", new FileSpout(pattern));
  const trident = new TridentTopology();
  trident.newStream("lines", new FileBatchSpout(pattern)).peek(() => {});
  return { name: "lines", topology: kind === "FileSpout" ? builder.createTopology() : trident.build() };
};
`;

for (const kind of ["FileSpout", "FileBatchSpout"])
  it(`submit refuses a ${kind} with ** inside a name, and accepts the patterns that it suggests`, async () => {
    await using directory = await createTemporaryDirectory();
    const logs = toSlashes(directory.join("logs"));
    const path = directory.join("topology.mjs");
    await mkdir(`${logs}/may`, { recursive: true });
    await writeFile(`${logs}/may/a.csv`, "a\n");
    await writeFile(path, source);
    const runtime = createRealRuntime({ name: "test", self: { command: [process.execPath] }, level: "error" });
    const context = { runtime, onEvent: () => {} } as unknown as SubmitContext;
    const options = { path, workingDirectory: directory.join("."), dryRun: true, executable: null };
    const submit = (ending: string) => submitFile(context, { ...options, args: [kind, logs + ending] });
    assert.equal((await submit("")).length, 1);
    for (const [ending, code, ...advice] of [
      ["/**.csv", "SL-FILES-PATTERN", "/**/*.csv", "/*.csv"],
      ["/may**", "SL-FILES-PATTERN", "/may*/**", "/may*"],
    ] as const) {
      const hint = new RegExp(advice.map((each) => RegExp.escape(`"${logs}${each}"`)).join(".*"));
      await assert.rejects(submit(ending), { code, hint });
      assert.equal((await submit(advice[0])).length, 1);
    }
  });
