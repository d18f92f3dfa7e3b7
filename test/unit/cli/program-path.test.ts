/** Checks which program a project's folder resolves to. */
import assert from "node:assert/strict";
import { mkdir, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { resolveProgramPath } from "../../../src/cli/commands/topology/program-path.ts";
import { dirname } from "../../../src/platform/base/paths.ts";
import { createTemporaryDirectory, type TemporaryDirectory } from "../../kit/index.ts";

/** Each file but `helper.ts` builds a topology. */
async function writeFiles(directory: TemporaryDirectory, names: readonly string[]): Promise<void> {
  for (const name of names) {
    await mkdir(dirname(directory.join(name)), { recursive: true });
    await writeFile(directory.join(name), name === "helper.ts" ? "" : "new TopologyBuilder();");
  }
}

describe("the path of a program", () => {
  for (const [files, given, expected] of [
    [["topology.ts", "topology.test.ts", "other.ts"], ".", "topology.ts"],
    [["src/urls.ts", "src/urls.test.ts", "helper.ts"], ".", "src/urls.ts"],
    [["package.json", "topology.yaml"], "package.json", "topology.yaml"],
    [["pom.xml", "topology.yaml"], "pom.xml", "."],
    [["Main.java", "topology.ts"], ".", "."],
    [["helper.ts"], ".", "."],
    [["topology.ts", "other.ts"], "other.ts", "other.ts"],
  ] as const) {
    it(`is ${expected} for ${given} in a folder with ${files.join(", ")}`, async () => {
      await using directory = await createTemporaryDirectory();
      await writeFiles(directory, files);
      assert.equal(await resolveProgramPath(directory.join(given)), directory.join(expected));
    });
  }

  it("is refused with the names of the files if a folder has several topologies", async () => {
    await using directory = await createTemporaryDirectory();
    await writeFiles(directory, ["a.ts", "b.mjs"]);
    await assert.rejects(resolveProgramPath(directory.path), {
      code: "SL-FILE-DIRECTORY",
      hint: /a\.ts["']? .*b\.mjs["']?$/,
    });
  });
});
