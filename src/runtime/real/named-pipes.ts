/**
 * Named pipes carry a child's standard input and output. Node itself gives a child sockets; over those, a component
 * that waits for a response after each word is a third slower (docs/design/multilang.md).
 */
import { execFile } from "node:child_process";
import { closeSync, constants, openSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { Socket } from "node:net";
import { tmpdir } from "node:os";
import { promisify } from "node:util";
import { join } from "../../platform/base/paths.ts";
import { platform } from "./platform.ts";

/** The file descriptors of both pipes. The caller must close them. */
export interface NamedPipes {
  /** The descriptor from which this process reads the child's output. */
  readonly input: number;
  readonly output: number;
  readonly childInput: number;
  readonly childOutput: number;
}

const readBytes = 64 * 1024;

/** Returns null where named pipes are not available: they need the program `mkfifo`, and were tried on Linux only. */
export async function openNamedPipes(): Promise<NamedPipes | null> {
  if (platform !== "linux") return null;
  const opened: number[] = [];
  const open = (path: string, flags: number): number => {
    const descriptor = openSync(path, flags);
    opened.push(descriptor);
    return descriptor;
  };
  let directory: string | null = null;
  try {
    directory = await mkdtemp(join(tmpdir(), "storm-lab-pipes-"));
    const toChild = join(directory, "to");
    const fromChild = join(directory, "from");
    await promisify(execFile)("mkfifo", [toChild, fromChild]);
    const { O_RDONLY, O_WRONLY, O_NONBLOCK } = constants;
    // A blocking open waits for the other end, so open a temporary non-blocking reader first. The child's own
    // descriptors must be blocking.
    const opener = open(toChild, O_RDONLY | O_NONBLOCK);
    const output = open(toChild, O_WRONLY | O_NONBLOCK);
    const childInput = open(toChild, O_RDONLY);
    const input = open(fromChild, O_RDONLY | O_NONBLOCK);
    const childOutput = open(fromChild, O_WRONLY);
    closeSync(opener);
    return { input, output, childInput, childOutput };
  } catch {
    opened.forEach(closeSync);
    return null;
  } finally {
    if (directory !== null) await rm(directory, { recursive: true, force: true });
  }
}

let readBuffer: Buffer | undefined;

/** Emits `data` like any stream, but allocates no new buffer for each read. */
export function openPipeReader(descriptor: number): Socket {
  readBuffer ??= Buffer.allocUnsafeSlow(readBytes);
  const onread = {
    buffer: readBuffer,
    callback(size: number, bytes: Uint8Array): boolean {
      socket.emit("data", Buffer.from(bytes.subarray(0, size)));
      return true;
    },
  };
  const socket: Socket = new Socket({ fd: descriptor, readable: true, writable: false, onread });
  return socket;
}

export function openPipeWriter(descriptor: number): Socket {
  return new Socket({ fd: descriptor, readable: false, writable: true });
}
