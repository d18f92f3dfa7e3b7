/** Knows whether a program runs topologies in its own LocalClusters: then it need not submit anything. */

let begun = 0;
let active = 0;
let waiting: Array<() => void> = [];

/** Call the returned function when the run is over. */
export function beginLocalRun(): () => void {
  begun++;
  active++;
  let isOver = false;
  wakeWaiters();
  return () => {
    if (isOver) return;
    isOver = true;
    active--;
    wakeWaiters();
  };
}

export function hasLocalRun(): boolean {
  return begun > 0;
}

/** Resolves when there has been a run. */
export function waitForLocalRun(): Promise<void> {
  return waitUntil(hasLocalRun);
}

/** Resolves when there has been a run and none is left. */
export function waitForLocalRunsEnd(): Promise<void> {
  return waitUntil(() => begun > 0 && active === 0);
}

async function waitUntil(holds: () => boolean): Promise<void> {
  while (!holds()) {
    const { promise, resolve } = Promise.withResolvers<void>();
    waiting.push(resolve);
    await promise;
  }
}

function wakeWaiters(): void {
  const woken = waiting;
  waiting = [];
  for (const wake of woken) wake();
}
