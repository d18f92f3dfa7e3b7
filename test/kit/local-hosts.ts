/**
 * Simulates remote hosts on this machine, without SSH. Each host has its own address and its own folder. A mount
 * namespace maps that folder to `home`, so that paths are the same on all hosts.
 */

import { spawn, spawnSync } from "node:child_process";
import { chmod, copyFile, mkdir } from "node:fs/promises";
import { pipeline, Readable } from "node:stream";
import type { Host, RunOptions, RunResult } from "../../provision/index.ts";
import { StormLabError, verbatim } from "../../src/platform/base/index.ts";
import { dirname, join, relative } from "../../src/platform/base/paths.ts";

const namespace = ["--map-root-user", "--mount"];

export class LocalHost implements Host {
  readonly name: string;
  readonly address: string;
  readonly home: string;
  /** Whether the host is unreachable. */
  isOff = false;
  /** The folder that the host sees at `home`. */
  readonly #folder: string;

  constructor(number: number, folder: string) {
    this.name = `node${number}`;
    this.address = `127.0.0.${number + 10}`;
    this.home = join(folder, "home");
    this.#folder = join(folder, this.name);
  }

  /** Returns why this machine cannot create such hosts, or null if it can. */
  static findSkipReason(): string | null {
    const { status } = spawnSync("unshare", [...namespace, "true"]);
    return status === 0 ? null : "no mount namespace can be made here";
  }

  get isLost(): boolean {
    return this.isOff;
  }

  /** Returns this host as a `Host`, for use in a host pool. */
  async open(): Promise<Host> {
    this.#requireOn();
    return this;
  }

  async run(argv: readonly string[], options: RunOptions = {}): Promise<RunResult> {
    this.#requireOn();
    await mkdir(this.home, { recursive: true });
    await mkdir(this.#folder, { recursive: true });
    const enter = ["sh", "-c", 'mount --bind "$1" "$2" && shift 2 && exec "$@"', "sh", this.#folder, this.home];
    const { env = {}, signal, input = "", onLine } = options;
    const child = spawn("unshare", [...namespace, ...enter, ...argv], {
      env: { ...process.env, ...env },
      ...(signal === undefined ? {} : { signal }),
    });
    let stdout = "";
    let stderr = "";
    let rest = "";
    child.stdout.setEncoding("utf8").on("data", (text: string) => {
      stdout += text;
      const lines = (rest + text).split("\n");
      rest = lines.pop() ?? "";
      for (const line of lines) onLine?.(line);
    });
    child.stderr.setEncoding("utf8").on("data", (text: string) => (stderr += text));
    pipeline(Readable.from(input), child.stdin, () => {});
    return new Promise((resolve, reject) => {
      child.on("error", reject);
      child.on("close", (code) => resolve({ code, stdout, stderr }));
    });
  }

  openShell(): Promise<never> {
    return Promise.reject(new Error("tests have no person who types"));
  }

  async upload(local: string, remote: string, { mode = 0o644 } = {}): Promise<void> {
    const path = join(this.#folder, relative(this.home, remote));
    await mkdir(dirname(path), { recursive: true });
    await copyFile(local, path);
    await chmod(path, mode);
  }

  async [Symbol.asyncDispose](): Promise<void> {}

  #requireOn(): void {
    if (!this.isOff) return;
    throw new StormLabError({
      code: "SL-HOST-LEFT",
      what: verbatim(`${this.name} is off`),
      why: verbatim("the test says so"),
      hint: verbatim(""),
    });
  }
}
