/** Finds the command that runs a component's file, as a ShellBolt or ShellSpout would name it. */

import {
  decodeDamagedText,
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
  const text = decodeDamagedText(await fs.readFile(path));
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
    what: { en: `file ${path} does not exist`, zh: `文件 ${path} 不存在` },
    why: { en: "the path is incorrect or relative to a different folder", zh: "路径有误，或相对路径的起点不正确" },
    hint: { en: "specify the path to your spout or bolt script", zh: "指定你的 spout 或 bolt 脚本的路径" },
  });
}

const noProgramError = defineError({
  code: "SL-DOCTOR-NO-PROGRAM",
  meaning: {
    en: "The doctor cannot determine which program runs the component's script.",
    zh: "doctor 无法判断该用哪个程序运行这个组件脚本。",
  },
  hint: {
    en: "Specify the program, as in `storm-lab doctor multilang split.py -- python3`.",
    zh: "请指定程序，例如 `storm-lab doctor multilang split.py -- python3`。",
  },
  exitCode: exitCodes.usage,
  describe: (file: string, isFolder: boolean) => ({
    what: { en: `cannot determine which program runs ${file}`, zh: `无法确定用哪个程序运行 ${file}` },
    why: isFolder
      ? {
          en: "it is a folder, so the command must specify both the program and a script in that folder",
          zh: "该路径是文件夹，因此必须在命令中指定程序和其中的脚本",
        }
      : {
          en: "its file extension is not recognized, and it does not start with a shebang line such as #!/usr/bin/env python3",
          zh: "无法识别文件的扩展名，第一行也不是 #!/usr/bin/env python3 这样的写法",
        },
    hint: suggestCommand(
      `storm-lab doctor multilang ${quoteTypedArg(file)} ${quoteTypedArg("--")} ${pythonProgram}${isFolder ? " SCRIPT" : ""}`,
    ),
  }),
});
