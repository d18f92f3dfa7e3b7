import assert from "node:assert/strict";
import { mkdir, open, rename, rm, symlink, utimes, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { pathToFileURL } from "node:url";
import { relative, toSlashes } from "../../../../src/platform/base/paths.ts";
import { unzip } from "../../../../src/storm/user-code/archive/zip.ts";
import { beginLocalRun, loadCode, unpackCode } from "../../../../src/storm/user-code/index.ts";
import { getSubmissionReceiver } from "../../../../src/storm/user-code/submit/submission-receiver.ts";
import { createTemporaryDirectory, posixOnly, type TemporaryDirectory } from "../../../kit/index.ts";
import {
  buildSpoutSource,
  buildTopologySource,
  type Packed,
  pack,
  type ReportingSpout,
  runtime,
  writeFiles,
} from "./user-code.ts";

const everything = { bytesMax: 1 << 30, filesMax: 1 << 20 };

async function packOne(path: string, args: readonly string[] = [], folder?: string): Promise<Packed> {
  const [packed, ...others] = await pack(path, args, folder);
  assert.ok(packed !== undefined && others.length === 0);
  return packed;
}

function listNames({ archive }: Packed): string[] {
  return [...unzip(archive, () => true, everything).keys()];
}

/** Runs the code on a node that has only the archive. The user's folder is deleted first. */
async function onAWorker(
  userDir: TemporaryDirectory,
  worker: TemporaryDirectory,
  packed: Packed,
): Promise<ReportingSpout[]> {
  await unpackCode(runtime.fs, packed.archive, worker.path);
  await rename(userDir.path, `${userDir.path}-away`);
  try {
    const { topology } = await loadCode(runtime, worker.path, packed.thrift);
    return [1, 2].map(() => topology.makeComponent("spout") as unknown as ReportingSpout);
  } finally {
    await rename(`${userDir.path}-away`, userDir.path);
  }
}

const fullProject = {
  "package.json": '{ "type": "module" }',
  "labs/wc/topology.ts": buildTopologySource(`
import type { Unused } from "../types.ts";
import { Spout } from "../shared/spout.ts";
export type Word = Unused;`),
  "labs/shared/spout.ts": `
import numbers from "./numbers.json" with { type: "json" };
import { plus } from "plus";
import { readFileSync } from "node:fs";
const words = () => readFileSync(new URL("./data/words.txt", import.meta.url), "utf8");
export const late = () => import("./late.ts");
${buildSpoutSource("[numbers.one, plus(1), words()].join()")}`,
  "labs/shared/late.ts": 'import { later } from "./later.ts"; export const x: number = later;',
  "labs/shared/later.ts": "// import './never.ts'\nexport const later = 7;",
  "labs/shared/never.ts": "export {};",
  "labs/shared/numbers.json": '{ "one": 1 }',
  "labs/shared/data/words.txt": "a b c",
  "labs/types.ts": "export type Unused = string;",
  "node_modules/plus/package.json":
    '{ "name": "plus", "exports": { "import": "./esm/plus.js", "require": "./plus.cjs" } }',
  "node_modules/plus/esm/package.json": '{ "type": "module" }',
  "node_modules/plus/esm/plus.js": 'import one from "one";\nexport const plus = (x) => x + one.one;',
  "node_modules/plus/plus.cjs": "exports.plus = 1;",
  "node_modules/one/package.json": '{ "name": "one", "main": "./lib" }',
  "node_modules/one/lib/index.js":
    'exports.one = require("./the-one").one;\nexports.more = () => require("./more.js");',
  "node_modules/one/lib/the-one.js": "exports.one = 1;",
  "node_modules/one/lib/more.js": "exports.more = 1;",
  "node_modules/unrelated/index.js": "",
};

describe("the archive of a topology", () => {
  it("holds only the module's static and lazy imports, its data files, its packages and the package.json files", async () => {
    await using userDir = await createTemporaryDirectory();
    await writeFiles(userDir, fullProject);
    assert.deepEqual(listNames(await packOne(userDir.join("labs/wc/topology.ts"))), [
      "resources/storm-lab.json",
      "resources/storm-lab/labs/shared/data/words.txt",
      "resources/storm-lab/labs/shared/late.ts",
      "resources/storm-lab/labs/shared/later.ts",
      "resources/storm-lab/labs/shared/numbers.json",
      "resources/storm-lab/labs/shared/spout.ts",
      "resources/storm-lab/labs/wc/topology.ts",
      "resources/storm-lab/node_modules/one/lib/index.js",
      "resources/storm-lab/node_modules/one/lib/more.js",
      "resources/storm-lab/node_modules/one/lib/the-one.js",
      "resources/storm-lab/node_modules/one/package.json",
      "resources/storm-lab/node_modules/plus/esm/package.json",
      "resources/storm-lab/node_modules/plus/esm/plus.js",
      "resources/storm-lab/node_modules/plus/package.json",
      "resources/storm-lab/node_modules/plus/plus.cjs",
      "resources/storm-lab/package.json",
    ]);
  });

  it("builds the same topology on a worker that has none of the user's files", async () => {
    await using userDir = await createTemporaryDirectory();
    await using worker = await createTemporaryDirectory();
    await writeFiles(userDir, fullProject);
    const [spout, other] = await onAWorker(userDir, worker, await packOne(userDir.join("labs/wc/topology.ts"), ["x"]));
    assert.equal(spout?.says(), "1,2,a b c");
    assert.deepEqual(spout.args, ["x"]);
    assert.ok(other !== undefined && other !== spout);
    const late = (await import(pathToFileURL(worker.join("resources/storm-lab/labs/shared/spout.ts")).href)) as {
      late(): Promise<{ x: number }>;
    };
    assert.equal((await late.late()).x, 7);
  });

  it("leaves out a copy of storm-lab that is imported by its path, and a worker uses its own program", async () => {
    await using userDir = await createTemporaryDirectory();
    await using worker = await createTemporaryDirectory();
    await writeFiles(userDir, {
      "package.json": '{ "type": "module" }',
      "topology.ts": buildTopologySource('import { Spout } from "./spout.ts";'),
      "spout.ts": `import { Config } from "./clone/dist/index.js";\n${buildSpoutSource("Config.name")}`,
      "clone/package.json": '{ "name": "storm-lab", "type": "module" }',
      "clone/dist/index.js": 'export const Config = { name: "the copy" };',
    });
    const packed = await packOne(userDir.join("topology.ts"));
    assert.doesNotMatch(listNames(packed).join(), /clone/);
    assert.equal((await onAWorker(userDir, worker, packed))[0]?.says(), "Config");
  });

  it("has the same bytes for the same files, whatever their times", async () => {
    await using userDir = await createTemporaryDirectory();
    await writeFiles(userDir, fullProject);
    const path = userDir.join("labs/wc/topology.ts");
    const first = await packOne(path, ["x"]);
    await utimes(userDir.join("labs/shared/spout.ts"), 1, 1);
    assert.deepEqual((await packOne(path, ["x"])).archive, first.archive);
    await writeFile(userDir.join("labs/shared/data/words.txt"), "a b d");
    assert.notDeepEqual((await packOne(path, ["x"])).archive, first.archive);
  });

  it("includes symlinked packages", { skip: posixOnly("symbolic links") }, async () => {
    await using userDir = await createTemporaryDirectory();
    await using worker = await createTemporaryDirectory();
    await writeFiles(userDir, {
      "app/package.json": '{ "type": "module" }',
      "app/topology.ts": buildTopologySource(`import { linked } from "linked";
import { createRequire } from "node:module";
const again = createRequire(import.meta.url)("linked").linked;
${buildSpoutSource("linked + again")}`),
      "packages/linked/package.json": '{ "name": "linked", "exports": { "import": "./i.ts", "require": "./r.cjs" } }',
      "packages/linked/i.ts": "export const linked: number = 1;",
      "packages/linked/r.cjs": "exports.linked = 10;",
    });
    await mkdir(userDir.join("app/node_modules"));
    await symlink(userDir.join("packages/linked"), userDir.join("app/node_modules/linked"));
    const [spout] = await onAWorker(userDir, worker, await packOne(userDir.join("app/topology.ts")));
    assert.equal(spout?.says(), 11);
  });

  it("keeps an ES module without package.json an ES module, wherever it is unpacked", async () => {
    await using userDir = await createTemporaryDirectory();
    await using worker = await createTemporaryDirectory();
    await writeFiles(userDir, { "topology.ts": buildTopologySource(buildSpoutSource("typeof require")) });
    await writeFiles(worker, { "package.json": '{ "type": "commonjs" }' });
    const [spout] = await onAWorker(userDir, worker, await packOne(userDir.join("topology.ts")));
    assert.equal(spout?.says(), "undefined");
  });

  it("restores the args and the working folder, only while the topology is built", async () => {
    await using userDir = await createTemporaryDirectory();
    await using worker = await createTemporaryDirectory();
    await writeFiles(userDir, {
      "topology.ts": buildTopologySource(
        `import { resolve } from "node:path";${buildSpoutSource("[resolve('x'), process.argv[2]].join()")}`,
      ),
    });
    const packed = await packOne(userDir.join("topology.ts"), ["--input"], "/some/folder");
    const [spout] = await onAWorker(userDir, worker, packed);
    assert.equal(toSlashes(String(spout?.made)), "/some/folder/x,--input");
    assert.notEqual(process.argv[2], "--input", "only while the topology is made");
    assert.notEqual(process.cwd(), "/some/folder");
  });

  it("is refused above the size limit, with a list of the largest files", async () => {
    await using userDir = await createTemporaryDirectory();
    await writeFiles(userDir, {
      "topology.ts": buildTopologySource(`new URL("./large.bin", import.meta.url);${buildSpoutSource("1")}`),
      "small.bin": "",
    });
    const large = await open(userDir.join("large.bin"), "w");
    await large.truncate(129 * 1024 * 1024);
    await large.close();
    await assert.rejects(packOne(userDir.join("topology.ts")), {
      code: "SL-CODE-TOO-LARGE",
      why: /large\.bin \(129\.0 MiB\)/,
    });
  });

  it("is refused when the user's resources use the reserved names storm-lab.json or storm-lab/", async () => {
    await using userDir = await createTemporaryDirectory();
    await writeFiles(userDir, {
      "one/topology.ts": buildTopologySource(buildSpoutSource("1")),
      "one/resources/storm-lab.json": "{}",
      "two/topology.ts": buildTopologySource(buildSpoutSource("1")),
      "two/resources/storm-lab/a.py": "",
    });
    for (const one of ["one", "two"])
      await assert.rejects(packOne(userDir.join(one, "topology.ts")), { code: "SL-CODE-RESERVED" });
  });

  it("includes the resources folder beside the module", async () => {
    await using userDir = await createTemporaryDirectory();
    await writeFiles(userDir, {
      "a/topology.ts": buildTopologySource(buildSpoutSource("1")),
      "a/resources/split.py": "import words",
      "a/resources/words/__init__.py": "",
      "a/resources/__pycache__/split.pyc": "",
      "resources/not-this.py": "",
    });
    const inResources = listNames(await packOne(userDir.join("a/topology.ts"))).filter((name) => name.endsWith(".py"));
    assert.deepEqual(inResources, ["resources/split.py", "resources/words/__init__.py"]);
  });
});

describe("a program that submits topologies", () => {
  const driver = `
import { TopologyBuilder } from "storm-lab";
${buildSpoutSource("this.args.join()")}
const submit = (name) => {
  const builder = new TopologyBuilder();
  builder.setSpout("spout", new Spout([name, ...process.argv.slice(2)]), 2);
  return globalThis.submissionReceiver()({ name, conf: null, topology: builder.createTopology(), progressBar: false });
};
globalThis.went ??= [];
await submit("first");
globalThis.went.push("second");
await submit("second");
globalThis.went.push("end");
`;
  (globalThis as { submissionReceiver?: unknown }).submissionReceiver = getSubmissionReceiver;
  const getTrace = () => (globalThis as { went?: string[] }).went;

  it("runs on a worker only until it submits that worker's topology", async () => {
    await using userDir = await createTemporaryDirectory();
    await using worker = await createTemporaryDirectory();
    await writeFiles(userDir, { "driver.mjs": driver });
    const [first, second] = await pack(userDir.join("driver.mjs"), ["x"]);
    assert.deepEqual([first?.name, second?.name, getTrace()], ["first", "second", ["second", "end"]]);
    assert.ok(first !== undefined && second !== undefined);
    const spouts = await onAWorker(userDir, worker, second);
    assert.deepEqual(
      spouts.map((spout) => spout.says()),
      ["second,x", "second,x"],
    );
    assert.deepEqual(getTrace(), ["second", "end", "second"]);
    await using other = await createTemporaryDirectory();
    assert.equal((await onAWorker(userDir, other, first))[0]?.says(), "first,x");
    assert.deepEqual(getTrace(), ["second", "end", "second"]);
  });

  it("is rejected with SL-TOPOLOGY-EXPORT when it submits nothing, whatever ran before it", async () => {
    beginLocalRun()();
    await using userDir = await createTemporaryDirectory();
    await writeFiles(userDir, { "driver.mjs": "export const a = 1;" });
    await assert.rejects(pack(userDir.join("driver.mjs")), { code: "SL-TOPOLOGY-EXPORT" });
  });
});

describe("user code on a worker", () => {
  it("has stack traces with the user's original paths and lines", { skip: posixOnly("symbolic links") }, async () => {
    await using userDir = await createTemporaryDirectory();
    await using worker = await createTemporaryDirectory();
    await writeFiles(userDir, {
      "package.json": '{ "type": "module" }',
      "a b/topology.ts": buildTopologySource(`import { Spout } from "../lib/spout.ts";`),
      "lib/spout.ts": buildSpoutSource("() => {\n throw new Error('here');\n}"),
    });
    const packed = await packOne(userDir.join("a b/topology.ts"));
    await symlink(worker.path, `${worker.path}-link`);
    try {
      await unpackCode(runtime.fs, packed.archive, worker.path);
      const { topology, mapUserPaths, codeDirectory } = await loadCode(runtime, `${worker.path}-link`, packed.thrift);
      const spout = topology.makeComponent("spout") as unknown as { says(): () => void };
      const stack = mapUserPaths(catchError(spout.says()).stack ?? "");
      assert.match(stack, new RegExp(`file://${userDir.path}/lib/spout\\.ts:9:\\d+`));
      assert.ok(!stack.includes(worker.path), stack);
      assert.equal(codeDirectory, `${worker.path}-link/resources/storm-lab/a b`);
      assert.equal(mapUserPaths(`${codeDirectory}/topology.ts`), userDir.join("a b/topology.ts"));
    } finally {
      await rm(`${worker.path}-link`);
    }
  });

  it("is loaded from a folder given by a relative path", async () => {
    await using userDir = await createTemporaryDirectory();
    await using worker = await createTemporaryDirectory();
    await writeFiles(userDir, { "topology.ts": buildTopologySource(buildSpoutSource("args")) });
    const packed = await packOne(userDir.join("topology.ts"), [], userDir.path);
    await unpackCode(runtime.fs, packed.archive, worker.path);
    const { codeDirectory } = await loadCode(runtime, relative(process.cwd(), worker.path), packed.thrift);
    assert.equal(codeDirectory, worker.join("resources/storm-lab"));
  });

  it("reports an error during loading with the user's original path and line", async () => {
    await using userDir = await createTemporaryDirectory();
    await using worker = await createTemporaryDirectory();
    const throwing = `if (globalThis.throws === true) throw new Error("not on workers");${buildSpoutSource("1")}`;
    await writeFiles(userDir, { "topology.ts": buildTopologySource(throwing) });
    const packed = await packOne(userDir.join("topology.ts"));
    const flags = globalThis as { throws?: boolean };
    flags.throws = true;
    await assert.rejects(onAWorker(userDir, worker, packed), {
      code: "SL-TOPOLOGY-LOAD",
      message: `${userDir.path}/topology.ts failed while loading: not on workers`,
      why: new RegExp(`${pathToFileURL(userDir.path)}/topology\\.ts:1:`),
    });
    flags.throws = false;
  });

  it("is refused when it builds a different topology from the submitted one", async () => {
    await using userDir = await createTemporaryDirectory();
    const changes: Readonly<Record<string, string>> = {
      'component "spout" has different streams': "declarer.declare([globalThis.changed ? 'other' : 'word']);",
      'component "more" is new': "declarer.declare(['word']);",
      'component "spout" has different command-line arguments':
        "this.shellCommand = ['python3', globalThis.changed ? 'a.py' : 'b.py']; declarer.declare(['word']);",
    };
    for (const [index, [expression, declares]] of Object.entries(changes).entries()) {
      await using worker = await createTemporaryDirectory();
      const more = expression.includes("new")
        ? 'if (globalThis.changed) builder.setSpout("more", new Spout(args));'
        : "";
      const text = buildTopologySource(buildSpoutSource("1").replace("declarer.declare(['word']);", declares));
      await writeFiles(userDir, {
        [`${index}.ts`]: text
          .replace("return {", `${more}\n  return {`)
          .replace('declarer.declare(["word"]);', declares),
      });
      const packed = await packOne(userDir.join(`${index}.ts`));
      const flags = globalThis as { changed?: boolean };
      flags.changed = true;
      await assert.rejects(onAWorker(userDir, worker, packed), {
        code: "SL-CODE-DIFFERS",
        message: `${userDir.join(`${index}.ts`)} builds a different topology from the one that was submitted: ${expression}`,
      });
      flags.changed = false;
    }
  });
});

function catchError(action: () => void): Error {
  try {
    action();
  } catch (error) {
    return error as Error;
  }
  throw new Error("nothing was thrown");
}
