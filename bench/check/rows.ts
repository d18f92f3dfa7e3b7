/** The commands that `npm run bench -- check` measures, with their files. */
import { appendFile, cp, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import type { CheckReport } from "../../src/index.ts";
import { createRealRuntime, getSelfCommand, Scope } from "../../src/runtime/index.ts";
import { loadSql, readSqlFiles, startPrivateServer } from "../../src/services/servers.ts";
import { repositoryRoot } from "../../test/kit/index.ts";

/** The times of one command, in seconds. */
export interface Times {
  readonly processor: number;
  readonly clock: number;
}

export interface Row {
  readonly name: string;
  readonly args: readonly string[];
  /** A shorter command that fills the same caches. Default: `args`. */
  readonly warmUp?: readonly string[];
  /** The only baseline commit for which this row is measured. Default: any commit. */
  readonly before?: string;
  /** The build that runs the commands of `prepare`. Default: "now". */
  readonly preparedBy?: "before" | "now";
  /** The maximum acceptable ratios to the baseline. */
  readonly goals: Partial<Times>;
  prepare(
    folder: string,
    stormLab: (...args: string[]) => Promise<unknown>,
    resources: AsyncDisposableStack,
  ): Promise<unknown>;
  /** Called before each measured command. */
  change?(folder: string): Promise<void>;
  /** Extracts the result, which must be identical in every run of both builds. */
  readResult(stdout: string, folder: string, build: "before" | "now"): string | Promise<string>;
}

const check = ["--output", "json", "check"];
const textLines = 200;

export function listRows(submissions: number): Row[] {
  const prepare: Row["prepare"] = (_, stormLab) => stormLab("new", "java", "words");
  return [
    {
      name: "typescript-check",
      args: [...check, "topology.ts", "--input", "text.txt"],
      goals: { processor: 1 },
      prepare: writeWordCount,
      readResult: readVerdicts,
    },
    {
      name: "java-check",
      args: [...check, "words"],
      warmUp: [...check, "--seed", "0", "words"],
      goals: { processor: 0.25, clock: 0.45 },
      prepare,
      readResult: readVerdicts,
    },
    createMysqlRow(),
    {
      name: "java-grade",
      args: ["grade", "lab", "submissions"],
      warmUp: ["grade", "lab", "unreadable"],
      // The earlier build creates the lab, because both builds can grade a lab made from its template.
      preparedBy: "before",
      goals: { processor: 0.5 },
      prepare: async (folder, stormLab) => {
        await stormLab("new", "lab", "lab", "--in", "java");
        await writeSubmissions(folder, submissions);
      },
      change: (folder) => rm(join(folder, "grades"), { recursive: true, force: true }),
      readResult: readPoints,
    },
    { name: "java-local", args: ["local", "words"], goals: { clock: 0.25 }, prepare, readResult: readCounts },
    {
      name: "java-edit",
      args: ["local", "."],
      goals: { clock: 0.45 },
      prepare: (folder) => cp(join(import.meta.dirname, "storm-1"), folder, { recursive: true }),
      change: (folder) => appendFile(join(folder, "src", "main", "java", "word-count.java"), "// An edit.\n"),
      readResult: readCounts,
    },
  ];
}

/**
 * Creates the row that checks a Kafka-to-MySQL topology. The earlier commit prints no verdict for this topology, and
 * writes to an external MySQL server, whose CPU time is not counted.
 */
function createMysqlRow(): Row {
  const args = [...check, "--yes", "--topic", "meals=meals.csv", ".", "batch"];
  return {
    name: "java-mysql",
    before: "34fcf12c",
    args,
    goals: { processor: 0.35 },
    prepare: async (folder, _, resources) => {
      await cp(join(repositoryRoot, "test", "corpus", "kafka", "mysql"), folder, { recursive: true });
      const runtime = createRealRuntime({ name: "bench", self: { command: getSelfCommand() } });
      const scope = resources.use(new Scope(runtime));
      const endpoint = await startPrivateServer(runtime, scope, {
        server: "mysql",
        folder: `${folder}-server`,
        signal: scope.signal,
      });
      for (const file of await readSqlFiles(runtime, [join(folder, "school.sql")]))
        await loadSql(runtime, endpoint, file, null);
      args.push(`jdbc:mysql://127.0.0.1:${endpoint.port}/school`);
    },
    readResult: (stdout, _, build) => {
      const { verdict } = JSON.parse(stdout) as CheckReport;
      return verdict === (build === "now" ? "fails" : "unknown") ? "as expected" : "";
    },
  };
}

async function writeWordCount(folder: string): Promise<void> {
  const lab = join(repositoryRoot, "labs", "02-word-count");
  const text = brotliDecompressSync(await readFile(join(lab, "text", "text.txt.br"))).toString();
  const lines = text.split("\n").filter((line) => line.trim() !== "");
  await cp(join(lab, "solution"), folder, { recursive: true });
  await writeFile(join(folder, "text.txt"), `${lines.slice(0, textLines).join("\n")}\n`);
}

/** Writes correct submissions. Each has a unique comment, so that no two share a cache entry. */
async function writeSubmissions(folder: string, count: number): Promise<void> {
  // For the warm-up: this folder has no valid submission, so grading it runs only the lab's solution.
  await mkdir(join(folder, "unreadable", "empty"), { recursive: true });
  for (let student = 1; student <= count; student++) {
    const own = join(folder, "submissions", `student-${student}`);
    for (const part of ["starter", "solution"]) await cp(join(folder, "lab", part), own, { recursive: true });
    await appendFile(join(own, "src", "main", "java", "org", "example", "OrderSpout.java"), `// ${student}\n`);
  }
}

function readVerdicts(stdout: string): string {
  return (JSON.parse(stdout) as CheckReport).properties.map(({ verdict }) => verdict).join();
}

async function readPoints(_: string, folder: string): Promise<string> {
  const table = await readFile(join(folder, "grades", "grades.csv"), "utf8");
  const [heading = [], ...rows] = table
    .trim()
    .split(/\r?\n/)
    .map((line) => line.split(","));
  return rows
    .map((row) => row[heading.indexOf("points")] ?? "")
    .join(" ")
    .trim();
}

/** Returns the greatest count of each word in the maps that a bolt has printed. */
function readCounts(stdout: string): string {
  const counts = new Map<string, number>();
  for (const [, word = "", count] of stdout.matchAll(/([^\s{=]+)=(\d+)[,}]/g))
    counts.set(word, Math.max(Number(count), counts.get(word) ?? 0));
  return [...counts].map(String).sort().join(" ");
}
