/** Packs the npm package, and uses it in an empty project with ordinary settings. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import {
  createTemporaryDirectory,
  repositoryRoot,
  startProcess,
  type TemporaryDirectory,
  timeouts,
  waitForOutput,
} from "../kit/index.ts";

const skip =
  process.env.STORM_LAB_INSTALL === "1" ? false : "downloads packages: npm run test:all, or set STORM_LAB_INSTALL=1";

const tools = ["publint@0.3.25", "@arethetypeswrong/cli@0.18.5", "@types/node@24"];
const compilerOptions = {
  target: "ES2022",
  module: "NodeNext",
  strict: true,
  skipLibCheck: true,
  noEmit: true,
  types: ["node"],
};

const program = `import { Fields } from "storm-lab";
import * as lab from "storm-lab/lab";
import * as trident from "storm-lab/trident";
import * as zeromq from "storm-lab/zeromq";
import * as zookeeper from "storm-lab/zookeeper";
const index: number = new Fields("word", "count").indexOf("count");
console.log(index, [lab, trident, zeromq, zookeeper].map((each) => Object.keys(each).length > 0).join());
`;

describe("the npm package in an empty project", { skip, timeout: timeouts.test }, () => {
  let project: TemporaryDirectory;
  let tarball: string;
  const start = (command: string, ...args: string[]) => startProcess(command, args, { cwd: project.path });
  const run = (command: string, ...args: string[]) => waitForOutput(start(command, ...args), timeouts.job);

  before(async () => {
    project = await createTemporaryDirectory();
    await writeFile(project.join("package.json"), JSON.stringify({ type: "module" }));
    await writeFile(project.join("tsconfig.json"), JSON.stringify({ compilerOptions }));
    await writeFile(project.join("right.ts"), program);
    await writeFile(project.join("wrong.ts"), program.replace("index: number", "index: string"));
    // The runner has already built the package, and other tests use that build concurrently.
    tarball = project.join((await run("npm", "pack", "--silent", "--ignore-scripts", repositoryRoot)).trim());
    await run("npm", "install", "--ignore-scripts", "--omit=optional", "--no-audit", "--no-fund", tarball, ...tools);
  });
  after(() => project?.[Symbol.asyncDispose]());

  for (const compiler of ["typescript", "typescript-7"]) {
    it(`has types in which ${compiler} finds the user's one mistake, and no other`, async () => {
      await using child = start(
        process.execPath,
        join(repositoryRoot, "node_modules", compiler, "bin", "tsc"),
        "-p",
        ".",
      );
      await child.exit(timeouts.job);
      assert.match(child.stdout, /^wrong\.ts\(6,7\): error TS2322: .*\n$/);
    });
  }

  it("passes publint and Are the Types Wrong", async () => {
    await run(project.join("node_modules/.bin/publint"), "run", tarball, "--strict");
    await run(project.join("node_modules/.bin/attw"), tarball, "--profile", "esm-only");
  });

  it("can be imported on Node 26, and prints advice on Node 20", async () => {
    assert.equal(await run(process.execPath, "right.ts"), "1 true,true,true,true\n");
    const archive = await run("npm", "pack", "--silent", `node-linux-${process.arch}@20.0.0`);
    await run("tar", "xzf", archive.trim(), "package/bin/node");
    await using child = start(project.join("package/bin/node"), "-e", 'import("storm-lab")');
    await child.assertExit(1, timeouts.job);
    assert.match(child.stderr, /SL-NODE-TOO-OLD.*Node 20\.0\.0 .*storm-lab run FILE/s);
  });
});
