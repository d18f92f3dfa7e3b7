/** Checks that this machine has the tools that a lab needs. */

import { type Hint, pythonProgram, type StormLabError, suggest } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { isOnPath, platform, type Runtime, systemFeatures } from "../../runtime/index.ts";
import { describeJdkInstall, hasNeededJava, javaMin, readLocalJavaFacts, runTool } from "../../software/index.ts";
import { labNeedsError } from "./errors.ts";
import type { Lab } from "./lab.ts";

const neededJava = `JDK ${javaMin}`;

/** Returns false if the lab does not support this operating system. */
export function isLabSupported(lab: Lab): boolean {
  return systemFeatures.hasPosixTools || lab.posixOnly === undefined;
}

/** Returns the missing programs that the lab needs besides storm-lab. */
export async function findMissingPrograms(runtime: Runtime, lab: Lab): Promise<string[]> {
  const absent: string[] = [];
  for (const program of lab.programs ?? []) if (!(await isInstalled(runtime, program))) absent.push(program);
  if (lab.in !== "java") return absent;
  // storm-lab compiles with any suitable JDK, even if an older one is on the PATH.
  return hasNeededJava(await readLocalJavaFacts(runtime, [])) ? absent : [...absent, neededJava];
}

/** Runs the program to test it, because Windows ships a `python.exe` stub that only points to the Microsoft Store. */
async function isInstalled(runtime: Runtime, program: string): Promise<boolean> {
  if (!systemFeatures.hasStoreAliases || program !== pythonProgram) return isOnPath(runtime, program);
  return (await runTool(runtime, program, ["--version"]))?.code === 0;
}

/** Throws SL-LAB-NEEDS if a program that the lab needs is missing. */
export async function requirePrograms(runtime: Runtime, lab: Lab): Promise<void> {
  if (!systemFeatures.hasPosixTools && lab.posixOnly !== undefined) throw posixOnlyError(lab.number, lab.posixOnly);
  const absent = await findMissingPrograms(runtime, lab);
  if (absent.length === 0) return;
  const packages = lab.programs?.includes("mvn") ? `openjdk-${javaMin}-jdk-headless maven` : absent.join(" ");
  throw labNeedsError({
    what: { en: `lab ${lab.number} needs ${absent.join(", ")}`, zh: `实验 ${lab.number} 需要 ${absent.join("、")}` },
    why: { en: "it was not found on this machine's PATH", zh: "在本机的 PATH 中找不到该程序" },
    ...(absent.includes(neededJava)
      ? { hint: await describeJdkWays(runtime, lab), details: { neededJdk: `${javaMin}` } }
      : { hint: describeInstall(absent, packages) }),
  });
}

async function describeJdkWays(runtime: Runtime, { id }: Lab): Promise<Hint> {
  const { en, zh } = await describeJdkInstall(runtime, javaMin);
  const command = `storm-lab lab start ${id} --in java --fetch-jdk`;
  return {
    en: `run \`${command}\` to download a JDK. Alternatively: ${en}`,
    zh: `运行 \`${command}\` 下载 JDK。或者：${zh}`,
    commands: [command],
  };
}

function posixOnlyError(number: number, why: Text): StormLabError {
  return labNeedsError({
    what: { en: `lab ${number} does not work on Windows`, zh: `实验 ${number} 不能在 Windows 上做` },
    why,
    hint: suggest(
      {
        en: "do this lab in WSL 2, or run `{0}` to choose another one",
        zh: "请在 WSL 2 中完成该实验，或运行 `{0}` 选择其他实验",
      },
      "storm-lab lab list",
    ),
  });
}

/** Tells the user how to install the programs. `packages` are their Debian package names. */
function describeInstall(programs: readonly string[], packages: string): Text {
  if (platform !== "linux")
    return {
      en: `install ${programs.join(", ")} and add it to the PATH, then run this command again in a new terminal`,
      zh: `安装 ${programs.join("、")} 并加入 PATH；然后在新的终端里再运行同一条命令`,
    };
  return {
    en: `install it with \`sudo apt-get install ${packages}\`, then run this command again`,
    zh: `请用 \`sudo apt-get install ${packages}\` 安装，然后重新运行本命令`,
  };
}
