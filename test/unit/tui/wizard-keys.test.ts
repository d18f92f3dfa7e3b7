/** Tests how keys go from the terminal to the wizard's prompts. */
import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import { describe, it } from "node:test";
import type { Timers } from "../../../src/runtime/index.ts";
import { KeyRouter, type TerminalInput } from "../../../src/tui/wizard/key-router.ts";

describe("the wizard's key reader", () => {
  it("passes typed-ahead input to the question that it is meant for", () => {
    const harness = new PromptHarness();
    harness.press("a\rb\r");
    assert.deepEqual(harness.openPrompt(), ["a", "\r"]);
    assert.deepEqual(harness.openPrompt(), ["b", "\r"]);
    assert.deepEqual(harness.openPrompt(), []);
  });

  it("distinguishes esc from an arrow key, even when the sequence arrives in two chunks", () => {
    const harness = new PromptHarness();
    const seen = harness.openPrompt();
    harness.press("\u001b");
    harness.press("[B");
    assert.deepEqual(seen, ["\u001b[B"]);
    harness.press("\u001b");
    assert.deepEqual(harness.ends, []);
    harness.passTime();
    assert.deepEqual(harness.ends, ["back"]);
    assert.deepEqual(seen, ["\u001b[B"]);
  });

  it("ends a prompt on ? or Ctrl-C, and lets Ctrl-C overtake queued input", () => {
    const harness = new PromptHarness();
    const seen = harness.openPrompt();
    harness.press("a?");
    assert.deepEqual([seen, harness.ends], [["a"], ["help"]]);
    harness.press("x\ry\u0003");
    assert.deepEqual(harness.openPrompt(), []);
    assert.deepEqual(harness.ends, ["help", "interrupted"]);
  });

  it("leaves raw mode and removes its listener when it is closed", () => {
    const harness = new PromptHarness();
    assert.equal(harness.raw, true);
    harness.keys.close();
    assert.equal(harness.raw, false);
    assert.equal(harness.input.listenerCount("data"), 0);
  });
});

/** A keyboard and a clock that the test controls. */
class PromptHarness {
  readonly input = new EventEmitter();
  readonly ends: string[] = [];
  raw = false;
  readonly keys: KeyRouter;
  #due: Array<() => void> = [];

  constructor() {
    const setRawMode = (on: boolean): void => {
      this.raw = on;
    };
    const input: TerminalInput = Object.assign(this.input, { setRawMode, resume: () => {}, pause: () => {} });
    const after = (_: number, callback: () => void) => {
      this.#due.push(callback);
      return { cancel: () => (this.#due = this.#due.filter((one) => one !== callback)) };
    };
    const timers = { after, soon: (callback: () => void) => callback() } as unknown as Timers;
    this.keys = new KeyRouter(input, timers);
  }

  press(text: string): void {
    this.input.emit("data", new TextEncoder().encode(text));
  }

  /** Opens a prompt, and returns the list of what it gets. */
  openPrompt(): string[] {
    const seen: string[] = [];
    const prompt = new EventEmitter();
    prompt.on("data", (bytes: Uint8Array) => seen.push(new TextDecoder().decode(bytes)));
    this.keys.feed(prompt, (how) => this.ends.push(how));
    return seen;
  }

  passTime(): void {
    for (const callback of this.#due.splice(0)) callback();
  }
}
