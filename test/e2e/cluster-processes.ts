/**
 * Makes clusters of real processes for tests.
 * Each has a home folder and ports of its own, and is removed with the test.
 */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import {
  createTemporaryDirectory,
  eventually,
  findListeningSockets,
  getStormLabCommand,
  type ListeningSocket,
  type RunningProcess,
  readTextOrEmpty,
  repositoryRoot,
  reserveBlock,
  startProcess,
  startStormLab,
  type TemporaryDirectory,
  timeouts,
} from "../kit/index.ts";

export interface ListedProcess {
  readonly id: string;
  readonly role: string;
  readonly node: string;
  readonly state: string;
  readonly pid: number | null;
  readonly ports: readonly number[];
  readonly topology: string | null;
  readonly isJava?: true;
}

/** Use it as `await using lab = await createClusterHome()`. All its clusters are removed at the end. */
export class ClusterHome implements AsyncDisposable {
  readonly directory: TemporaryDirectory;
  /** All processes that `listProcesses` has ever returned, with their start times. None may be left in the end. */
  readonly #seen = new Map<number, string>();
  readonly #blocks = new DisposableStack();
  #executable = process.env.STORM_LAB_EXECUTABLE;

  constructor(directory: TemporaryDirectory) {
    this.directory = directory;
  }

  get home(): string {
    return this.directory.join("home");
  }

  getFolder(name = "classroom"): string {
    return `${this.home}/clusters/${name}`;
  }

  /**
   * Makes `submit` send Apache Storm a script that starts this checkout, because packing the executable takes seconds.
   */
  useStartScript(): void {
    // `submit` falls back on the script if this file is not a Linux binary.
    this.#executable = `${repositoryRoot}/bin/storm-lab.mjs`;
  }

  protected get env(): Record<string, string | undefined> {
    return {
      STORM_LAB_HOME: this.home,
      STORM_LAB_CLUSTER: undefined,
      STORM_LAB_EXECUTABLE: this.#executable,
      STORM_CONF_DIR: undefined,
      HOME: this.directory.path,
      NO_COLOR: "1",
      FORCE_COLOR: undefined,
    };
  }

  /** Runs the command in the home folder. */
  start(args: readonly string[], input?: string): RunningProcess {
    const env = this.env;
    return startStormLab(args, { cwd: this.directory.path, env, ...(input === undefined ? {} : { input }) });
  }

  /**
   * Runs the command in a new session. Linux divides CPU time among sessions, and each daemon has its own, so many
   * commands that share the test's session would starve.
   */
  startInOwnSession(args: readonly string[]): RunningProcess {
    return startStormLab(args, { cwd: this.directory.path, env: this.env, detached: true });
  }

  /** Runs the command in another folder. */
  startIn(folder: string, args: readonly string[]): RunningProcess {
    return startStormLab(args, { cwd: folder, env: this.env });
  }

  /** Runs Node itself in the home folder. */
  startNode(args: readonly string[]): RunningProcess {
    return startProcess(process.execPath, args, { cwd: this.directory.path, env: this.env });
  }

  /** Runs the command in a terminal provided by util-linux's `script`. The terminal closes when `script` exits. */
  startOnTerminal(args: readonly string[], input?: string, variables: Record<string, string> = {}): RunningProcess {
    const command = [...getStormLabCommand(), ...args];
    const env = { ...this.env, TERM: "xterm-256color", CI: undefined, ...variables };
    const argv = ["-qc", command.map((arg) => `'${arg}'`).join(" "), "/dev/null"];
    return startProcess("script", argv, { cwd: this.directory.path, env, ...(input === undefined ? {} : { input }) });
  }

  /** Returns what a terminal shows of the command while this input is typed. */
  async onTerminal(args: readonly string[], input: string): Promise<string> {
    await using shell = this.startOnTerminal(args, input);
    await shell.exit(timeouts.cluster);
    // Of each line, keep only what follows the last erased status line.
    return shell.stdout
      .split("\n")
      .map((line) => line.split("\r\u001b[K").at(-1))
      .join("\n")
      .replaceAll("\r", "");
  }

  /** Runs each command in `text` verbatim, and returns their outputs. */
  async runCommandsIn(text: string): Promise<string[]> {
    const printed: string[] = [];
    for (const [command] of text.matchAll(/storm-lab (?:(?! {3})[^`\n])+/g)) {
      const argv = ["-c", command.replace("storm-lab", '"$@"'), "sh", ...getStormLabCommand()];
      await using shell = startProcess("sh", argv, { cwd: this.directory.path, env: this.env });
      await shell.assertExit(0, timeouts.command);
      printed.push(shell.stdout);
    }
    return printed;
  }

  /** Returns the standard output. The test fails if the exit code differs. */
  async run(args: readonly string[], exitCode = 0): Promise<string> {
    await using child = this.start(args);
    await child.assertExit(exitCode, timeouts.cluster);
    return exitCode === 0 ? child.stdout : child.stderr;
  }

  /** Like `run`, in the form that the functions of cluster-reports.ts take. */
  readonly command = (...args: string[]): Promise<string> => this.run(args);

  /** Runs the command again and again until its output matches. Returns this output. */
  async runUntilMatch(args: readonly string[], pattern: RegExp): Promise<string> {
    let last = "";
    const tryMatch = async () => {
      last = await this.run(args);
      return pattern.test(last) ? last : undefined;
    };
    return eventually(tryMatch, timeouts.cluster, `${pattern} from ${args.join(" ")}`).catch((error: unknown) =>
      assert.fail(`${String(error)}\n${last}`),
    );
  }

  /** Waits until all ZooKeeper servers are serving. `up` waits only for a majority. */
  async waitUntilAllServe(): Promise<void> {
    await this.runUntilMatch(["status"], /✓ ZooKeeper/);
  }

  async up(...args: string[]): Promise<string> {
    const text = await this.run(["up", "--ports", "free", ...args]);
    const at = args.indexOf("--cluster");
    const [first] = await this.listProcesses(...(at < 0 ? [] : args.slice(at, at + 2)));
    this.#blocks.use(await reserveBlock(first?.ports[0] ?? 0));
    return text;
  }

  async listProcesses(...args: string[]): Promise<ListedProcess[]> {
    const rows = JSON.parse(await this.run(["ps", "-o", "json", ...args])) as ListedProcess[];
    for (const { id, pid } of rows) {
      if (pid === null) continue;
      this.#seen.set(pid, readStartTime(pid));
      assert.deepEqual(openSockets(pid), [], `${id} listens for other machines`);
    }
    return rows;
  }

  async getPid(id: string): Promise<number> {
    const row = (await this.listProcesses()).find((process) => process.id === id);
    if (row?.pid == null) throw new Error(`${id} is not running`);
    return row.pid;
  }

  async killAll(): Promise<void> {
    for (const { pid } of await this.listProcesses()) if (pid !== null) process.kill(pid, "SIGKILL");
    await this.assertNoneLeft();
  }

  /** Checks that none of the seen processes still runs. */
  async assertNoneLeft(): Promise<void> {
    const listSurvivors = () =>
      [...this.#seen].flatMap(([pid, start]) => (isAlive(pid) && readStartTime(pid) === start ? [pid] : []));
    await eventually(
      () => listSurvivors().length === 0 || undefined,
      timeouts.command,
      `processes ${listSurvivors().join(", ")} to be gone`,
    );
  }

  getClientYamlPath(name?: string): string {
    return `${this.getFolder(name)}/conf/storm.yaml`;
  }

  async log(path: string): Promise<string> {
    return readFile(`${this.getFolder()}/${path}`, "utf8");
  }

  async [Symbol.asyncDispose](): Promise<void> {
    using _blocks = this.#blocks;
    await using child = this.start(["down", "--all", "--yes"]);
    await child.exit(timeouts.cluster);
    await this.assertNoneLeft();
    await this.directory[Symbol.asyncDispose]();
    assert.equal(child.stderr, "");
  }
}

export async function createClusterHome(): Promise<ClusterHome> {
  return new ClusterHome(await createTemporaryDirectory());
}

/**
 * Returns a process's listening sockets that are not on loopback. Apache Storm's own daemons and workers are exempt,
 * because their listen address cannot be configured.
 */
function openSockets(pid: number): readonly ListeningSocket[] {
  // A process that is ending has no command line: Linux frees its memory before it closes its sockets.
  const command = readTextOrEmpty(`/proc/${pid}/cmdline`);
  const isApache = command.includes("org.apache.storm.") && !command.includes("storm-lab-extension");
  if (command === "" || isApache) return [];
  return findListeningSockets(pid).filter(({ isLoopback }) => !isLoopback);
}

/** Reads a process's start time, to detect pid reuse. Source: proc_pid_stat(5), field 22. */
function readStartTime(pid: number): string {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "latin1");
    return stat.slice(stat.lastIndexOf(")") + 2).split(" ")[19] ?? "";
  } catch {
    return "";
  }
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}
