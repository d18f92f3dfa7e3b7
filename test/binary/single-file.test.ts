/** Runs dist/storm-lab where there is no Node, no npm and no checkout, and checks what it leaves on the disk. */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import {
  chmodSync,
  copyFileSync,
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { describe, it } from "node:test";
import { findInstalledNode } from "../../bin/modern-node.mjs";
import { startScript } from "../../scripts/binary/program-files.ts";
import { must } from "../../src/platform/base/index.ts";
import { unpackExecutable } from "../../src/tools/index.ts";
import { sharedLabHome } from "../kit/conda.ts";
import {
  createTemporaryDirectory,
  type RunningProcess,
  repositoryRoot,
  startProcess,
  type TemporaryDirectory,
  timeouts,
} from "../kit/index.ts";
import { binarySkipped, executable } from "./built.ts";

const megabyte = 1_000_000;

describe("the executable", { skip: binarySkipped }, () => {
  it("runs a topology over two processes, with ZeroMQ between them", async () => {
    await using sandbox = await createBareMachine();
    cpSync(join(repositoryRoot, "labs", "02-word-count", "solution"), sandbox.join("mine"), { recursive: true });
    await using run = start(sandbox, ["local", "mine/topology.ts", "--workers", "2", "--output", "json"]);
    await run.assertExit(0, timeouts.command);
    const { counts } = JSON.parse(run.stdout.trimEnd().split("\n").at(-1) ?? "");
    assert.equal(counts.the, 96_301);
    assert.deepEqual(readdirSync(sandbox.join("tmp")), [], "the file of ZeroMQ's native part is gone");
  });

  it("unpacks its bundled files once, into a folder that no other user can write to", async () => {
    await using sandbox = await createBareMachine();
    const folder = sandbox.join("home", ".cache", "storm-lab");
    for (let time = 0; time < 2; time++) {
      await using run = start(sandbox, ["lab", "list"]);
      await run.assertExit(0, timeouts.command);
      assert.match(readdirSync(folder).join(), /^package-[0-9a-f]{16}$/);
    }
    assert.equal(statSync(folder).mode & 0o077, 0);
    chmodSync(folder, 0o777);
    await using elsewhere = start(sandbox, ["lab", "list"]);
    await elsewhere.assertExit(0, timeouts.command);
    assert.match(readdirSync(sandbox.join("tmp")).join(), /^storm-lab-\d+$/);
    chmodSync(sandbox.join("tmp", readdirSync(sandbox.join("tmp"))[0] ?? ""), 0o777);
    await using nowhere = start(sandbox, ["lab", "list"]);
    await nowhere.assertExit(3, timeouts.command);
    assert.match(nowhere.stderr, /SL-PACKAGE-UNPACK/);
  });

  it("acts as Node for a program that it runs, and for that program's child processes", async () => {
    await using sandbox = await createBareMachine();
    writeFileSync(
      sandbox.join("parent.ts"),
      `import { fork } from "node:child_process";
       const child = fork(new URL("./child.ts", import.meta.url), ["storm"]);
       child.on("message", (said: string) => console.log(import.meta.main, said));`,
    );
    writeFileSync(
      sandbox.join("child.ts"),
      `import { TopologyBuilder } from "storm-lab";
       process.send?.([TopologyBuilder.name, ...process.argv.slice(2)].join(" "));`,
    );
    await using run = start(sandbox, ["run", "parent.ts"]);
    await run.assertExit(0, timeouts.command);
    assert.equal(run.stdout, "true TopologyBuilder storm\n");
  });

  it("prints the same version on the --version fast path as when it is fully loaded", async () => {
    await using sandbox = await createBareMachine();
    await using short = start(sandbox, ["--version"]);
    await short.assertExit(0, timeouts.command);
    await using versionRun = start(sandbox, ["--version", "--no-color"]);
    await versionRun.assertExit(0, timeouts.command);
    assert.equal(short.stdout, versionRun.stdout);
  });

  it("refuses a bundle that would contain only the executable, with SL-BUNDLE-NEEDLESS", async () => {
    await using sandbox = await createBareMachine();
    await using run = start(sandbox, ["bundle", "export", "x.tar.gz"]);
    await run.assertExit(2, timeouts.command);
    assert.match(run.stderr, /SL-BUNDLE-NEEDLESS/);
  });

  it("contains the starter of a graded lab, but neither its solution nor its hidden inputs", async () => {
    const program = must((await readContents(executable)).get("storm-lab"), "the program");
    const contains = (path: string) => program.includes(readFileSync(join(repositoryRoot, "labs/20-project", path)));
    const paths = ["starter/ledger-bolt.ts", "solution/ledger-bolt.ts", "hidden/mall.txt", "java/mistakes.yaml"];
    assert.deepEqual(paths.filter(contains), ["starter/ledger-bolt.ts"]);
  });

  it("builds reproducibly from the same sources, and adds at most 25 MB to Node", async () => {
    await using sandbox = await createTemporaryDirectory();
    const again = sandbox.join("again");
    const argv = [join(repositoryRoot, "scripts", "binary.ts"), "--output", again];
    await using build = startProcess(process.execPath, argv, { env: { STORM_LAB_HOME: sharedLabHome } });
    await build.assertExit(0, timeouts.cluster);
    assert.equal(computeDigest(again), computeDigest(executable));
    const { length } = must((await readContents(again)).get("storm-lab"), "the program");
    const ownBytes = length - statSync(must(findInstalledNode(repositoryRoot), "Node")).size;
    assert.ok(ownBytes <= 25 * megabyte, `${ownBytes} bytes`);
    assert.ok(statSync(again).size <= length / 2, "with its libraries, the file is at most half of the program");
  });

  it("can be built for the other architecture, with the same start script and bundled text", async () => {
    const [other, machine] = process.arch === "x64" ? ["arm64", elfMachines.arm64] : ["x64", elfMachines.x64];
    await using sandbox = await createTemporaryDirectory();
    const argv = [join(repositoryRoot, "scripts", "binary.ts"), "--arch", other, "--output", sandbox.join("other")];
    await using build = startProcess(process.execPath, argv, { env: { STORM_LAB_HOME: sharedLabHome } });
    await build.assertExit(0, timeouts.cluster);
    assert.match(build.stdout, /it was not run/);
    const files = await readContents(sandbox.join("other"));
    for (const [path, file] of files) assert.equal(file.readUInt16LE(18), machine, path);
    assert.ok(files.has("lib/libc.so.6"));
    const bytes = must(files.get("storm-lab"), "the program");
    for (const title of ["glibc/COPYING.LIB", "gcc-libs/COPYING3"]) assert.ok(bytes.includes(`=\n${title}\n`), title);
    assert.ok(bytes.includes(Buffer.from(await startScript(repositoryRoot))), "the script that it runs first");
    assert.ok(bytes.includes(readFileSync(join(repositoryRoot, "labs", "02-word-count", "text", "text.txt.br"))));
  });
});

/** The machine type of each architecture in an ELF header. */
const elfMachines = { x64: 62, arm64: 183 };

/** Makes a folder with the executable and a home folder. PATH is empty. */
async function createBareMachine(): Promise<TemporaryDirectory> {
  const sandbox = await createTemporaryDirectory();
  for (const name of ["home", "tmp"]) mkdirSync(sandbox.join(name));
  copyFileSync(executable, sandbox.join("storm-lab"));
  return sandbox;
}

function start(sandbox: TemporaryDirectory, args: readonly string[]): RunningProcess {
  const nothing = Object.fromEntries(Object.keys(process.env).map((name) => [name, undefined]));
  const env = { ...nothing, PATH: "/nonexistent", HOME: sandbox.join("home"), TMPDIR: sandbox.join("tmp") };
  return startProcess(sandbox.join("storm-lab"), args, { cwd: sandbox.path, env });
}

async function readContents(file: string): Promise<Map<string, Buffer>> {
  const { files } = must(await unpackExecutable(readFileSync(file)), "a whole executable");
  return new Map(files.map(({ path, bytes }) => [path, Buffer.from(bytes)]));
}

function computeDigest(file: string): string {
  return createHash("sha256").update(readFileSync(file)).digest("hex");
}
