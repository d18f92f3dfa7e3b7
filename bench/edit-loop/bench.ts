/**
 * `npm run bench -- edit-loop [--before CHECKOUT] [--rounds N] [--only WORD]` measures the time from saving a change to
 * seeing the new result in a terminal. It compares `storm-lab dev` with the equivalent manual commands, excluding the
 * time to type them. `--before` selects a built checkout that runs the manual commands on a separate cluster. It needs
 * Java 17 and Maven.
 */
import { copyFile, mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { describeMachine, median, print } from "../kit.ts";
import { topologyName, writeJava, writeTypeScript } from "./projects.ts";
import { Terminal } from "./terminal.ts";

interface Case {
  readonly title: string;
  /** The maximum acceptable ratio of the time with `dev` to the time with manual commands. */
  readonly goal: number;
  readonly file: string;
  readonly write: (text: string) => string;
  /** The command lines to run without `dev`. The last command shows the result. */
  readonly typed: readonly string[];
  readonly dev: string;
  /** The time that an edit takes. */
  readonly editMs: number;
}

const root = join(import.meta.dirname, "..", "..");
const { values } = parseArgs({
  allowPositionals: true,
  options: {
    before: { type: "string", default: root },
    rounds: { type: "string", default: "5" },
    only: { type: "string", default: "" },
  },
});
const kill = `storm-lab kill ${topologyName} -w 0`;
const logs = `storm-lab logs ${topologyName} --follow`;
const java = { file: "src/main/java/Edited.java", editMs: 8000 };
const javaLocal = { ...java, goal: 0.3, typed: ["mvn package", "storm-lab local target/word-count.jar Edited"] };
const cases: readonly Case[] = [
  {
    ...{ title: "TypeScript, on the cluster", goal: 0.3, file: "topology.mts", write: writeTypeScript, editMs: 4000 },
    typed: [kill, "storm-lab submit topology.mts", logs],
    dev: "storm-lab dev topology.mts --cluster",
  },
  { ...javaLocal, title: "Java, local", write: (text) => writeJava(text, false), dev: "storm-lab dev ." },
  { ...javaLocal, title: "Java, own LocalCluster", write: (text) => writeJava(text, true), dev: "storm-lab dev ." },
  {
    ...{ ...java, title: "Java, on the cluster", goal: 0.5, write: (text) => writeJava(text, false) },
    typed: ["mvn package", kill, "storm-lab submit target/word-count.jar Edited", logs],
    dev: "storm-lab dev . --cluster",
  },
];

print(describeMachine());
print(`\n${"".padEnd(28)}${"typed, s".padStart(22)}${"dev, s".padStart(22)}  ratio  goal`);
const folder = await mkdtemp(join(tmpdir(), "storm-lab-bench-"));
try {
  for (const each of cases.filter(({ title }) => title.includes(values.only))) {
    const typed = await measure(each, "typed");
    const dev = await measure(each, "dev");
    const ratio = median(dev) / median(typed);
    const verdict = `${ratio.toFixed(2).padStart(7)}  ≤ ${each.goal} ${ratio <= each.goal ? "✓" : "✗"}`;
    print(`${each.title.padEnd(28)}${formatSpread(typed)}${formatSpread(dev)}${verdict}`);
  }
} finally {
  await rm(folder, { recursive: true, force: true });
}

/** Returns the milliseconds of each round. A first round, which may download and fill caches, does not count. */
async function measure(each: Case, way: "typed" | "dev"): Promise<number[]> {
  const cwd = await mkdtemp(join(folder, "project-"));
  const program = [process.execPath, join(resolve(way === "dev" ? root : values.before), "bin", "storm-lab.mjs")];
  const env = { ...process.env, STORM_LAB_HOME: join(folder, way), STORM_LAB_CLUSTER: "", STORM_LAB_LANG: "en" };
  const start = (line: string) =>
    new Terminal(
      line.split(" ").flatMap((word) => (word === "storm-lab" ? program : [word])),
      { cwd, env },
    );
  const save = (round: number) => writeFile(join(cwd, each.file), each.write(`number-${round}.`));
  await mkdir(dirname(join(cwd, each.file)), { recursive: true });
  await copyFile(join(root, "labs", "projects", "java", "pom.xml"), join(cwd, "pom.xml"));
  await save(0);
  const hasCluster = each.dev.includes("--cluster");
  try {
    if (hasCluster) await start("storm-lab init --yes --ports free --up").waitForSuccess();
    await using dev = way === "dev" ? start(each.dev) : null;
    const times: number[] = [];
    for (let round = 0; round <= Number(values.rounds); round++) {
      const startMs = performance.now();
      if (round > 0) await save(round);
      const lines = dev === null ? each.typed.filter((line) => round > 0 || line !== kill) : [];
      for (const line of lines.slice(0, -1)) await start(line).waitForSuccess();
      {
        await using last = dev === null ? start(lines.at(-1) ?? "") : null;
        await (dev ?? last)?.waitFor(`result number-${round}.`);
        if (round > 0) times.push(performance.now() - startMs);
      }
      await sleep(each.editMs);
    }
    return times;
  } finally {
    if (hasCluster) await start("storm-lab down --all --yes").waitForSuccess();
  }
}

function formatSpread(all: readonly number[]): string {
  const [middle, least, most] = [median(all), Math.min(...all), Math.max(...all)].map((ms) => (ms / 1000).toFixed(2));
  return `${middle} (${least}–${most})`.padStart(22);
}
