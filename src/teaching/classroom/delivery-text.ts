/** Tells a student what the teacher has received, in the same words on every screen. This code is pure. */
import { escapeControls, formatLocalTime } from "../../platform/base/index.ts";
import { type Catalogue, createTranslator, type Language } from "../../platform/i18n/index.ts";
import type { Delivery } from "./delivery.ts";
import { describeRefusal } from "./errors.ts";
import type { Receipt, Version } from "./fields.ts";
import type { StudentName } from "./identity.ts";

export interface DeliveryStatus {
  readonly text: string;
  /** True means that the teacher has everything. */
  readonly isComplete: boolean;
}

export const deliveryMessages = {
  complete: { en: "{who}: your teacher has received all your work.", zh: "{who}：老师已收到你的全部实验内容。" },
  sources: { en: "{who}: your teacher has received your steps and code.", zh: "{who}：老师已收到你的步骤和代码。" },
  omitted: {
    en: "Not sent, because your code does not refer to them: {paths}.",
    zh: "以下内容未被代码引用，因此没有发送：{paths}。",
  },
  more: {
    en: "… (to see all, run `storm-lab class data --versions`)",
    zh: "…（运行 `storm-lab class data --versions` 查看全部）",
  },
  starter: { en: "starter code", zh: "起始代码" },
  replaced: { en: "before a reset", zh: "重置之前" },
  passed: { en: "passed step {step}", zh: "通过了第 {step} 步" },
  latest: { en: "Receipt: {time}.", zh: "回执：{time}。" },
  missing: { en: "{who}: your teacher has NOT received {parts}.", zh: "{who}：老师还没有收到{parts}。" },
  steps: { en: "your latest steps ({labs})", zh: "最新的步骤（{labs}）" },
  files: { en: "your latest files ({labs})", zh: "最新的文件（{labs}）" },
  skipped: {
    en: "{paths} (too large, unreadable, hidden, a link, an npm package, outside the lab folder, or not a valid name on Windows)",
    zh: "文件 {paths}（太大、无法读取、是隐藏文件、链接或 npm 包、不在实验文件夹内，或文件名在 Windows 上无效）",
  },
  lost: {
    en: "The folder for {labs} was moved or deleted. To restore it, run: storm-lab class join",
    zh: "{labs} 的文件夹已被移动或删除。如需恢复，请运行：storm-lab class join",
  },
  and: { en: " and ", zh: "和" },
  unreachable: {
    en: "The class is not responding. If the join code has changed, run: storm-lab class join",
    zh: "课堂无响应。如果口令已更改，请运行：storm-lab class join",
  },
  signedOut: {
    en: "You are signed out. To sign in, run: storm-lab class join",
    zh: "你已退出课堂。如需重新加入，请运行：storm-lab class join",
  },
  refused: { en: "Reason: {reason}.", zh: "原因：{reason}。" },
  leftBehind: {
    en: "{who} has unsent work on this computer ({labs}). ",
    zh: "{who} 在这台电脑上有未提交的内容（{labs}）。",
  },
  nobody: {
    en: "You are not signed in, so your work is not being handed in. To sign in, run: storm-lab class join",
    zh: "当前未加入课堂，实验内容不会提交。如需加入，请运行：storm-lab class join",
  },
  receipt: {
    en: "Receipt {code}: {lab}, {files|file}, received at {time} (teacher's clock)",
    zh: "回执 {code}：{lab}，{files} 个文件，老师于 {time} 收到",
  },
} as const satisfies Catalogue;

/** `pathsShown` limits each list of files that are not sent. */
export function describeDelivery(
  student: StudentName,
  delivery: Delivery,
  language: Language,
  pathsShown = 3,
): DeliveryStatus {
  const t = createTranslator(deliveryMessages, language);
  const { failure, unsentSteps, unsentFiles, skipped, omitted, lostFolders, receipts } = delivery;
  const who = formatStudent(student);
  const list = (paths: readonly string[]) =>
    [...paths.slice(0, pathsShown).map(escapeControls), ...(paths.length > pathsShown ? [t("more")] : [])].join(", ");
  const parts = [
    ...(unsentSteps.length > 0 ? [t("steps", { labs: unsentSteps.join(", ") })] : []),
    ...(unsentFiles.length > 0 ? [t("files", { labs: unsentFiles.join(", ") })] : []),
    ...(skipped.length > 0 ? [t("skipped", { paths: list(skipped) })] : []),
  ];
  const isComplete = parts.length === 0;
  const received = t(omitted.length === 0 ? "complete" : "sources", { who });
  const sentences = [isComplete ? received : t("missing", { who, parts: parts.join(t("and")) })];
  const latest = receipts.toSorted((a, b) => a.atMs - b.atMs).at(-1);
  if (failure === "unreachable") sentences.push(t("unreachable"));
  else if (failure === "signed-out" || failure === "other-class") sentences.push(t("signedOut"));
  else if (failure !== null) sentences.push(t("refused", { reason: describeRefusal(failure)[language] }));
  else if (isComplete && latest !== undefined) sentences.push(t("latest", { time: formatLocalTime(latest.atMs) }));
  if (lostFolders.length > 0) sentences.push(t("lost", { labs: lostFolders.join(", ") }));
  if (omitted.length > 0) sentences.push(t("omitted", { paths: list(omitted) }));
  return { text: sentences.join(language === "zh" ? "" : " "), isComplete: isComplete && lostFolders.length === 0 };
}

/** Describes a shared computer on which nobody is signed in. Warns if the `previous` student left `unsent` labs. */
export function describeSignedOut(
  previous: StudentName,
  unsent: readonly string[],
  language: Language,
): DeliveryStatus {
  const t = createTranslator(deliveryMessages, language);
  const warning = unsent.length === 0 ? "" : t("leftBehind", { who: formatStudent(previous), labs: unsent.join(", ") });
  return { text: `${warning}${t("nobody")}`, isComplete: false };
}

export function describeReceipt({ lab, digest, files, atMs }: Receipt, language: Language): string {
  return createTranslator(deliveryMessages, language)("receipt", {
    code: digest.slice(0, 8),
    lab,
    files,
    time: formatLocalTime(atMs),
  });
}

/** Returns a line for each distinct version, by lab and oldest first, with the reasons why it was kept. */
export function describeVersions(versions: readonly Version[], language: Language): string[] {
  const t = createTranslator(deliveryMessages, language);
  const byLab = [...Map.groupBy(versions, ({ lab }) => lab).values()].flat();
  return [...Map.groupBy(byLab, ({ lab, digest }) => lab + digest).values()].map((same) => {
    const reasons = same.flatMap(({ checkpoint }) =>
      checkpoint ? t(checkpoint.kind, { step: 0, ...checkpoint }) : [],
    );
    return [describeReceipt(same[0] as Version, language), ...reasons].join(" · ");
  });
}

export function formatStudent({ number, name }: StudentName): string {
  return `${number} ${name}`.trim();
}
