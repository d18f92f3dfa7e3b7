/** Finds the workers that a supervisor of Apache Storm has started. */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { eventually, timeouts } from "../kit/index.ts";

/** Returns the process ids that the supervisor has recorded for its workers. */
export async function listWorkerPids(home: string): Promise<number[]> {
  const workers = join(home, "local", "workers");
  const ids = await readdir(workers).catch((): string[] => []);
  const pids = await Promise.all(ids.map((id) => readdir(join(workers, id, "pids")).catch((): string[] => [])));
  return pids.flat().map(Number);
}

async function belongsToHome(home: string, pid: number): Promise<boolean> {
  const command = await readFile(`/proc/${pid}/cmdline`, "utf8").catch(() => "");
  return command.includes(home);
}

/** Ends the workers with the test. Otherwise they would outlive their supervisor. */
export function killWorkersOnDispose(home: string): AsyncDisposable {
  return {
    async [Symbol.asyncDispose]() {
      for (const pid of await listWorkerPids(home)) {
        if (!(await belongsToHome(home, pid))) continue;
        try {
          process.kill(pid, "SIGKILL");
        } catch {
          // A component exits by itself after its worker exits.
        }
        await eventually(
          async () => !(await belongsToHome(home, pid)) || undefined,
          timeouts.command,
          `the end of worker ${pid}`,
        );
      }
    },
  };
}
