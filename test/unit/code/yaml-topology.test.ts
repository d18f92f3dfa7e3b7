import assert from "node:assert/strict";
import { rename } from "node:fs/promises";
import { describe, it } from "node:test";
import { unzip } from "../../../src/code/archive/zip.ts";
import { loadCode, unpackCode } from "../../../src/code/index.ts";
import { type TemporaryDirectory, temporaryDirectory } from "../../kit/index.ts";
import { type Packed, pack, runtime, type Saying, spoutText, writeFiles } from "./author-code.ts";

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
  "shared/spouts.ts": `import { plus } from "./plus.ts";\n${spoutText("plus(1)")}`,
  "shared/plus.ts": "export const plus = (x: number): number => x + 1;",
  "dev.properties": "name=by-filter",
};

async function packed(author: TemporaryDirectory): Promise<Packed> {
  await writeFiles(author, project);
  const [one, ...others] = await pack(author.join("app/topology.yaml"), ["--filter", "dev.properties"], author.path);
  assert.ok(one !== undefined && others.length === 0);
  return one;
}

describe("the archive of a topology in YAML", () => {
  it("holds the resolved YAML file, the modules that it names, and their imports", async () => {
    await using author = await temporaryDirectory();
    const { name, archive } = await packed(author);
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
    await using author = await temporaryDirectory();
    await using worker = await temporaryDirectory();
    const { archive, thrift } = await packed(author);
    await unpackCode(runtime.fs, archive, worker.path);
    await rename(author.path, `${author.path}-away`);
    try {
      const { topology } = await loadCode(runtime, worker.path, thrift);
      const [one, other] = [1, 2].map(() => topology.makeComponent("spout") as unknown as Saying);
      assert.deepEqual([one?.says(), one?.args, other === one], [2, ["by-filter", `\${left}`], false]);
    } finally {
      await rename(`${author.path}-away`, author.path);
    }
  });
});
