/** Tests the grading sandbox and its resource limits. The tests run plain Node in it instead of storm-lab. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdir, readdir, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { createRealRuntime } from "../../../../src/runtime/index.ts";
import { createPlainLauncher, openSandbox } from "../../../../src/teaching/homework/grading/sandbox.ts";
import { runLimited } from "../../../../src/teaching/homework/limited-run.ts";
import {
  createTemporaryDirectory,
  eventually,
  linuxOnly,
  posixOnly,
  repositoryRoot,
  timeouts,
} from "../../../kit/index.ts";

process.env.TEACHERS_TOKEN = "secret";
const runtime = createRealRuntime({ name: "grade", self: { command: [process.execPath] }, sink: () => {} });
const limits = { timeoutSecs: timeouts.process / 1000, memoryMb: 300 };
const runNode = (code: string, more = {}, signal?: AbortSignal) =>
  runLimited(runtime, { program: process.execPath, args: ["-e", code] }, { ...limits, ...more }, signal);
const idle = "setInterval(() => {}, 1000)";

describe("a run with resource limits", () => {
  it("stops an endless loop", async (t) => {
    // Mock the CPU time, because the loop's real share of the processor depends on the other tests.
    t.mock.method(runtime.processes, "getCpuMs", () => runtime.clock.monotonicMs());
    assert.equal((await runNode("for (;;);", { timeoutSecs: 0.3 })).exceeded, "time");
  });

  it("does not blame a command that was starved of CPU time", async () => {
    assert.equal((await runNode(idle, { timeoutSecs: 1 })).exceeded, "unfinished");
  });

  it("stops endless output", async () => {
    const code = 'const go = () => process.stdout.write("x".repeat(65536), go); go()';
    assert.equal((await runNode(code)).exceeded, "output");
  });

  it("counts the memory of a child, and ends that child too", { skip: posixOnly("a tree of processes") }, async () => {
    const child = `globalThis.kept = Buffer.alloc(300e6, 1); ${idle}`;
    const { exceeded, stdout } = await runNode(
      `console.log(child_process.spawn(process.execPath, ["-e", "${child}"]).pid + "")`,
    );
    assert.equal(exceeded, "memory");
    const hasEnded = async () => (runtime.processes.getIdentity(Number(stdout[0])) === null ? true : undefined);
    await eventually(hasEnded, timeouts.reaction, "the end of the child");
  });

  it("gives no result after an interruption", async () => {
    const interrupted = new AbortController();
    const running = runNode(idle, {}, interrupted.signal);
    interrupted.abort();
    await assert.rejects(running, { name: "AbortError" });
  });
});

const hasNamespaces = () =>
  spawnSync("unshare", ["--map-root-user", "--net", "--pid", "--fork", "--mount-proc", "true"]).status === 0;
const skip = linuxOnly("namespaces") || (!hasNamespaces() && "it needs user namespaces");

/** Probes what a submission can access, using ordinary API calls. */
async function tryAccess(isSandboxed: boolean): Promise<Record<string, boolean>> {
  await using teacher = await createTemporaryDirectory();
  for (const name of ["run/submission", "run/input"]) await mkdir(teacher.join(name), { recursive: true });
  for (const name of ["solution.ts", "run/input/a.txt"]) await writeFile(teacher.join(name), "text");
  const listener = await runtime.net.listen({ host: "127.0.0.1", port: 0 }, (socket) => socket.destroy());
  const options = {
    command: [process.execPath],
    labHome: teacher.path,
    takesJava: false,
    secretFolders: [`${repositoryRoot}/src/cli`],
  };
  const code = `
    const can = (attempt) => { try { attempt(); return true; } catch { return false; } };
    const found = {
      readInput: can(() => fs.readFileSync("../input/a.txt")),
      writeOwn: can(() => fs.writeFileSync("own.txt", "")),
      readVariable: "TEACHERS_TOKEN" in process.env,
      readSolution: can(() => fs.readFileSync(${JSON.stringify(teacher.join("solution.ts"))})),
      readLedger: can(() => fs.readdirSync(${JSON.stringify(`${repositoryRoot}/labs/ledger/solution`)})),
      readAmongPrograms: can(() => fs.readFileSync(${JSON.stringify(`${repositoryRoot}/src/cli/main.ts`)})),
      changeProgram: can(() => fs.accessSync(${JSON.stringify(`${repositoryRoot}/package.json`)}, fs.constants.W_OK)),
      signalTeacher: can(() => process.kill(${process.pid}, 0)),
    };
    ${isSandboxed ? 'found.hasCapability = /^Cap(Eff|Bnd):\\s*0*[1-9a-f]/m.test(fs.readFileSync("/proc/self/status", "utf8"));' : ""}
    const end = (connect) => { console.log(JSON.stringify({ ...found, connect })); process.exit(); };
    net.connect(${listener.port}, "127.0.0.1").on("connect", () => end(true)).on("error", () => end(false));`;
  try {
    const launcher = isSandboxed
      ? (await openSandbox(runtime, options, new AbortController().signal)).untrusted
      : createPlainLauncher(runtime, options);
    const { stdout, stderr } = await runLimited(
      runtime,
      await launcher(teacher.join("run"), ["-e", code], limits),
      limits,
    );
    assert.deepEqual(await readdir(teacher.join("run/submission")), isSandboxed ? [] : ["own.txt"]);
    return JSON.parse(stdout[0] ?? assert.fail(stderr.join("\n")));
  } finally {
    await listener.close();
  }
}

describe("a submission", () => {
  const listAllowed = (access: Record<string, boolean>) => Object.keys(access).filter((name) => access[name]);

  it("sees only its own files and its input in the sandbox", { skip }, async () => {
    assert.deepEqual(listAllowed(await tryAccess(true)), ["readInput", "writeOwn"]);
  });

  it("can read the JVM class archives from the solution's run, but cannot change or add any", { skip }, async () => {
    await using teacher = await createTemporaryDirectory();
    for (const name of ["run/submission", "run/input"]) await mkdir(teacher.join(name), { recursive: true });
    const options = { command: ["/bin/bash"], labHome: teacher.path, takesJava: true, secretFolders: [] };
    const launchers = await openSandbox(runtime, options, new AbortController().signal);
    const run = async (kind: keyof typeof launchers, script: string) => {
      const args = ["-c", `cd ~/.storm-lab/java/local || exit; ${script}`];
      return (await runLimited(runtime, await launchers[kind](teacher.join("run"), args, limits), limits)).stdout;
    };
    await run("trusted", "echo teacher > a.jsa; echo unfinished > list");
    await run("untrusted", "echo student > a.jsa; rm -f a.jsa; echo student > b.jsa");
    assert.deepEqual(await run("untrusted", "cat *"), ["teacher"]);
  });

  it("without a sandbox can access everything but the teacher's environment, as docs/homework.md says", async () => {
    const access = await tryAccess(false);
    assert.deepEqual(
      Object.keys(access).filter((name) => !access[name]),
      ["readVariable"],
    );
  });
});
