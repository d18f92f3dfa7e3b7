/** Measures what a student waits for in a lab. */
import { join } from "node:path";
import { BenchCluster } from "../cluster/lab.ts";
import type { Figures } from "../comparison.ts";
import { checkout } from "../kit.ts";
import { Terminal } from "./terminal.ts";

const checked = join(checkout, "test/corpus/typescript/saved-totals.ts");

export async function measureLab(executable: string): Promise<Figures> {
  await using cluster = await BenchCluster.make(executable);
  const checkSeconds = await measureSeconds(() => cluster.run("check", checked));
  await cluster.run("up", "--ports", "free");
  await cluster.run("lab", "start", "1", "--manual");
  await using terminal = new Terminal([executable, "dashboard"], { cwd: cluster.home, env: cluster.env });
  await terminal.waitFor("live");
  terminal.type("7");
  await terminal.waitFor("Passed");
  const nextSeconds = await measureSeconds(() => {
    terminal.type("n");
    return terminal.waitFor("submit topology.ts");
  });
  return { "check of a TypeScript topology, s": checkSeconds, "a lab's next step in the dashboard, s": nextSeconds };
}

async function measureSeconds(run: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await run();
  return (performance.now() - startMs) / 1000;
}
