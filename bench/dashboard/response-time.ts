/** Measures the time from a key press to the terminal's update. */
import type { TestTerminal } from "../../test/tui/terminal.ts";

/** Times a key press until `shown` appears. That text must have no style change in it. */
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
