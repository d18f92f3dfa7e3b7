/** Finds a lab in the list of all labs. */
import { defineError, exitCodes, suggestCommand } from "../../platform/base/index.ts";
import type { Lab, LabLanguage } from "./lab.ts";
import { hasWorkLeft, type Progress } from "./progress.ts";

/** Returns the lab whose id or number is `key`. Throws SL-LAB-UNKNOWN. */
export function findLab(labs: readonly Lab[], key: string): Lab {
  const found = labs.find(({ id, number }) => id === key || String(number) === key);
  if (found !== undefined) return found;
  throw labUnknownError({
    what: { en: `lab "${key}" does not exist`, zh: `实验“${key}”不存在` },
    why: {
      en: `available labs: ${labs.map(({ number, id }) => `${number} ${id}`).join(", ")}`,
      zh: `可用的实验：${labs.map(({ number, id }) => `${number} ${id}`).join(", ")}`,
    },
    hint: suggestCommand("storm-lab lab list"),
  });
}

/** Returns the languages in which a student can do the lab. A lab without programs has none. */
export function listLabLanguages(lab: Lab): LabLanguage[] {
  return [lab, lab.java].flatMap((form) => form?.in ?? []);
}

/** Returns the language in which a lab continues or begins. Null means that the student has to choose one. */
export function findLabLanguage(lab: Lab, { labs, language }: Progress): LabLanguage | null {
  if (lab.java === undefined) return lab.in ?? "typescript";
  const begun = labs.get(lab.id) ?? null;
  if (!hasWorkLeft(lab, begun)) return language;
  return begun.isJava ? "java" : "typescript";
}

/** Returns the Java version of a lab. Throws SL-LAB-UNKNOWN if it has none. */
export function findJavaLab(labs: readonly Lab[], lab: Lab): Lab {
  if (lab.in === "java") return lab;
  if (lab.java !== undefined) return lab.java;
  const numbers = labs.filter(({ java }) => java !== undefined).map(({ number }) => number);
  throw labUnknownError({
    what: { en: `lab ${lab.number} is not available in Java`, zh: `实验 ${lab.number} 没有 Java 版` },
    why: { en: `labs available in Java: ${numbers.join(", ")}`, zh: `有 Java 版的实验：${numbers.join("、")}` },
    hint: suggestCommand(`storm-lab lab start ${lab.number}`),
  });
}

const labUnknownError = defineError({
  code: "SL-LAB-UNKNOWN",
  meaning: { en: "There is no lab with this number or name.", zh: "没有这个编号或名字的实验。" },
  hint: { en: "Run `storm-lab lab list` to see all labs.", zh: "运行 `storm-lab lab list` 查看所有实验。" },
  exitCode: exitCodes.usage,
});
