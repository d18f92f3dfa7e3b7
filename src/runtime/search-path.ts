/** Looks for programs in the folders of PATH. */
import { delimiter, join } from "node:path";
import type { Runtime } from "./runtime.ts";

export async function isOnPath({ fs, processes }: Runtime, program: string): Promise<boolean> {
  const folders = (processes.environment.PATH ?? "").split(delimiter).filter((folder) => folder !== "");
  const found = await Promise.all(folders.map((folder) => fs.stat(join(folder, program)).catch(() => null)));
  return found.some((stat) => stat !== null);
}
