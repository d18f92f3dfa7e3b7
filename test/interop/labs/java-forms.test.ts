/** Compiles the starter and the solution of each lab in Java, as Java 8 and with nothing but Storm's jars and the pinned libraries. */
import { describe, it } from "node:test";
import { labFolders, labTable } from "../../../labs/lab-table.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { LabCatalog } from "../../../src/teaching/homework/index.ts";
import { installFiles, readLabFiles } from "../../../src/teaching/lab-engine/index.ts";
import { getLibrarySet, librarySets } from "../../../src/tools/index.ts";
import { createTemporaryDirectory, repositoryRoot, startProcess, timeouts, waitForOutput } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { linkStorm } from "../shared-storm.ts";

const root = `${repositoryRoot}/labs`;
const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });

describe("the labs in Java", { skip: interopSkipped }, () => {
  it("compile as Java 8", async () => {
    await using directory = await createTemporaryDirectory();
    const shipped = new Map(labFolders.map((name) => [Number.parseInt(name, 10), `${root}/${name}`]));
    const { builtIn } = await LabCatalog.open(runtime, { compiled: labTable, shipped, home: directory.path });
    const sources = new Map<string, Uint8Array>();
    for (const lab of builtIn.flatMap(({ java }) => java ?? []))
      for (const which of ["starter", "solution"] as const)
        for (const [name, bytes] of await readLabFiles(runtime, root, lab, which)) {
          if (!name.endsWith(".java")) continue;
          // Each project gets a package of its own, so that one compiler takes them all.
          const own = `${which}${lab.number}`;
          sources.set(`${own}/${name}`, Buffer.from(Buffer.from(bytes).toString().replace("org.example", own)));
        }
    await installFiles(runtime, sources, directory.path);
    const home = directory.join("home");
    for (const set of Object.values(librarySets)) await getLibrarySet(runtime, home, set, () => {});
    const jars = `${await linkStorm(home)}/lib/*:${home}/apache/libraries/*`;
    const args = ["--release", "8", "-encoding", "UTF-8", "-proc:none", "-nowarn", "-cp", jars, ...sources.keys()];
    await waitForOutput(startProcess("javac", args, { cwd: directory.path }), timeouts.job);
  });
});
