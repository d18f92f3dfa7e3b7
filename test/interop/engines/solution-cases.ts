/**
 * Runs solutions of the labs unchanged. The engine contract already has those of labs 2, 3, 6 and 18 in TypeScript.
 * STORM_LAB_EVERY_LAB=1 runs all solutions.
 */
import { assertEvery, isSoak, timeouts, waitForOutput } from "../../kit/index.ts";
import { readSolution } from "../labs/java-labs.ts";
import { type JavaSolution, javaSolutions } from "../labs/java-solution-table.ts";
import { assertJavaSolution } from "../labs/run-java-solution.ts";
import { assertSolution, findPrograms } from "../labs/run-solution.ts";
import type { Engine } from "./engine.ts";
import type { EngineCases } from "./engine-contract.ts";

const runsEveryLab = process.env.STORM_LAB_EVERY_LAB === "1";
const javaTitle = "lab drpc in Java (exclamation-drpc)";
const defaultTitles = isSoak ? ["acking/topology.ts", "trending/topology.ts", javaTitle] : [javaTitle];

export async function listSolutionCases(): Promise<EngineCases> {
  const cases = new Map<string, EngineCases[string]>();
  for (const program of await findPrograms()) cases.set(program.id, (engine) => assertSolution(engine, program));
  for (const solution of javaSolutions)
    cases.set(`lab ${solution.lab} in Java (${solution.topology})`, (engine) => checkJavaSolution(engine, solution));
  assertEvery(defaultTitles, (title) => cases.has(title));
  const selected = [...cases].filter(([title]) => runsEveryLab || defaultTitles.includes(title));
  return Object.fromEntries(selected.map(([title, check]) => [`the solution of ${title} gives its results`, check]));
}

async function checkJavaSolution(engine: Engine, solution: JavaSolution): Promise<void> {
  const { lab } = engine;
  const run = (cwd: string, args: readonly string[]) => waitForOutput(lab.startIn(cwd, args), timeouts.job);
  const student = { folder: lab.directory.path, home: lab.home, run };
  await assertJavaSolution(student, solution, await readSolution(solution.lab));
  await engine.waitForNoWorkers();
}
