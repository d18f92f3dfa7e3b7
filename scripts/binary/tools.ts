/** Gives the build of the executable a temporary folder, and runs programs that print only when they fail. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

export async function withFolder(work: (folder: string) => Promise<void>): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "storm-lab-binary-"));
  try {
    await work(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

export function runTool(program: string, args: readonly string[], cwd: string): string {
  // On Windows npm is a `.cmd` file, which only a shell starts. The arguments here need no quotes.
  const options = { cwd, encoding: "utf8" } as const;
  const { status, stdout, stderr, error } =
    program === "npm"
      ? spawnSync([program, ...args].join(" "), { ...options, shell: true })
      : spawnSync(program, args, options);
  if (status !== 0) throw new Error(`${program} ${args.join(" ")} failed: ${error?.message ?? `${stdout}${stderr}`}`);
  return stdout;
}
