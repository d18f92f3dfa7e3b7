/** A copy of the checkout in which faults are planted, so that the checkout itself never changes. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { testExecArgv } from "../test/run-group.ts";

export type Outcome = "passed" | "failed" | "timeout";

const copied = ["bench", "bin", "dist", "docs", "labs", "provision", "scripts", "src", "test", "package.json"];
/** Limits the heap, because a planted fault may cause unbounded allocation. */
const heapMbMax = 2048;

export class Workspace implements Disposable {
  readonly #parent = mkdtempSync(join(tmpdir(), "storm-lab-mutate-"));
  readonly folder = join(this.#parent, "checkout");
  /** The temporary folder is outside the checkout, so that test projects cannot resolve the checkout's packages. */
  readonly #home = join(this.#parent, "tmp");

  constructor(root: string) {
    for (const name of copied) cpSync(join(root, name), join(this.folder, name), { recursive: true });
    symlinkSync(join(root, "node_modules"), join(this.folder, "node_modules"));
    mkdirSync(this.#home);
  }

  /** Runs the test files in one process, and kills it with its children at the first failure or after `timeoutMs`. */
  async runTests(files: readonly string[], timeoutMs: number): Promise<Outcome> {
    const flags = [...testExecArgv, `--max-old-space-size=${heapMbMax}`];
    const runner = ["--test", "--test-isolation=none", "--test-reporter=./scripts/test/event-reporter.ts"];
    const child = spawn(process.execPath, [...flags, ...runner, ...files], {
      cwd: this.folder,
      env: { ...process.env, HOME: this.#home, TMPDIR: this.#home, NODE_COMPILE_CACHE: join(this.folder, "compiled") },
      stdio: ["ignore", "ignore", "ignore", "ipc"],
      serialization: "advanced",
      detached: true,
    });
    let outcome: Outcome | undefined;
    const stop = (reason: Outcome): void => {
      outcome ??= reason;
      try {
        process.kill(-(child.pid as number), "SIGKILL");
      } catch {
        // The process group has already exited.
      }
    };
    const stopAtExit = () => stop("failed");
    process.once("exit", stopAtExit);
    const timer = setTimeout(() => stop("timeout"), timeoutMs);
    child.on("message", ({ type }: { type: string }) => type === "test:fail" && stop("failed"));
    const [code] = await once(child, "exit");
    clearTimeout(timer);
    process.off("exit", stopAtExit);
    stop(code === 0 ? "passed" : "failed");
    return outcome ?? "failed";
  }

  [Symbol.dispose](): void {
    rmSync(this.#parent, { recursive: true, force: true, maxRetries: 5 });
  }
}
