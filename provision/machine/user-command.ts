/**
 * Puts the command `storm-lab` on a user's PATH, or removes it. It needs no root: the command is a script in
 * `~/.local/bin` or `~/bin`. If neither folder is on the PATH, one line in the shell's startup file adds the first. On
 * Windows it is a `.cmd` file in a folder of the user that is on the PATH already.
 */

import {
  defineError,
  exitCodes,
  formatBatchFile,
  pathFileError,
  quoteShellArg,
  type StormLabError,
  shellKind,
  suggest,
  verbatim,
} from "../../src/platform/base/index.ts";
import { dirname, join, resolve } from "../../src/platform/base/paths.ts";
import { type FileSystem, listPathFolders } from "../../src/runtime/index.ts";

/** The user's environment variables. HOME, PATH, SHELL, ZDOTDIR, XDG_CONFIG_HOME, APPDATA and LOCALAPPDATA are read. */
export type ShellEnvironment = Readonly<Record<string, string | undefined>> & { readonly HOME: string };

/** What `addUserCommand` will write. */
export interface UserCommandPlan {
  /** The user's home folder. */
  readonly home: string | undefined;
  /** The script `storm-lab`. */
  readonly file: string;
  /**
   * The line that puts the script's folder on the PATH, and the file that gets it.
   * Null means that the folder is on the PATH already.
   */
  readonly startup: { readonly file: string; readonly line: string } | null;
}

const isBatchFile = shellKind === "windows";
/** The marker at the start of the script's second line. A file without it was not written by storm-lab. */
const scriptNote = "storm-lab path remove deletes this file.";
const scriptMark = isBatchFile ? `rem ${scriptNote}\r` : `# ${scriptNote}`;
const lineMark = " # storm-lab path remove deletes this line";
const scriptMode = 0o755;

/** Plans the installation. Throws SL-PATH-TAKEN if a file that storm-lab did not write has the script's name. */
export async function planUserCommand(
  fs: FileSystem,
  environment: ShellEnvironment,
  platform: string,
): Promise<UserCommandPlan> {
  const onPath = listPathFolders(environment).map((folder) => resolve(folder));
  const [usual, other] = listScripts(environment);
  const reachable = [usual, other].find((script) => onPath.includes(dirname(script)));
  const file = reachable ?? usual;
  if (isBatchFile && reachable === undefined) throw noFolderError(dirname(usual));
  if ((await exists(fs, file)) && !(await isOwnScript(fs, file))) throw takenError(file);
  return {
    file,
    home: environment.HOME,
    startup: reachable === undefined ? await planStartup(fs, environment, platform) : null,
  };
}

/**
 * Writes the script, which starts `command`: Node and storm-lab's launcher, or the executable. Calling it again
 * replaces the script, but does not duplicate the line in the shell's startup file.
 */
export async function addUserCommand(fs: FileSystem, plan: UserCommandPlan, command: readonly string[]): Promise<void> {
  const { file, startup } = plan;
  await fs.makeDirectory(dirname(file));
  await writeAtomically(fs, file, Buffer.from(formatScript(command, plan.home)), scriptMode);
  if (startup === null) return;
  const before = await readBytesAsText(fs, startup.file);
  if (before.split("\n").includes(startup.line + lineMark)) return;
  await fs.makeDirectory(dirname(startup.file));
  const handle = await fs.open(startup.file, "append");
  const separator = before === "" || before.endsWith("\n") ? "" : "\n";
  await handle
    .write(Buffer.from(`${separator}${startup.line}${lineMark}\n`), before.length)
    .finally(() => handle.close());
}

/**
 * Removes what `addUserCommand` has written, from the startup files of all shells. Returns the files that were changed
 * or removed.
 */
export async function removeUserCommand(fs: FileSystem, environment: ShellEnvironment): Promise<string[]> {
  const changed: string[] = [];
  for (const file of listScripts(environment)) {
    if (!(await isOwnScript(fs, file))) continue;
    await fs.remove(file);
    changed.push(file);
  }
  for (const file of Object.values(listStartupFiles(environment))) {
    const before = await readBytesAsText(fs, file);
    const lines = before.split(/(?<=\n)/);
    const rest = lines.filter((line) => !line.trimEnd().endsWith(lineMark)).join("");
    if (rest === before) continue;
    // The file may be a symbolic link into a dotfiles repository, so write to its target.
    const target = await fs.realPath(file);
    const folder = await fs.realPath(dirname(file));
    if (rest === "" && dirname(target ?? file) === folder) await fs.remove(file);
    else await writeAtomically(fs, target ?? file, Buffer.from(rest, "latin1"), (await fs.stat(target ?? file))?.mode);
    changed.push(file);
  }
  return changed;
}

/**
 * Lists the possible paths of the script. On Windows, both folders are normally on the PATH: Windows 10 adds
 * WindowsApps, and Node's installer adds npm.
 */
function listScripts({
  HOME: home,
  LOCALAPPDATA = "",
  APPDATA = "",
}: ShellEnvironment): [usual: string, other: string] {
  if (isBatchFile)
    return [join(LOCALAPPDATA, "Microsoft/WindowsApps/storm-lab.cmd"), join(APPDATA, "npm/storm-lab.cmd")];
  return [join(home, ".local", "bin", "storm-lab"), join(home, "bin", "storm-lab")];
}

function listStartupFiles({ HOME: home, ZDOTDIR, XDG_CONFIG_HOME }: ShellEnvironment) {
  return {
    bash: join(home, ".bashrc"),
    bashLogin: join(home, ".bash_profile"),
    zsh: join(ZDOTDIR || home, ".zshrc"),
    fish: join(XDG_CONFIG_HOME || join(home, ".config"), "fish", "conf.d", "storm-lab.fish"),
    other: join(home, ".profile"),
  };
}

async function planStartup(fs: FileSystem, environment: ShellEnvironment, platform: string) {
  const files = listStartupFiles(environment);
  const shell = environment.SHELL?.split("/").at(-1);
  if (shell === "fish") return { file: files.fish, line: "set -gx PATH $HOME/.local/bin $PATH" };
  const line = 'export PATH="$HOME/.local/bin:$PATH"';
  if (shell === "zsh") return { file: files.zsh, line };
  if (shell === "bash" && platform !== "darwin") return { file: files.bash, line };
  // A terminal of macOS starts a login shell. Bash then reads .profile only if there is no .bash_profile.
  return { file: shell === "bash" && (await exists(fs, files.bashLogin)) ? files.bashLogin : files.other, line };
}

function formatScript(command: readonly string[], home: string | undefined): string {
  if (isBatchFile) return formatBatchFile(scriptNote, command, home);
  const quoted = command.map(quoteShellArg);
  const program = command.length === 1 ? "./storm-lab" : "bin/storm-lab.mjs";
  return `#!/bin/sh
${scriptMark}
for file in ${quoted.join(" ")}; do
  [ -e "$file" ] && continue
  printf '%s\\n' "storm-lab was moved or removed: $file is missing. In its new folder, type: ${program} path add" \\
    "storm-lab 已被移动或删除：找不到 $file。请在它的新文件夹里输入：${program} path add" >&2
  exit 127
done
exec ${quoted.join(" ")} "$@"
`;
}

async function exists(fs: FileSystem, path: string): Promise<boolean> {
  return (await fs.stat(path)) !== null;
}

async function isOwnScript(fs: FileSystem, file: string): Promise<boolean> {
  const stat = await fs.stat(file);
  // Skip large files, because the 100 MB executable has the same name.
  if (stat?.kind !== "file" || stat.size > 65_536) return false;
  return (await readBytesAsText(fs, file)).split("\n")[1] === scriptMark;
}

/** Reads a file as Latin-1, so that GBK content can be written back unchanged. A missing file reads as empty. */
async function readBytesAsText(fs: FileSystem, file: string): Promise<string> {
  return (await exists(fs, file)) ? Buffer.from(await fs.readFile(file)).toString("latin1") : "";
}

async function writeAtomically(fs: FileSystem, file: string, bytes: Uint8Array, mode?: number): Promise<void> {
  const temporary = `${file}.storm-lab-new`;
  try {
    await fs.writeFile(temporary, bytes, mode);
    await fs.rename(temporary, file);
  } finally {
    await fs.remove(temporary);
  }
}

const takenError = defineError({
  code: "SL-PATH-TAKEN",
  meaning: {
    en: "~/.local/bin or ~/bin contains a file named storm-lab that was not created by `storm-lab path add`.",
    zh: "~/.local/bin 或 ~/bin 中已有名为 storm-lab 的文件，且不是由 `storm-lab path add` 创建的。",
  },
  hint: {
    en: "Keep that program, or move it elsewhere and run `storm-lab path add` again.",
    zh: "请保留该程序，或将其移走后重新运行 `storm-lab path add`。",
  },
  exitCode: exitCodes.conflict,
  describe: (file: string) => ({
    what: { en: `${file} already exists`, zh: `${file} 已存在` },
    why: { en: "storm-lab only replaces files that it created", zh: "storm-lab 只会替换由它创建的文件" },
    hint: isBatchFile
      ? suggest({ en: "rename that file, then run `{0}`", zh: "请重命名该文件，然后运行 `{0}`" }, "storm-lab path add")
      : suggest(
          verbatim("{0} && {1}"),
          `mv ${quoteShellArg(file)} ${quoteShellArg(`${file}.old`)}`,
          "storm-lab path add",
        ),
  }),
});

function noFolderError(folder: string): StormLabError {
  return pathFileError({
    what: { en: `${folder} is not on your PATH`, zh: `${folder} 不在你的 PATH 里` },
    why: { en: "storm-lab does not change Windows settings", zh: "storm-lab 不修改 Windows 的设置" },
    hint: suggest(
      {
        en: 'search the Start menu for "environment variables" and add that folder to Path, then run `{0}` in a new terminal',
        zh: "请在开始菜单中搜索“环境变量”，将该文件夹加入 Path，然后在新的终端中运行 `{0}`",
      },
      "storm-lab path add",
    ),
  });
}
