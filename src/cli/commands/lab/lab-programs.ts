/** Chooses the language of a lab's programs, and checks that this machine has the tools for them. */
import type { Lab } from "../../../../labs/engine/index.ts";
import { labTable } from "../../../../labs/lab-table.ts";
import { javaHere, javaMin } from "../../../../provision/index.ts";
import { exitCodes, type Runtime, StormLabError } from "../../../base/index.ts";
import { isOnPath } from "../../shell.ts";
import { badOption } from "../option-values.ts";

/** `language`: the value of --in. Throws SL-COMMAND-VALUE and SL-LAB-UNKNOWN. */
export function labIn(lab: Lab, language: string): Lab {
  if (language === "typescript") return lab;
  if (language !== "java") throw badOption("--in", language, { en: "java or typescript", zh: " java 或 typescript" });
  if (lab.java !== undefined) return lab.java;
  const numbers = labTable.filter(({ java }) => java !== undefined).map(({ number }) => number);
  throw new StormLabError({
    code: "SL-LAB-UNKNOWN",
    what: { en: `there is no lab ${lab.number} in Java`, zh: `实验 ${lab.number} 没有 Java 版` },
    why: { en: `the labs in Java are: ${numbers.join(", ")}`, zh: `有 Java 版的实验：${numbers.join("、")}` },
    hint: `storm-lab lab start ${lab.number}`,
    exitCode: exitCodes.usage,
  });
}

/** Returns the missing programs that the lab needs besides storm-lab. */
export async function absentPrograms(runtime: Runtime, lab: Lab): Promise<string[]> {
  const absent = (lab.programs ?? []).filter((program) => !isOnPath(program));
  if (absent.length > 0 || lab.in !== "java") return absent;
  const java = await javaHere(runtime);
  return typeof java === "string" || java.version < javaMin ? [`Java ${javaMin}`] : [];
}

/** Throws SL-LAB-NEEDS. */
export async function requirePrograms(runtime: Runtime, lab: Lab): Promise<void> {
  const absent = await absentPrograms(runtime, lab);
  if (absent.length === 0) return;
  const packages = lab.programs?.includes("mvn") ? `openjdk-${javaMin}-jdk-headless maven` : absent.join(" ");
  throw new StormLabError({
    code: "SL-LAB-NEEDS",
    what: { en: `lab ${lab.number} needs ${absent.join(", ")}`, zh: `实验 ${lab.number} 需要 ${absent.join("、")}` },
    why: { en: "it is not on the PATH of this machine", zh: "本机的 PATH 里没有它" },
    hint: {
      en: `sudo apt-get install ${packages}   then the same command again`,
      zh: `sudo apt-get install ${packages}   然后再运行同一条命令`,
    },
    exitCode: exitCodes.preflight,
  });
}
