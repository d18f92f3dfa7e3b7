/** Tests that builds ignore a lab's backups, which contain older copies of the student's classes. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { SourceTree } from "../../../src/java/build/source-tree.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";

it("a search for Java sources ignores the backups of a reset and of a restore", async () => {
  const world = new SimulatedWorld({ seed: 1 });
  const { fs } = world.start({ host: "pc" }).runtime;
  const search = async () => {
    for (const folder of ["src", "before-reset/src", "before-restore/src", "before-restore-2/src"]) {
      await fs.makeDirectory(`/lab/${folder}`);
      await fs.writeFile(`/lab/${folder}/A.java`, Buffer.from("class A {}"));
    }
    return new SourceTree(fs).listBelow("/lab");
  };
  assert.deepEqual(await world.finish(search(), { what: "the search", deadlineMs: 60_000 }), ["/lab/src/A.java"]);
});
