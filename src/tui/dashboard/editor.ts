/** Finds the user's text editor. */
import { isOnPath, type Runtime, systemFeatures } from "../../runtime/index.ts";
import { splitWords } from "../keys.ts";

export interface Editor {
  readonly program: string;
  /** They stand before the file. */
  readonly args: readonly string[];
  /** True means that it opens a window, and leaves the terminal to the dashboard. */
  readonly hasWindow: boolean;
}

/** nano shows its keys, so it suits a beginner best. A minimal CentOS has only vi. */
const terminalEditors = ["nano", "vim", "vi"];

/** Returns the editor of VISUAL or EDITOR, or else one of the system. Null means that there is none. */
export async function findEditor(runtime: Runtime): Promise<Editor | null> {
  const { VISUAL, EDITOR } = runtime.processes.environment;
  const named = VISUAL || EDITOR || "";
  // Best effort: a path with spaces often comes without quotes, but a command line need not be a valid path.
  const isPath = (await runtime.fs.stat(named).catch(() => null))?.kind === "file";
  const [program, ...args] = isPath ? [named] : splitWords(named);
  if (program !== undefined) return { program, args, hasWindow: false };
  if (!systemFeatures.hasPosixTools) return { program: "notepad", args: [], hasWindow: true };
  for (const each of terminalEditors)
    if (await isOnPath(runtime, each)) return { program: each, args: [], hasWindow: false };
  return null;
}
