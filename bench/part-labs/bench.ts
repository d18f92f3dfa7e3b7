/**
 * `npm run bench -- part-labs` does labs 15 and 16 in a pseudo-terminal. It measures the time from `lab start` to the
 * first failing run, and from a save to its result. Each save contains one of the lab's typical mistakes.
 */
import { globSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { partTable } from "../../labs/part-table.ts";
import { createTemporaryDirectory, getStormLabCommand, repositoryRoot } from "../../test/kit/index.ts";
import { TestTerminal } from "../../test/tui/terminal.ts";
import { describeMachine, median, print } from "../kit.ts";

const rounds = 2;

print(describeMachine());
for (const { lab, file, worlds, mistakes } of partTable.slice(0, 2)) {
  await using home = await createTemporaryDirectory();
  const path = home.join(`lab/${file}`);
  const solution = await readFile(globSync(`${repositoryRoot}/labs/??-${lab}/solution/${file}`).join(), "utf8");
  const command = [...getStormLabCommand(), "lab", "start", lab, "--folder", home.join("lab")];
  await using terminal = new TestTerminal(command, { STORM_LAB_HOME: home.path, STORM_LAB_LANG: "en" });
  const measureUntil = async (shown: RegExp, act: () => unknown) => {
    const { promise, resolve } = Promise.withResolvers<void>();
    const startMs = performance.now();
    let output = "";
    const stop = terminal.onOutput((text) => {
      output += text;
      if (shown.test(output)) resolve();
    });
    await Promise.all([promise, act()]);
    stop();
    return performance.now() - startMs;
  };
  const firstMs = (await measureUntil(/Enter/, () => {})) + (await measureUntil(/not yet/, () => terminal.type("\r")));
  const times: number[] = [];
  for (const [index, world] of Object.keys(worlds).entries()) {
    const texts = mistakes
      .filter((mistake) => mistake.world === world)
      .map(({ edits }) => edits.reduce((text, [from, to]) => text.replace(from, to), solution));
    if (index > 0) {
      await writeFile(path, texts[0] ?? "");
      await measureUntil(/not yet/, () => terminal.type("\r"));
    }
    for (const text of [...Array.from({ length: rounds }, () => texts).flat(), solution]) {
      // Save at a random point in the folder's polling interval.
      await sleep(500 + Math.random() * 300);
      times.push(
        await measureUntil(/not yet|no promise was broken/, () => writeFile(path, `${text}// ${times.length}\n`)),
      );
    }
  }
  const p95 = times.toSorted((a, b) => a - b)[Math.ceil(times.length * 0.95) - 1] ?? Number.NaN;
  const saves = `${times.length} saves: ${median(times).toFixed(0)} ms (p50), ${p95.toFixed(0)} ms (p95)`;
  print(`${lab}: first failing run after ${firstMs.toFixed(0)} ms; ${saves}`);
}
print("\ngoal: first failing run ≤ 10 s; p95 ≤ 2 s");
