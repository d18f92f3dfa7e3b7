/** Tracks whether a program runs topologies in its own LocalClusters, in which case it need not submit any. */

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

/** Resolves once a local run has started. */
export function waitForLocalRun(): Promise<void> {
  return waitUntil(hasLocalRun);
}

/** Resolves once at least one local run has started and all have ended. */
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
