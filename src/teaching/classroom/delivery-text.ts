/** Tells a student what the teacher has received, in the same words on every screen. This code is pure. */
import { escapeControls } from "../../platform/base/index.ts";
import { type Catalogue, createTranslator, type Language } from "../../platform/i18n/index.ts";
import type { Delivery } from "./delivery.ts";
import { describeRefusal } from "./errors.ts";
import type { Receipt } from "./fields.ts";
import type { StudentName } from "./identity.ts";

export interface DeliveryStatus {
  readonly text: string;
  /** True means that the teacher has everything. */
  readonly isComplete: boolean;
}

const messages = {
  complete: { en: "{who}: your teacher has all your work.", zh: "{who}：老师已收到你的全部实验内容。" },
  latest: { en: "Receipt: {time}.", zh: "回执：{time}。" },
  missing: { en: "{who}: your teacher has NOT received {parts}.", zh: "{who}：老师还没有收到{parts}。" },
  steps: { en: "your latest steps ({labs})", zh: "最新的步骤（{labs}）" },
  files: { en: "your latest files ({labs})", zh: "最新的文件（{labs}）" },
  skipped: {
    en: "{paths} (too large, unreadable, a link, or not a valid name on Windows)",
    zh: "文件 {paths}（太大、无法读取、是链接，或文件名在 Windows 上无效）",
  },
  lost: {
    en: "The folder of {labs} was moved or deleted. To restore it: storm-lab class join",
    zh: "{labs} 的文件夹被移动或删除了。恢复它：storm-lab class join",
  },
  and: { en: " and ", zh: "和" },
  unreachable: {
    en: "The class does not answer. If the join code has changed: storm-lab class join",
    zh: "课堂没有应答。如果口令变了：storm-lab class join",
  },
  signedOut: {
    en: "You are signed out. To sign in: storm-lab class join",
    zh: "你已退出课堂。重新加入：storm-lab class join",
  },
  refused: { en: "Reason: {reason}.", zh: "原因：{reason}。" },
  leftBehind: { en: "{who} has unsent work here ({labs}). ", zh: "{who} 在这台电脑上有未提交的内容（{labs}）。" },
  nobody: {
    en: "Nobody is signed in, so nothing is handed in. Sign in: storm-lab class join",
    zh: "现在没有人加入课堂，实验不会提交。取回你的实验：storm-lab class join",
  },
  receipt: {
    en: "Receipt {code}: {lab}, {files|file}, teacher's time {time}",
    zh: "回执 {code}：{lab}，{files} 个文件，老师于 {time} 收到",
  },
} as const satisfies Catalogue;

const pathsShown = 3;

export function describeDelivery(student: StudentName, delivery: Delivery, language: Language): DeliveryStatus {
  const t = createTranslator(messages, language);
  const { failure, unsentSteps, unsentFiles, skipped, lostFolders, receipts } = delivery;
  const who = formatStudent(student);
  const paths = escapeControls(skipped.slice(0, pathsShown).join(", ")) + (skipped.length > pathsShown ? ", …" : "");
  const parts = [
    ...(unsentSteps.length > 0 ? [t("steps", { labs: unsentSteps.join(", ") })] : []),
    ...(unsentFiles.length > 0 ? [t("files", { labs: unsentFiles.join(", ") })] : []),
    ...(skipped.length > 0 ? [t("skipped", { paths })] : []),
  ];
  const isComplete = parts.length === 0;
  const sentences = [isComplete ? t("complete", { who }) : t("missing", { who, parts: parts.join(t("and")) })];
  const latest = receipts.toSorted((a, b) => a.atMs - b.atMs).at(-1);
  if (failure === "unreachable") sentences.push(t("unreachable"));
  else if (failure === "signed-out" || failure === "other-class") sentences.push(t("signedOut"));
  else if (failure !== null) sentences.push(t("refused", { reason: describeRefusal(failure)[language] }));
  else if (isComplete && latest !== undefined) sentences.push(t("latest", { time: formatLocalTime(latest.atMs) }));
  if (lostFolders.length > 0) sentences.push(t("lost", { labs: lostFolders.join(", ") }));
  return { text: sentences.join(language === "zh" ? "" : " "), isComplete: isComplete && lostFolders.length === 0 };
}

/** Describes a shared computer on which nobody is signed in. Warns if the `previous` student left `unsent` labs. */
export function describeSignedOut(
  previous: StudentName,
  unsent: readonly string[],
  language: Language,
): DeliveryStatus {
  const t = createTranslator(messages, language);
  const warning = unsent.length === 0 ? "" : t("leftBehind", { who: formatStudent(previous), labs: unsent.join(", ") });
  return { text: `${warning}${t("nobody")}`, isComplete: false };
}

export function describeReceipt({ lab, digest, files, atMs }: Receipt, language: Language): string {
  return createTranslator(messages, language)("receipt", {
    code: digest.slice(0, 8),
    lab,
    files,
    time: formatLocalTime(atMs),
  });
}

export function formatStudent({ number, name }: StudentName): string {
  return `${number} ${name}`.trim();
}

/** Returns a time such as `2026-03-09 14:05:00`, in this computer's time zone. */
export function formatLocalTime(atMs: number): string {
  return new Date(atMs).toLocaleString("sv");
}
