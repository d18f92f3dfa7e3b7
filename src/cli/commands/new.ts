/** `storm-lab new java NAME` and `storm-lab new typescript NAME` write a project that builds and runs as it is. */

import { formatCdCommand } from "../../platform/base/index.ts";
import { join } from "../../platform/base/paths.ts";
import { getPackageFolder, realFileSystem } from "../../runtime/index.ts";
import type { CommandContext, CommandSpec } from "../command.ts";
import { defineCommand } from "../define-command.ts";
import { isUserCommand } from "../shell.ts";
import { requireNewFile } from "./new-file.ts";
import { badOptionError } from "./option-values.ts";
import { getCommandTranslator, printResult } from "./texts.ts";

/** What Maven takes. */
const namePattern = /^[a-z0-9][a-z0-9._-]*$/;

export const newCommand = defineCommand({
  name: "new",
  summary: {
    en: "write a project with a word count, a test and a README, to begin with",
    zh: "生成一个可以直接使用的项目：词频统计、测试和 README",
  },
  subcommands: [
    createProjectCommand("java", {
      en: "a Maven project; needs JDK 17 and Maven",
      zh: "Maven 项目；需要 JDK 17 和 Maven",
    }),
    createProjectCommand("typescript", {
      en: "a project in TypeScript; needs nothing else",
      zh: "TypeScript 项目；不需要别的软件",
    }),
  ],
});

function createProjectCommand(language: "java" | "typescript", summary: CommandSpec["summary"]): CommandSpec {
  return defineCommand({
    name: language,
    summary,
    examples: [
      [`new ${language} my-topology`, { en: "in a new folder my-topology", zh: "放在新文件夹 my-topology 里" }],
    ],
    args: [{ name: "<name>", summary: { en: "the project's name, and its folder", zh: "项目名，也是文件夹名" } }],
    run: (context, input) => writeProject(context, input.args.name, language),
  });
}

async function writeProject(context: CommandContext, name: string, language: "java" | "typescript"): Promise<void> {
  if (!namePattern.test(name))
    throw badOptionError("<name>", name, {
      en: "small letters, digits, dots, - and _, with a letter or digit first",
      zh: "小写字母、数字、点、- 和 _，并以字母或数字开头",
    });
  await requireNewFile(name);
  const { createProject } = await import("../../teaching/lab-engine/new-project.ts");
  await createProject(realFileSystem, getPackageFolder(), { language, name, locale: context.globals.language });
  if (language === "typescript" && !isUserCommand()) {
    // npm looks for the commands of its scripts in this folder, too.
    const { addStormLabToPath } = await import("../../../provision/index.ts");
    await addStormLabToPath(context.openRuntime({ name: "new" }), join(name, "node_modules", ".bin"));
  }
  const first = language === "java" ? "storm-lab local ." : "storm-lab local topology.ts";
  const message = getCommandTranslator(context)("wroteProject", { folder: name });
  printResult(context, { folder: name }, `${message}\n\n  ${formatCdCommand(name)}\n  ${context.formatHint(first)}\n`);
}
