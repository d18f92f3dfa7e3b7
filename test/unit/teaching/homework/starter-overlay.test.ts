import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { zip } from "../../../../src/platform/base/zip.ts";
import { layOverStarter } from "../../../../src/teaching/homework/grading/starter-overlay.ts";
import { findTopologyArgs } from "../../../../src/teaching/homework/topology-args.ts";

const toTree = (paths: readonly string[], owner: string) => new Map(paths.map((path) => [path, Buffer.from(owner)]));
const starter = toTree(["topology.ts", "bolt.ts", "src/Main.java", "src/Bolt.java"], "starter");

/** Overlays the student's files on the starter. Returns each resulting path, and whose version of the file it has. */
function lay(...paths: string[]): Record<string, string> {
  const files = layOverStarter({ topology: "topology.ts", mainClass: "Main" }, starter, toTree(paths, "student"));
  return Object.fromEntries([...files].map(([path, bytes]) => [path, String(bytes)]));
}

describe("a submission applied on top of the starter", () => {
  const java = { "src/Main.java": "starter", "src/Bolt.java": "starter" };

  it("replaces the files of the same names, even without the topology file", () => {
    const changedBolt = { ...java, "topology.ts": "starter", "bolt.ts": "student" };
    assert.deepEqual(lay("bolt.ts"), changedBolt);
    assert.deepEqual(lay("work/bolt.ts", "work/new.ts"), { ...changedBolt, "new.ts": "student" });
  });

  it("uses its only source file as the topology", () => {
    assert.deepEqual(lay("zoe.ts", "notes.md"), { ...java, "topology.ts": "student", "bolt.ts": "starter" });
  });

  it("runs in Java if it is in Java, and has no class twice", () => {
    assert.deepEqual(lay("Bolt.java"), { "bolt.ts": "starter", "src/Main.java": "starter", "Bolt.java": "student" });
    assert.deepEqual(lay("zoe.jar"), { "zoe.jar": "student" });
  });

  it("runs the student's main class, in any package and under any name", () => {
    const homework = { topology: "topology.ts", mainClass: "lab.Main" };
    const toMain = (path: string, name: string) => toTree([path], `package ${name}; void main() { submitTopology(); }`);
    const given = new Map([...toMain("lab/Main.java", "lab"), ...toTree(["topology.ts"], "starter")]);
    const find = (files: ReadonlyMap<string, Uint8Array>) =>
      findTopologyArgs(homework, layOverStarter(homework, given, files));
    assert.deepEqual(find(new Map([...given, ...toTree(["Bolt.java"], "student")])), [".", "lab.Main"]);
    assert.deepEqual(find(toMain("zoe/Main.java", "zoe")), [".", "Main"]);
    assert.deepEqual(find(toMain("zoe/App.java", "zoe")), ["."]);
    assert.deepEqual(find(new Map([["a.jar", zip(toTree(["zoe/Main.class"], ""))]])), ["./a.jar", "zoe.Main"]);
  });

  it("gets no starter files if it has no recognizable topology, so the starter is never graded in its place", () => {
    assert.deepEqual(lay(), {});
    assert.deepEqual(lay("report.pdf"), { "report.pdf": "student" });
    assert.deepEqual(lay("a.ts", "b.ts"), { "a.ts": "student", "b.ts": "student" });
  });
});
