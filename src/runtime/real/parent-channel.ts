/**
 * Connects a child process to its parent: a channel for messages, and a lifeline.
 *
 * A child that is not detached must end with its parent, even when the parent dies by kill -9 and can tell nobody.
 * The kernel closes everything that a dead process held open. So the child watches its message channel to the parent,
 * or a pipe if it has none. When that closes, the child kills itself, and its own children notice the same way.
 * This needs a running event loop; watchdogs.ts covers code that never returns.
 * Another program than storm-lab does not watch. It is killed when its parent ends in good order,
 * and after a kill -9 it sees the end of its input.
 */

import net from "node:net";
import { BoundedQueue } from "../../platform/base/index.ts";
import type { ParentChannel } from "../runtime.ts";
import { type Lifeline, lifelineDescriptor } from "./environment.ts";

const messagesBeforeHandler = 10_000;

/** Called once a process, as early as possible. */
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

/** `null` without a channel. */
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
      // The parent may go at any time; what it no longer hears is no error.
      if (process.connected) process.send?.(message, undefined, undefined, () => {});
    },
    onMessage: (next) => {
      handler = next;
      for (let message = early.shift(); message !== undefined; message = early.shift()) next(message);
    },
  };
}
