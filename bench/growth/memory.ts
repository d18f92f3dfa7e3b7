/** Measures the memory of this process and its children, and counts each page once. */
import { readdir, readFile } from "node:fs/promises";
import { readMemoryMb } from "../processes.ts";

export async function readPssMb(): Promise<number> {
  const pids = [process.pid, ...(await listChildren(process.pid))];
  const memory = await Promise.all(pids.map(readMemoryMb));
  return memory.reduce((sum, { pss }) => sum + pss, 0);
}

async function listChildren(parent: number): Promise<number[]> {
  const pids = (await readdir("/proc")).map(Number).filter((pid) => pid > 0);
  const parents = await Promise.all(
    pids.map(async (pid) => {
      const text = await readFile(`/proc/${pid}/stat`, "utf8").catch(() => "");
      return Number(text.split(") ")[1]?.split(" ")[1]);
    }),
  );
  return pids.filter((_pid, index) => parents[index] === parent);
}
