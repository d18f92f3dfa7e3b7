/** Decides which of a student's graded versions counts, and explains the choice. This code is pure. */
import { formatLocalTime } from "../../../platform/base/index.ts";
import { type Catalogue, createTranslator, type Language } from "../../../platform/i18n/index.ts";
import type { Homework } from "../homework-file.ts";
import { type Attempt, type Grade, getPoints, getStatus, hasPassedInVain } from "./grade.ts";

type Scale = Pick<Homework, "checks">;

const messages = {
  last: { en: "the latest answer ({code}, {time})", zh: "最后的答案（{code}，{time}）" },
  passed: {
    en: "the version that passed step {step} ({code}, {time})",
    zh: "通过第 {step} 步的版本（{code}，{time}）",
  },
  counts: { en: "Graded: {version}.", zh: "计分的是{version}。" },
  other: { en: "Points for {version}: {points}.", zh: "{version}的得分：{points}。" },
  inVain: {
    en: "The steps passed on the student's computer, but the submitted files earned no points.",
    zh: "学生在自己的电脑上通过了检查，但交上来的文件没有得分。",
  },
  late: { en: "A late answer arrived at {time} and was not graded.", zh: "{time} 收到了迟交的答案，没有批改。" },
} as const satisfies Catalogue;

/**
 * Sorts the best attempt first. An undecided check counts as passed, so that the teacher sees an attempt that may be
 * the best. Among equals, a decided attempt comes first.
 */
export function rankAttempts({ checks }: Scale, attempts: readonly Attempt[]): Attempt[] {
  const sum = ({ judgement }: Attempt, undecided: number) =>
    checks.reduce((total, { points }, index) => total + points * (judgement.checks[index]?.share ?? undecided), 0);
  return attempts.toSorted((a, b) => sum(b, 1) - sum(a, 1) || sum(b, 0) - sum(a, 0));
}

/** Says which version counts, what the others got, and whether one came late. Empty for a submission from a folder. */
export function describeAttempts(scale: Scale, grade: Grade, language: Language): string {
  const t = createTranslator(messages, language);
  const sentences = (grade.attempts ?? []).flatMap(({ version, judgement }, index) => {
    if (version === undefined) return [];
    const { digest, atMs, passedStep } = version;
    const values = { code: digest.slice(0, 8), time: formatLocalTime(atMs), step: passedStep ?? 0 };
    const points = getPoints(scale, { student: grade.student, judgement }).total ?? "?";
    return t(index === 0 ? "counts" : "other", { version: t(passedStep === null ? "last" : "passed", values), points });
  });
  if (hasPassedInVain(grade)) sentences.push(t("inVain"));
  if (grade.lateMs != null) sentences.push(t("late", { time: formatLocalTime(grade.lateMs) }));
  return sentences.join(language === "zh" ? "" : " ");
}

/**
 * Returns the results that a class stores as marks. It omits the students whom an interrupted run has not reached, and
 * those missing from a folder, which may have only a few late submissions.
 */
export function listMarks(scale: Scale, grades: readonly Grade[], source: "class" | "folder") {
  return grades.flatMap((grade) => {
    const status = getStatus(grade);
    if (grade.rosterEntry == null || status === "pending" || (source === "folder" && status === "missing")) return [];
    const { total: points, max: maxPoints } = getPoints(scale, grade);
    return {
      number: grade.rosterEntry.number,
      points,
      maxPoints,
      status,
      version: grade.attempts?.[0]?.digest ?? null,
    };
  });
}
