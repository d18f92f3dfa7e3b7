/**
 * Lets every promise settle between two events of the simulated world, without a trip through the event loop.
 *
 * After each macrotask Node empties two queues in turns: all ticks, then all microtasks, until both are empty.
 * A tick that is planned *from within a microtask* therefore runs when the microtask queue is empty, with everything
 * that was added on the way. A macrotask would wait for the same, but cost far more. Code that itself plans ticks or
 * macrotasks is not waited for. Simulated code has neither, since its timers, sockets and files belong to the world.
 */

/** Real macrotasks between so many drains keep signals, the test runner's deadlines and rejection reports alive. */
const drainsPerMacrotask = 1024;

const settled = Promise.resolve();

/** Calls `next` again and again, with every promise settled in between, until it returns false. */
export function repeatSettled(next: () => boolean): void {
  let drains = 0;
  const step = (): void => {
    if (!next()) return;
    if (++drains % drainsPerMacrotask === 0) setImmediate(step);
    else void settled.then(planStep);
  };
  const planStep = (): void => process.nextTick(step);
  void settled.then(planStep);
}

/**
 * Resolves when the process has no real work left, such as a file that is being read or unpacked:
 * Node then emits `beforeExit`. Nothing else may keep the process alive meanwhile.
 * Returns false if there still was work after `timeoutMs`.
 */
export function waitForPendingWork(timeoutMs: number): Promise<boolean> {
  return new Promise((resolve) => {
    const finish = (isDone: boolean): void => {
      clearTimeout(timer);
      process.off("beforeExit", onIdle);
      // The immediate keeps the process alive.
      setImmediate(resolve, isDone);
    };
    const onIdle = (): void => finish(true);
    const timer = setTimeout(finish, timeoutMs, false).unref();
    process.on("beforeExit", onIdle);
  });
}
