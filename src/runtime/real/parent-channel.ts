/**
 * Connects a child process to its parent with a message channel, and makes it exit when the parent does.
 *
 * A non-detached child must exit even if its parent is killed with SIGKILL. The kernel then closes the parent's
 * descriptors, so the child watches its message channel (or a pipe) and kills itself when that closes. This needs a
 * running event loop; watchdogs.ts covers blocked code. Programs other than storm-lab are killed on a graceful exit,
 * and otherwise see end-of-file on stdin.
 */

import net from "node:net";
import { BoundedQueue } from "../../platform/base/index.ts";
import type { ParentChannel } from "../runtime.ts";
import { type Lifeline, lifelineDescriptor } from "./environment.ts";

const messagesBeforeHandler = 10_000;

/** Makes this process exit with its parent. Call it once, as early as possible. */
export function watchParent(lifeline: Lifeline): void {
  const die = (): void => {
    process.kill(process.pid, "SIGKILL");
  };
  if (lifeline === "channel") {
    process.once("disconnect", die);
    if (!process.connected) die();
  } else if (lifeline === "pipe") {
    const pipe = new net.Socket({ fd: lifelineDescriptor, readable: true, writable: false });
    pipe.on("error", die);
    pipe.on("close", die);
    pipe.resume();
    pipe.unref();
  }
}

/** Returns the message channel to the parent, or null if there is none. */
export function openParentChannel(): ParentChannel | null {
  if (process.send === undefined) return null;
  const early = new BoundedQueue<unknown>(messagesBeforeHandler);
  let handler: ((message: unknown) => void) | null = null;
  process.on("message", (message) => {
    if (handler !== null) handler(message);
    else if (!early.push(message)) throw new Error(`${messagesBeforeHandler} messages came before onMessage`);
  });
  process.channel?.unref();
  return {
    send: (message) => {
      // Ignore send errors, because the parent may exit at any time.
      if (process.connected) process.send?.(message, undefined, undefined, () => {});
    },
    keepAlive: (isWaiting) => (isWaiting ? process.channel?.ref() : process.channel?.unref()),
    onMessage: (next) => {
      handler = next;
      for (let message = early.shift(); message !== undefined; message = early.shift()) next(message);
    },
  };
}
