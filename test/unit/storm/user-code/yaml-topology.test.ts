import assert from "node:assert/strict";
import { rename } from "node:fs/promises";
import { describe, it } from "node:test";
import { unzip } from "../../../../src/storm/user-code/archive/zip.ts";
import { loadCode, unpackCode } from "../../../../src/storm/user-code/index.ts";
import { createTemporaryDirectory, type TemporaryDirectory } from "../../../kit/index.ts";
import { buildSpoutSource, type Packed, pack, type ReportingSpout, runtime, writeFiles } from "./user-code.ts";

const project = {
  "app/topology.yaml": `
name: \${name}
includes: [{ file: ../shared/more.yaml }]
`,
  "shared/more.yaml": `
spouts:
  - id: spout
    className: ./spouts.ts#Spout
    constructorArgs: [[\${name}, "\${left}"]]
    parallelism: 2
`,
  "shared/spouts.ts": `import { plus } from "./plus.ts";\n${buildSpoutSource("plus(1)")}`,
  "shared/plus.ts": "export const plus = (x: number): number => x + 1;",
  "dev.properties": "name=by-filter",
};

async function packProject(userDir: TemporaryDirectory): Promise<Packed> {
  await writeFiles(userDir, project);
  const [one, ...others] = await pack(userDir.join("app/topology.yaml"), ["--filter", "dev.properties"], userDir.path);
  assert.ok(one !== undefined && others.length === 0);
  return one;
}

describe("the archive of a topology in YAML", () => {
  it("holds the resolved YAML file, the modules that it names, and their imports", async () => {
    await using userDir = await createTemporaryDirectory();
    const { name, archive } = await packProject(userDir);
    const files = unzip(archive, () => true, { bytesMax: 1 << 20, filesMax: 100 });
    assert.equal(name, "by-filter");
    assert.deepEqual(
      [...files.keys()],
      [".json", "/app/topology.yaml", "/package.json", "/shared/plus.ts", "/shared/spouts.ts"].map(
        (path) => `resources/storm-lab${path}`,
      ),
    );
    const text = new TextDecoder().decode(files.get("resources/storm-lab/app/topology.yaml"));
    assert.match(text, /name: by-filter.*className: \.\.\/shared\/spouts\.ts#Spout/s);
  });

  it("makes the same topology on a worker, which has neither the filter nor the included file", async () => {
    await using userDir = await createTemporaryDirectory();
    await using worker = await createTemporaryDirectory();
    const { archive, thrift } = await packProject(userDir);
    await unpackCode(runtime.fs, archive, worker.path);
    await rename(userDir.path, `${userDir.path}-away`);
    try {
      const { topology } = await loadCode(runtime, worker.path, thrift);
      const [one, other] = [1, 2].map(() => topology.makeComponent("spout") as unknown as ReportingSpout);
      assert.deepEqual([one?.says(), one?.args, other === one], [2, ["by-filter", `\${left}`], false]);
    } finally {
      await rename(`${userDir.path}-away`, userDir.path);
    }
  });
});
