/**
 * Replaces src/runtime/real/settle.ts in a browser, which has no `process.nextTick`. A browser drains its microtask
 * queue after each event listener, so one message with many listeners can run many steps, with all promises settled
 * between them. Source: HTML, "clean up after running script".
 */

const listeners = 256;

const { port1, port2 } = new MessageChannel();
const waiting: (() => boolean)[] = [];
let isPosted = false;

for (let index = 0; index < listeners; index++)
  port1.addEventListener("message", () => {
    if (index === 0) isPosted = false;
    const next = waiting.shift();
    if (next?.() === true) repeatSettled(next);
  });
port1.start();

/** Calls `next` again and again, with every promise settled in between, until it returns false. */
export function repeatSettled(next: () => boolean): void {
  waiting.push(next);
  if (!isPosted) port2.postMessage(null);
  isPosted = true;
}
