/** Finds the user's text editor. */
import { isOnPath, type Runtime, systemFeatures } from "../../runtime/index.ts";
import { splitWords } from "../keys.ts";

export interface Editor {
  readonly program: string;
  /** The arguments before the file name. */
  readonly args: readonly string[];
  /** True for a graphical editor, which does not take over the terminal. */
  readonly hasWindow: boolean;
}

/** The editors in order of preference. nano is easiest for beginners, and a minimal CentOS has only vi. */
const terminalEditors = ["nano", "vim", "vi"];

/** Returns the editor from VISUAL or EDITOR, else an installed default, else null. */
export async function findEditor(runtime: Runtime): Promise<Editor | null> {
  const { VISUAL, EDITOR } = runtime.processes.environment;
  const named = VISUAL || EDITOR || "";
  // Best effort: the value may be an unquoted path with spaces, or a command line, for which `stat` may fail.
  const isPath = (await runtime.fs.stat(named).catch(() => null))?.kind === "file";
  const [program, ...args] = isPath ? [named] : splitWords(named);
  if (program !== undefined) return { program, args, hasWindow: false };
  if (!systemFeatures.hasPosixTools) return { program: "notepad", args: [], hasWindow: true };
  for (const each of terminalEditors)
    if (await isOnPath(runtime, each)) return { program: each, args: [], hasWindow: false };
  return null;
}
