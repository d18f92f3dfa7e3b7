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

/** Sees only the local runs that begin after it was created, since earlier ones belong to another program. */
export class LocalRunWatch {
  readonly #begunBefore = begun;

  hasRun(): boolean {
    return begun > this.#begunBefore;
  }

  waitForRun(): Promise<void> {
    return waitUntil(() => this.hasRun());
  }

  /** Resolves once a run has begun and all have ended. */
  waitForEnd(): Promise<void> {
    return waitUntil(() => this.hasRun() && active === 0);
  }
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
