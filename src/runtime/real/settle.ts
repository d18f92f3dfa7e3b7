/**
 * Lets all promises settle between two simulated events, without a full event loop iteration.
 *
 * After each macrotask, Node alternately drains the tick queue and the microtask queue. A tick scheduled *from within a
 * microtask* therefore runs only once all microtasks have run, which is much cheaper than waiting for a macrotask. This
 * does not wait for other ticks or macrotasks, but simulated code schedules neither.
 */

/** Yield to the real event loop this often, so that signals, test timeouts and rejection reports still work. */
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
      // Resolve through `setImmediate`, because Node exits after `beforeExit` unless new work is scheduled.
      setImmediate(resolve, isDone);
    };
    const onIdle = (): void => finish(true);
    const timer = setTimeout(finish, timeoutMs, false).unref();
    process.on("beforeExit", onIdle);
  });
}
