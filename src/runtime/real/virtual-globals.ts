/**
 * Gives user code the virtual time and seeded randomness of a simulated process: timers, `Date`, `performance.now`,
 * `process.hrtime.bigint` and `Math.random`. This applies inside `run` and to callbacks scheduled from there. All other
 * code uses Node's globals.
 */
import { AsyncLocalStorage, AsyncResource } from "node:async_hooks";
import { syncBuiltinESMExports } from "node:module";
import nodeTimers from "node:timers";
import timerPromises from "node:timers/promises";
import { promisify } from "node:util";
import type { Clock, Random, Timer, Timers } from "../runtime.ts";

type Callback = (...args: unknown[]) => void;

/** The clock advances by a millisecond after this many reads, so that busy-wait loops terminate. */
const readsPerMs = 10;

const current = new AsyncLocalStorage<VirtualGlobals>();
let isInstalled = false;

export class VirtualGlobals {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #live = new Set<VirtualTimer>();
  #timers: Timers;
  #claim: (thrown: unknown) => boolean = () => false;
  #reads = 0;

  /** Timers run on `timers` until `moveTimers` is called. */
  constructor(clock: Clock, random: Random, timers: Timers) {
    this.#clock = clock;
    this.#random = random;
    this.#timers = timers;
    if (!isInstalled) install();
    isInstalled = true;
  }

  run<T>(call: () => T): T {
    return current.run(this, call);
  }

  /**
   * Reschedules all pending timers on `timers`, so that timers started while a module loaded continue in the
   * simulation. `claim` receives a callback's error, and returns true if it handled the error.
   */
  moveTimers(timers: Timers, claim: (thrown: unknown) => boolean = () => false): void {
    this.#claim = claim;
    this.#timers = timers;
    for (const timer of [...this.#live]) timer.refresh();
  }

  readNowMs(): number {
    // Leave the virtual context, because a real clock calls the very functions that are replaced here.
    return current.exit(() => this.#clock.nowMs()) + Math.floor(++this.#reads / readsPerMs);
  }

  readMonotonicMs(): number {
    return current.exit(() => this.#clock.monotonicMs()) + ++this.#reads / readsPerMs;
  }

  /** Advances this code's clock as if it had slept. */
  skip(delayMs: number): "timed-out" {
    this.#reads += delayMs * readsPerMs;
    return "timed-out";
  }

  drawFloat(): number {
    return current.exit(() => this.#random.float());
  }

  startTimer(callback: () => void, delayMs: number, repeats: boolean): VirtualTimer {
    // The callback belongs to the task that has started the timer.
    const bound = AsyncResource.bind(() => {
      try {
        callback();
      } catch (thrown) {
        if (!this.#claim(thrown)) throw thrown;
      }
    });
    const arm = (): Timer => {
      this.#live.add(timer);
      const fire = (): void => {
        if (!repeats) this.#live.delete(timer);
        bound();
      };
      return current.exit(() => (repeats ? this.#timers.every(delayMs, fire) : this.#timers.after(delayMs, fire)));
    };
    const timer: VirtualTimer = new VirtualTimer(arm, () => this.#live.delete(timer));
    return timer.refresh();
  }
}

/** A stand-in for Node's `Timeout`, with the same methods. */
class VirtualTimer {
  readonly #arm: () => Timer;
  readonly #onClose: () => void;
  #armed: Timer | null = null;

  constructor(arm: () => Timer, onClose: () => void) {
    this.#arm = arm;
    this.#onClose = onClose;
  }

  refresh(): this {
    this.#armed?.cancel();
    this.#armed = this.#arm();
    return this;
  }

  close(): this {
    this.#armed?.cancel();
    this.#onClose();
    return this;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }

  hasRef(): boolean {
    return true;
  }
}

function install(): void {
  const wait = (globals: VirtualGlobals, delayMs: unknown, value?: unknown) =>
    new Promise((resolve) => globals.startTimer(() => resolve(value), toDelayMs(delayMs), false));
  const sleep = override(timerPromises, "setTimeout", wait);
  override(timerPromises.scheduler, "wait", (globals, delayMs) => wait(globals, delayMs));
  override(timerPromises, "setInterval", async function* (globals, delayMs, value) {
    for (;;) yield wait(globals, delayMs, value);
  });
  // Nothing can wake this thread, so the call only sleeps.
  override(Atomics, "wait", (globals, _array, _index, _value, delayMs) => globals.skip(Number(delayMs) || 0));
  for (const owner of [globalThis, nodeTimers]) {
    for (const name of ["setTimeout", "setInterval"])
      override(owner, name, (globals, callback, delayMs, ...args) =>
        globals.startTimer(() => (callback as Callback)(...args), toDelayMs(delayMs), name === "setInterval"),
      );
    for (const name of ["clearTimeout", "clearInterval"] as const) {
      const clear = owner[name] as Callback;
      Reflect.set(owner, name, (timer: unknown) => (timer instanceof VirtualTimer ? void timer.close() : clear(timer)));
    }
    Reflect.set(owner.setTimeout, promisify.custom, sleep);
  }
  override(Math, "random", (globals) => globals.drawFloat());
  override(Date, "now", (globals) => globals.readNowMs());
  override(performance, "now", (globals) => globals.readMonotonicMs());
  override(process.hrtime, "bigint", (globals) => BigInt(Math.floor(globals.readMonotonicMs() * 1e6)));
  globalThis.Date = new Proxy(Date, {
    construct: (real, args, target) => Reflect.construct(real, args.length === 0 ? [real.now()] : args, target),
  });
  syncBuiltinESMExports();
}

/** Replaces a method for the code within `VirtualGlobals.run`, and returns the replacement. */
function override(
  owner: object,
  name: string,
  virtual: (globals: VirtualGlobals, ...args: unknown[]) => unknown,
): unknown {
  const real = Reflect.get(owner, name) as Callback;
  const replacement = (...args: unknown[]): unknown => {
    const globals = current.getStore();
    return globals === undefined ? real.apply(owner, args) : virtual(globals, ...args);
  };
  Reflect.set(owner, name, replacement);
  return replacement;
}

/** Normalizes a delay to at least one millisecond, as Node does. */
function toDelayMs(delayMs: unknown): number {
  return Math.max(1, Number(delayMs) || 0);
}
