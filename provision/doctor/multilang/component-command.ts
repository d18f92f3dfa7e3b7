/** Finds the command that runs a component's file, as a ShellBolt or ShellSpout would name it. */

import {
  defineError,
  exitCodes,
  fileMissingError,
  pythonProgram,
  quoteTypedArg,
  type StormLabError,
  suggestCommand,
} from "../../../src/platform/base/index.ts";
import { basename, dirname, extname, resolve } from "../../../src/platform/base/paths.ts";
import type { Runtime } from "../../../src/runtime/index.ts";
import type { ComponentToExamine } from "./examiner.ts";

/** The interpreter command for each file extension. */
const programs: Readonly<Record<string, string>> = {
  ".py": pythonProgram,
  ".rb": "ruby",
  ".js": "node",
  ".mjs": "node",
  ".cjs": "node",
  ".php": "php",
  ".pl": "perl",
};

/**
 * Resolves a component's command. `file` is a script, which runs in its folder, or a folder in which `program` runs.
 * `program` is the program with its arguments. Without it, the file's extension or first line decides. Throws
 * SL-DOCTOR-NO-PROGRAM and SL-FILE-MISSING.
 */
export async function resolveCommand(
  { fs }: Runtime,
  file: string,
  program: readonly string[],
): Promise<Pick<ComponentToExamine, "argv" | "folder" | "role">> {
  const path = resolve(file);
  const stat = await fs.stat(path);
  if (stat === null) throw noFileError(path);
  if (stat.kind === "directory") {
    if (program.length === 0) throw noProgramError(file, true);
    return { argv: program, folder: path, role: detectRole(program.join(" ")) };
  }
  const text = new TextDecoder().decode(await fs.readFile(path));
  const own = programs[extname(path)];
  let args = program;
  if (program.length === 0) args = own === undefined ? parseShebang(text) : [own];
  if (args.length === 0) throw noProgramError(file, false);
  return { argv: [...args, basename(path)], folder: dirname(path), role: detectRole(text) };
}

/** Reads `#!/usr/bin/env python3` as the system does. */
function parseShebang(text: string): string[] {
  const [, line = ""] = /^#!\s*(\S.*)/.exec(text) ?? [];
  const args = line.trim().split(/\s+/).filter(Boolean);
  return args[0]?.endsWith("/env") === true ? args.slice(1) : args;
}

function detectRole(text: string): ComponentToExamine["role"] {
  return /spout/i.test(text) && !/bolt/i.test(text) ? "spout" : "bolt";
}

function noFileError(path: string): StormLabError {
  return fileMissingError({
    what: { en: `there is no file ${path}`, zh: `没有文件 ${path}` },
    why: { en: "the path is wrong, or relative to another folder", zh: "路径写错了，或相对路径的起点不对" },
    hint: { en: "give the path of your spout's or bolt's script", zh: "指定你的 spout 或 bolt 脚本的路径" },
  });
}

const noProgramError = defineError({
  code: "SL-DOCTOR-NO-PROGRAM",
  meaning: {
    en: "The doctor was given a component's script, and cannot tell which program runs it.",
    zh: "doctor 无法判断该用哪个程序运行这个组件脚本。",
  },
  hint: {
    en: "Name it: storm-lab doctor multilang split.py -- python3.",
    zh: "指定程序：storm-lab doctor multilang split.py -- python3。",
  },
  exitCode: exitCodes.usage,
  describe: (file: string, isFolder: boolean) => ({
    what: { en: `cannot tell which program runs ${file}`, zh: `看不出用哪个程序运行 ${file}` },
    why: isFolder
      ? {
          en: "it is a folder, so the command must name the program and the script in it",
          zh: "它是文件夹，所以命令里必须写出程序和其中的脚本",
        }
      : {
          en: "its file extension is unknown, and it does not begin with a line such as #!/usr/bin/env python3",
          zh: "无法识别文件的扩展名，第一行也不是 #!/usr/bin/env python3 这样的写法",
        },
    hint: suggestCommand(
      `storm-lab doctor multilang ${quoteTypedArg(file)} ${quoteTypedArg("--")} ${pythonProgram}${isFolder ? " SCRIPT" : ""}`,
    ),
  }),
});
