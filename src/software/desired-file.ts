/** A file that a plan writes. */
import { type Runtime, systemFeatures } from "../runtime/index.ts";

export interface DesiredFile {
  readonly path: string;
  readonly text: string;
  readonly executable?: boolean;
  /** True means that the file contains a secret, so only its owner may read it. */
  readonly isPrivate?: true;
}

export function makeExecutable(runtime: Runtime, paths: readonly string[]): Promise<void> {
  return changeMode(runtime, "755", paths);
}

export function makePrivate(runtime: Runtime, path: string): Promise<void> {
  return changeMode(runtime, "600", [path]);
}

/** Denies other users access to the folder, regardless of the modes of the files inside. */
export function makeFolderPrivate(runtime: Runtime, path: string): Promise<void> {
  return changeMode(runtime, "700", [path]);
}

async function changeMode(runtime: Runtime, mode: string, paths: readonly string[]): Promise<void> {
  if (paths.length === 0 || !systemFeatures.hasFileModes) return;
  const child = await runtime.processes.spawn({ program: "chmod", args: [mode, ...paths] });
  await child.exited;
}
