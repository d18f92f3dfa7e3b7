/** Runs dist/storm-lab where there is no Node, no npm and no checkout, and checks what it leaves on the disk. */
import assert from "node:assert/strict";
import {
  copyFileSync,
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { describe, it } from "node:test";
import { must } from "../../src/platform/base/index.ts";
import {
  assertEvery,
  createTemporaryDirectory,
  eventually,
  type RunningProcess,
  repositoryRoot,
  startProcess,
  type TemporaryDirectory,
  testLanguage,
  timeouts,
  waitForOutput,
} from "../kit/index.ts";
import { binarySkipped, executable } from "./built.ts";

const megabyte = 1_000_000;

describe("the executable", { skip: binarySkipped }, () => {
  it("runs a topology over two processes, with ZeroMQ between them", async () => {
    await using sandbox = await createBareMachine();
    cpSync(join(repositoryRoot, "src", "examples", "word-count"), sandbox.join("mine"), { recursive: true });
    await using run = start(sandbox, ["local", "mine/topology.ts", "--workers", "2", "--output", "json"]);
    await run.assertExit(0, timeouts.command);
    const { counts } = JSON.parse(run.stdout.trimEnd().split("\n").at(-1) ?? "");
    assert.equal(counts.the, 96_301);
    assert.deepEqual(readdirSync(sandbox.join("tmp")), []);
  });

  it("works after a killed first start, with several starts at once, and after a cleaner", async () => {
    await using sandbox = await createBareMachine();
    const find = (pattern: string) => globSync(`${sandbox.path}/storm-lab.d/*/${pattern}`).sort();
    const listLabs = async () =>
      assert.match(await waitForOutput(start(sandbox, ["lab", "list"]), timeouts.command), /DRPC/);
    await using killed = start(sandbox, ["lab", "list"]);
    await eventually(() => find("bin")[0], timeouts.command, "the first unpacked files");
    await killed.kill();
    await Promise.all([listLabs(), listLabs(), listLabs()]);
    const files = find("{bin,dist,labs}/**/*.{mjs,cjs,md}");
    for (const file of files.filter((_, index) => index % 2 === 0)) rmSync(file);
    await listLabs();
    assertEvery(files, existsSync);
  });

  it("says that the disk is full, and works once there is room", async () => {
    await using sandbox = await createBareMachine();
    // The first size is too small for Node, and the second for the program.
    const script = `mount -t tmpfs -o size=60m small home && mkdir storm-lab.d home/d && mount --bind home/d storm-lab.d
      for size in 60m 130m 250m; do mount -o remount,size=$size small home; ./storm-lab clusters 2>&1; echo "exit $?"; done`;
    const env = { HOME: sandbox.join("home"), XDG_CACHE_HOME: undefined };
    const child = startProcess("unshare", ["-rm", "sh", "-c", script], { cwd: sandbox.path, env });
    assert.match(
      await waitForOutput(child, timeouts.cluster),
      /^(✗ SL-EXECUTABLE-UNPACK .+\n.+no space left.+\n.+\nexit 3\n){2}[^✗]*exit 0\n$/i,
    );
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

  it("contains the clone's own files, but neither the solution nor the hidden inputs of a graded lab", async () => {
    await using sandbox = await createBareMachine();
    await waitForOutput(start(sandbox, ["version"]), timeouts.command);
    const folder = must(globSync(`${sandbox.path}/storm-lab.d/*`)[0], "the unpacked folder");
    assertEvery(globSync("{bin,dist}/*.*", { cwd: folder }), (path) =>
      readFileSync(join(folder, path)).equals(readFileSync(join(repositoryRoot, path))),
    );
    // The start script lists the files of all parts.
    const contents = readFileSync(join(folder, "start.cjs"), "utf8");
    const paths = ["starter/ledger-bolt.ts", "solution/ledger-bolt.ts", "hidden/mall.ts", "java/mistakes.yaml"];
    assert.deepEqual(
      paths.filter((path) => contents.includes(`labs/ledger/${path}`)),
      ["starter/ledger-bolt.ts"],
    );
    const licences = readFileSync(join(folder, "LICENSES"), "utf8");
    for (const title of ["glibc/COPYING.LIB", "gcc-libs/COPYING3"])
      assert.ok(licences.includes(`=\n${title}\n`), title);
  });

  it("has at most 75 MB", () => {
    assert.ok(statSync(executable).size <= 75 * megabyte);
  });
});

/** Makes a folder with the executable and a home folder. PATH is empty. */
async function createBareMachine(): Promise<TemporaryDirectory> {
  const sandbox = await createTemporaryDirectory();
  for (const name of ["home", "tmp"]) mkdirSync(sandbox.join(name));
  copyFileSync(executable, sandbox.join("storm-lab"));
  return sandbox;
}

function start(sandbox: TemporaryDirectory, args: readonly string[]): RunningProcess {
  const nothing = Object.fromEntries(Object.keys(process.env).map((name) => [name, undefined]));
  const own = { PATH: "/nonexistent", HOME: sandbox.join("home"), TMPDIR: sandbox.join("tmp") };
  const env = { ...nothing, ...own, STORM_LAB_LANG: testLanguage };
  return startProcess(sandbox.join("storm-lab"), args, { cwd: sandbox.path, env });
}
