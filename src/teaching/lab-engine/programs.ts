/** Checks that this machine has the tools that a lab needs. */
import { describeJdkInstall, javaMin, readLocalJavaFacts } from "../../../provision/index.ts";
import { exitCodes, formatSetCommand, isWindows, quoteTypedArg, StormLabError } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { isOnPath, platform, type Runtime } from "../../runtime/index.ts";
import type { Lab } from "./lab.ts";

/** Returns the missing programs that the lab needs besides storm-lab. */
export async function findMissingPrograms(runtime: Runtime, lab: Lab): Promise<string[]> {
  const absent: string[] = [];
  for (const program of lab.programs ?? []) if (!(await isOnPath(runtime, program))) absent.push(program);
  if (absent.length > 0 || lab.in !== "java") return absent;
  // Maven takes the Java of JAVA_HOME or PATH.
  const { java, isHidden } = await readLocalJavaFacts(runtime, []);
  return typeof java === "string" || isHidden === true || java.version < javaMin ? [`Java ${javaMin}`] : [];
}

/** Throws SL-LAB-NEEDS. */
export async function requirePrograms(runtime: Runtime, lab: Lab): Promise<void> {
  const absent = await findMissingPrograms(runtime, lab);
  if (absent.length === 0) return;
  const packages = lab.programs?.includes("mvn") ? `openjdk-${javaMin}-jdk-headless maven` : absent.join(" ");
  throw new StormLabError({
    code: "SL-LAB-NEEDS",
    what: { en: `lab ${lab.number} needs ${absent.join(", ")}`, zh: `实验 ${lab.number} 需要 ${absent.join("、")}` },
    why: { en: "it is not on the PATH of this machine", zh: "本机的 PATH 里没有它" },
    hint:
      (lab.in === "java" && !absent.includes("mvn") ? await adviseJdk(runtime) : null) ??
      describeInstall(absent, packages),
    exitCode: exitCodes.preflight,
  });
}

/** `packages` are Debian's. */
function describeInstall(programs: readonly string[], packages: string): Text {
  if (platform !== "linux")
    return {
      en: `install ${programs.join(", ")}, and add it to the PATH; then run the same command in a new terminal`,
      zh: `安装 ${programs.join("、")} 并加入 PATH；然后在新的终端里再运行同一条命令`,
    };
  return {
    en: `sudo apt-get install ${packages}   then the same command again`,
    zh: `sudo apt-get install ${packages}   然后再运行同一条命令`,
  };
}

/** Null: the Java that fits is the usual one already, and has no compiler. */
async function adviseJdk(runtime: Runtime): Promise<Text | null> {
  const { java, isHidden } = await readLocalJavaFacts(runtime, []);
  if (typeof java === "string" || java.version < javaMin) return describeJdkInstall(runtime, javaMin);
  if (isHidden !== true) return null;
  const setHome = formatSetCommand("JAVA_HOME", java.home, runtime.processes.environment);
  const command = isWindows ? setHome : `${setHome} PATH=${quoteTypedArg(`${java.home}/bin`)}:"$PATH"`;
  return { en: `${command}   then the same command again`, zh: `${command}   然后再运行同一条命令` };
}
