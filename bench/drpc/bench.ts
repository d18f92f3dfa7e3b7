/**
 * `npm run bench -- drpc [--rounds N] [--quick]` measures the DRPC server without a topology. The server has its own
 * process, a second one fetches and answers calls without computing anything, and a third one makes the calls.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { describeMachine, median, print } from "../kit.ts";

interface Figures {
  readonly callsPerSecond: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
}

const { values } = parseArgs({
  allowPositionals: true,
  options: { rounds: { type: "string", default: "3" }, quick: { type: "boolean", default: false } },
});
const scale = values.quick ? 0.1 : 1;
/** The loads to measure: the number of clients, and the total number of calls. */
const loads: ReadonlyArray<readonly [clients: number, calls: number]> = [
  [1, 20_000 * scale],
  [32, 200_000 * scale],
  [1000, 200_000 * scale],
];
const modes = ["pushed", "asked for, as Storm's spout"] as const;
const program = fileURLToPath(new URL("../../bin/storm-lab.mjs", import.meta.url));
const answerer = fileURLToPath(new URL("answerer.ts", import.meta.url));

print(describeMachine());
const found = new Map<string, Figures[]>();
for (let round = 0; round < Number(values.rounds); round++) for (const mode of modes) await measure(mode);
print(`\n${"".padEnd(46)}${"calls/s".padStart(10)}${"p50 ms".padStart(10)}${"p99 ms".padStart(10)}`);
for (const [name, figures] of found) {
  const formatCell = (figure: keyof Figures, digits: number) =>
    median(figures.map((each) => each[figure]))
      .toFixed(digits)
      .padStart(10);
  print(`${name.padEnd(46)}${formatCell("callsPerSecond", 0)}${formatCell("p50Ms", 3)}${formatCell("p99Ms", 3)}`);
}
print(JSON.stringify(Object.fromEntries(found)));

async function measure(mode: (typeof modes)[number]): Promise<void> {
  const conf = ["drpc.port=0", "drpc.invocations.port=0", "drpc.http.port=-1"].flatMap((setting) => ["-c", setting]);
  const server = start([program, "drpc", "--standalone", "-o", "json", ...conf]);
  const { port, invocationsPort } = JSON.parse(await readFirstLine(server)) as Record<string, number>;
  const answering = start([
    "--conditions=storm-lab-source",
    answerer,
    String(invocationsPort),
    mode === "pushed" ? "push" : "ask",
  ]);
  try {
    await readFirstLine(answering);
    for (const [clients, calls] of loads) {
      const args = ["--server", `127.0.0.1:${port}`, "--clients", String(clients), "--calls", String(calls)];
      const figures = JSON.parse(
        await readFirstLine(start([program, "drpc", "bench", "-o", "json", ...args])),
      ) as Figures;
      const name = `${mode}, ${clients} client${clients === 1 ? "" : "s"}`;
      found.set(name, [...(found.get(name) ?? []), figures]);
    }
  } finally {
    for (const child of [answering, server]) {
      child.kill();
      if (child.exitCode === null && child.signalCode === null) await once(child, "exit");
    }
  }
}

function start(args: readonly string[]): ChildProcess {
  return spawn(process.execPath, args, { cwd: join(tmpdir()), stdio: ["ignore", "pipe", "inherit"] });
}

async function readFirstLine(child: ChildProcess): Promise<string> {
  if (child.stdout === null) throw new Error("it has no output");
  for await (const line of createInterface({ input: child.stdout })) return line;
  throw new Error(`it ended without a word (${child.exitCode ?? child.signalCode})`);
}
