import assert from "node:assert/strict";
import { chmod, stat, symlink, truncate, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { codeBytesMax } from "../../../../src/storm/user-code/archive/code-limits.ts";
import { unzip } from "../../../../src/storm/user-code/archive/zip.ts";
import { findForeignAddons, openModule, packCode, unpackCode } from "../../../../src/storm/user-code/index.ts";
import { createTemporaryDirectory, posixOnly, type TemporaryDirectory } from "../../../kit/index.ts";
import { buildSpoutSource, buildTopologySource, runtime, writeFiles } from "./user-code.ts";

/**
 * A project with a package that is laid out like @node-rs/jieba 2.0.3: a dictionary, and one optional native package
 * per system.
 */
const project = {
  "topology.mjs": buildTopologySource(`import "@rs/cut";\n${buildSpoutSource("1")}`),
  "node_modules/@rs/cut/package.json": JSON.stringify({
    optionalDependencies: {
      "@rs/cut-darwin-arm64": "2.0.3",
      "@rs/cut-linux-x64-gnu": "2.0.3",
      "@rs/cut-linux-x64-musl": "2.0.3",
      fsevents: "2",
    },
  }),
  "node_modules/@rs/cut/index.js": "",
  "node_modules/@rs/cut/index.d.ts": "",
  "node_modules/@rs/cut/README.md": "",
  "node_modules/@rs/cut/.npmrc": "",
  "node_modules/@rs/cut/data/dict.txt": "words",
  "node_modules/@rs/cut/tool": "",
  "node_modules/@rs/cut-darwin-arm64/package.json": "{}",
  "node_modules/fsevents/package.json": "{}",
  "node_modules/unrelated/data.txt": "",
};

async function packProject(directory: TemporaryDirectory, entry = "topology.mjs") {
  const given = { path: directory.join(entry), args: [], workingDirectory: directory.path };
  const { imports } = await openModule({ runtime, given, enough: new Promise(() => {}), receive: async () => {} });
  const packed = await packCode({ runtime, given, imports, build: "function", name: "wc" }).finally(() =>
    imports.close(),
  );
  const paths = [...unzip(packed.archive, () => true, { bytesMax: 1 << 30, filesMax: 100 }).keys()];
  return { ...packed, paths: paths.slice(1).map((path) => path.replace("resources/storm-lab/", "")) };
}

describe("the npm packages of a topology", () => {
  it("are packed in full with their dependencies, but without types, documents, hidden files or links to outside files", {
    skip: posixOnly("links and modes"),
  }, async () => {
    await using directory = await createTemporaryDirectory();
    await writeFiles(directory, project);
    await symlink(directory.join("topology.mjs"), directory.join("node_modules/@rs/cut/outside"));
    await symlink(".", directory.join("node_modules/@rs/cut/loop"));
    await chmod(directory.join("node_modules/@rs/cut/tool"), 0o755);
    const { paths, archive, incomplete } = await packProject(directory);
    assert.deepEqual(paths, [
      "node_modules/@rs/cut-darwin-arm64/package.json",
      "node_modules/@rs/cut/data/dict.txt",
      "node_modules/@rs/cut/index.js",
      "node_modules/@rs/cut/package.json",
      "node_modules/@rs/cut/tool",
      "node_modules/fsevents/package.json",
      "package.json",
      "topology.mjs",
    ]);
    assert.deepEqual(incomplete, []);
    await unpackCode(runtime.fs, archive, directory.join("worker"));
    const isExecutable = async (name: string) =>
      ((await stat(directory.join(`worker/resources/storm-lab/node_modules/@rs/cut/${name}`))).mode & 0o100) !== 0;
    assert.deepEqual([await isExecutable("tool"), await isExecutable("index.js")], [true, false]);
  });

  it("are reduced to their imported files, and are reported, when they are too large", async () => {
    await using directory = await createTemporaryDirectory();
    await writeFiles(directory, project);
    await truncate(directory.join("node_modules/@rs/cut/data/dict.txt"), codeBytesMax);
    const { paths, incomplete } = await packProject(directory);
    assert.deepEqual(incomplete, ["@rs/cut"]);
    assert.deepEqual(
      paths.filter((path) => path.includes("/cut/")),
      ["node_modules/@rs/cut/index.js", "node_modules/@rs/cut/package.json"],
    );
  });

  it("do not include the package that holds the topology", async () => {
    await using directory = await createTemporaryDirectory();
    const topology = buildTopologySource(buildSpoutSource("1"));
    await writeFiles(directory, { "node_modules/labs/topology.mjs": topology, "node_modules/labs/other.txt": "" });
    assert.deepEqual((await packProject(directory, "node_modules/labs/topology.mjs")).paths, ["topology.mjs"]);
  });

  it("are reported with an install hint when they have no addon for a node's system", async () => {
    await using directory = await createTemporaryDirectory();
    await writeFiles(directory, project);
    // The header of a library for macOS on ARM64.
    const header = Buffer.concat([Buffer.from("cffaedfe0c000001", "hex")], 64);
    await writeFile(directory.join("node_modules/@rs/cut-darwin-arm64/cut.node"), header);
    await writeFile(directory.join("node_modules/fsevents/fsevents.node"), header);
    const { addons = [] } = await packProject(directory);
    assert.deepEqual(findForeignAddons(addons, ["darwin-arm64", "linux-x64"]), [
      { name: "@rs/cut", systems: ["darwin-arm64"], nodeSystem: "linux-x64", install: ["@rs/cut-linux-x64-gnu@2.0.3"] },
    ]);
  });
});
