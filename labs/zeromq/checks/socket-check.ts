/** The checks of this lab connect to the student's programs with their own socket, at the address in `places.ts`. */

import { relative, resolve } from "node:path";
import { type Check, decodeText, type FolderCheckContext, type StepResult, type StepVerdict } from "storm-lab/lab";

export type Library = typeof import("storm-lab/zeromq");

interface SocketProbe {
  /** The address's name in `places.ts`. */
  readonly addressName: "tasks" | "flood" | "news" | "questions" | "workers";
  readonly expected: StepResult["expected"];
  readonly where: string;
  readonly see: (zeromq: Library, address: string, context: FolderCheckContext) => Promise<StepVerdict>;
}

export function createSocketCheck({ addressName, expected, where, see }: SocketProbe): Check<FolderCheckContext> {
  return async (context) => {
    const address = await readAddress(context, addressName);
    if (address === null) return { expected, where: "places.ts", ...describeMissingAddress(addressName) };
    // The lab engine cannot see ZeroMQ's connections, so the port's owner is looked up here.
    const [, host = "", port] = /^(?:tcp|ws):\/\/([^:]+):(\d+)/.exec(address) ?? [];
    const account = port === undefined ? null : await context.runtime.net.findListenerAccount?.(host, Number(port));
    if (account?.isOwn === false) return { expected, where, ...describeSilence(address) };
    const found = see(await import("storm-lab/zeromq"), address, context);
    return { expected, where, ...(await found.catch((error: unknown) => describeSocketError(address, error))) };
  };
}

/** Closes the socket after its use. */
export async function withSocket<S extends { close(): void }, T>(
  socket: S,
  use: (socket: S) => Promise<T>,
): Promise<T> {
  try {
    return await use(socket);
  } finally {
    socket.close();
  }
}

interface Receiver {
  receiveTimeout: number;
  receive(): Promise<readonly Uint8Array[]>;
}

/** Returns the parts of the next message, or null if none came in time. */
export async function next(socket: Receiver, withinMs: number): Promise<readonly string[] | null> {
  socket.receiveTimeout = withinMs;
  try {
    return (await socket.receive()).map((part) => new TextDecoder().decode(part));
  } catch (error) {
    if (getErrorCode(error) === "EAGAIN") return null;
    throw error;
  }
}

export function describeSilence(address: string): StepVerdict {
  return {
    met: false,
    seen: { reason: "no-message", en: `no message was received from ${address}`, zh: `从 ${address} 没有收到任何东西` },
  };
}

/** Reads an address from `places.ts`. In a list of addresses, the last is reserved for the check. */
async function readAddress({ runtime, folder }: FolderCheckContext, addressName: string): Promise<string | null> {
  const text = decodeText(await runtime.fs.readFile(`${folder}/places.ts`), "places.ts");
  const line = new RegExp(`^export const ${addressName} = (.*)$`, "m").exec(text)?.[1] ?? "";
  const address = [...line.matchAll(/"([^"]*)"/g)].at(-1)?.[1];
  if (address === undefined) return null;
  // Resolve an ipc path against the student's folder, but keep it relative, because socket paths must be short.
  const path = /^ipc:\/\/(?!@)(.+)$/.exec(address)?.[1];
  return path === undefined ? address : `ipc://${relative("", resolve(folder, path))}`;
}

function describeMissingAddress(addressName: string): StepVerdict {
  const line = `export const ${addressName} = "…"`;
  return {
    met: false,
    seen: {
      reason: "missing-address",
      en: `places.ts does not contain a line like ${line}`,
      zh: `places.ts 里没有这一行：${line}`,
    },
  };
}

/** Describes a ZeroMQ error, based on its operating system error code. */
function describeSocketError(address: string, error: unknown): StepVerdict {
  if (getErrorCode(error) === "") throw error;
  const { message } = error as Error;
  return {
    met: false,
    seen: {
      reason: "socket-error",
      en: `ZeroMQ rejected ${address}: ${message}`,
      zh: `ZeroMQ 不接受 ${address}：${message}`,
    },
  };
}

function getErrorCode(error: unknown): string {
  return error instanceof Error && "code" in error ? String(error.code) : "";
}
