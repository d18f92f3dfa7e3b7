/** Finds a lab in the list of all labs. */
import { exitCodes, StormLabError, suggestCommand } from "../../platform/base/index.ts";
import type { Lab } from "./lab.ts";

/** The programming language of a lab's code. */
export type LabLanguage = "typescript" | "java";

/** `key` is the lab's id or its number. Throws SL-LAB-UNKNOWN. */
export function findLab(labs: readonly Lab[], key: string): Lab {
  const found = labs.find(({ id, number }) => id === key || String(number) === key);
  if (found !== undefined) return found;
  throw new StormLabError({
    code: "SL-LAB-UNKNOWN",
    what: { en: `there is no lab ${key}`, zh: `没有实验 ${key}` },
    why: {
      en: `the labs are: ${labs.map(({ number, id }) => `${number} ${id}`).join(", ")}`,
      zh: `有这些实验：${labs.map(({ number, id }) => `${number} ${id}`).join(", ")}`,
    },
    hint: suggestCommand("storm-lab lab list"),
    exitCode: exitCodes.usage,
  });
}

/** Returns the Java version of a lab. Throws SL-LAB-UNKNOWN if it has none. */
export function findJavaLab(labs: readonly Lab[], lab: Lab): Lab {
  if (lab.java !== undefined) return lab.java;
  const numbers = labs.filter(({ java }) => java !== undefined).map(({ number }) => number);
  throw new StormLabError({
    code: "SL-LAB-UNKNOWN",
    what: { en: `there is no lab ${lab.number} in Java`, zh: `实验 ${lab.number} 没有 Java 版` },
    why: { en: `the labs in Java are: ${numbers.join(", ")}`, zh: `有 Java 版的实验：${numbers.join("、")}` },
    hint: suggestCommand(`storm-lab lab start ${lab.number}`),
    exitCode: exitCodes.usage,
  });
}
