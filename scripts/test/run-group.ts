/**
 * Runs several test files in one process, since most small files take less time than the start of a process.
 * The events are those of a run in which each file has its own process.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { normalize } from "node:path";
import type { TestEvent } from "node:test/reporters";

/** Node's options for each process that runs test files. */
export const testExecArgv: readonly string[] = [
  "--conditions=storm-lab-source",
  `--import=${import.meta.resolve("../../test/kit/untracked-promises.ts")}`,
  `--import=${import.meta.resolve("../../test/kit/leaks.ts")}`,
];

export interface GroupOptions {
  readonly files: readonly string[];
  readonly cwd: string;
  readonly timeoutMs: number;
  readonly execArgv: readonly string[];
}

/** The data of a test event. `entryFile` is the test file; `file` may be a module that it imports. */
interface TestData {
  name: string;
  nesting: number;
  file?: string;
  entryFile?: string;
  details: { duration_ms: number; type?: string; error?: Error };
}

export async function runGroup(
  { files: given, cwd, timeoutMs, execArgv }: GroupOptions,
  onEvent: (event: TestEvent) => void,
): Promise<void> {
  // Node reports paths in the system's own form.
  const files = given.map((file) => normalize(file));
  const reporter = `--test-reporter=${import.meta.resolve("./event-reporter.ts")}`;
  const loadErrors = `--import=${import.meta.resolve("./load-errors.ts")}`;
  const flags = [loadErrors, "--test", "--test-isolation=none", `--test-timeout=${timeoutMs}`, reporter];
  const child = spawn(process.execPath, [...execArgv, ...flags, ...files], {
    cwd,
    stdio: ["ignore", "pipe", "pipe", "ipc"],
    serialization: "advanced",
  });
  const durations = new Map<string, number>();
  /** The files already reported as finished. */
  const closed = new Set<string>();
  let current = files[0] ?? "";
  let isComplete = false;
  let hasFailed = false;
  const add = (event: object) => onEvent(event as TestEvent);
  const close = (file: string) => {
    if (!closed.has(file)) add({ type: "test:summary", data: { file, duration_ms: durations.get(file) ?? 0 } });
    closed.add(file);
  };
  child.on("message", ({ type, data }: { type: string; data: TestData }) => {
    if (type === "test:summary") isComplete = true;
    if (type === "test:diagnostic") add({ type, data });
    if (type !== "test:pass" && type !== "test:fail") return;
    // Avoid a duplicate failure: Node already reports a file that throws before its first test.
    if (hasFailed && data.name.endsWith("load-errors.ts")) return;
    hasFailed ||= type === "test:fail";
    if (data.file !== undefined && data.file !== current && files.includes(data.file)) {
      // Files run sequentially, so an event from a new file means that the previous file has finished.
      if (durations.has(current)) close(current);
      current = data.file;
    }
    // Nested tests create the file's entry too, because a failed suite sends no event of its own.
    durations.set(current, (durations.get(current) ?? 0) + (data.nesting === 0 ? data.details.duration_ms : 0));
    // Node reports a file that throws as a test with the file's path.
    const hasThrown = current.endsWith(data.name);
    if (hasThrown) closed.add(current);
    const isLeak = data.name === data.file && files.length > 1;
    const name = isLeak ? `one of ${files.length} files that ran in one process; --isolate shows which` : data.name;
    add({ type, data: hasThrown ? data : { ...data, name, entryFile: current } });
  });
  for (const stream of [child.stdout, child.stderr])
    stream?.setEncoding("utf8").on("data", (message) => add({ type: "test:stdout", data: { file: current, message } }));
  const [code] = await once(child, "close");
  if (isComplete && code !== 0 && !hasFailed) {
    const details = { duration_ms: 0, error: new Error(`the process ended with code ${code}`) };
    add({ type: "test:fail", data: { name: "the shared process", entryFile: current, nesting: 0, details } });
  }
  for (const file of files) {
    if (closed.has(file)) continue;
    const durationMs = durations.get(file);
    const isCut = !isComplete && (durationMs === undefined || (file === current && !hasFailed));
    const error = new Error(`its process ended with code ${code} before the last test`);
    const data = { name: file, file, nesting: 0, details: { duration_ms: 0, ...(isCut ? { error } : {}) } };
    if (isCut || durationMs === undefined) add({ type: isCut ? "test:fail" : "test:pass", data });
    if (!isCut) close(file);
  }
}
