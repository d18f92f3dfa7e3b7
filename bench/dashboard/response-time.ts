/** Measures how soon a key has its effect on a terminal. */
import type { TestTerminal } from "../../test/tui/terminal.ts";

/** `shown` must be written in one style. */
export async function measureResponseMs(terminal: TestTerminal, key: string, shown: string): Promise<number> {
  const { promise, resolve } = Promise.withResolvers<number>();
  const startMs = performance.now();
  let output = "";
  const stop = terminal.onOutput((text) => {
    output += text;
    if (output.includes(shown)) resolve(performance.now() - startMs);
  });
  terminal.type(key);
  const ms = await promise;
  stop();
  return ms;
}
