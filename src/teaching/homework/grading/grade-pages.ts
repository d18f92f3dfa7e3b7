/** Writes grades as a CSV table, an HTML table, and a page for each student. This code is pure. */

import { escapeMarkup, formatCsv } from "../../../platform/base/index.ts";
import { type Catalogue, createTranslator, type Language, type Text } from "../../../platform/i18n/index.ts";
import { renderSvg } from "../../lab-engine/parts/index.ts";
import type { Homework } from "../homework-file.ts";
import { checkTitles, describeCheck } from "../judge.ts";
import { describeAttempts } from "./attempts.ts";
import {
  type Grade,
  getName,
  getPoints,
  getStatus,
  getSummary,
  groupByCause,
  listIdenticalGroups,
  type Status,
} from "./grade.ts";

export interface PageContext {
  readonly homework: Pick<Homework, "checks">;
  readonly title: string;
  readonly language: Language;
}

export const identicalHeading: Text = {
  en: "These students made identical changes to the starter code. No points were deducted, and in a short task it may be a coincidence:",
  zh: "这些学生对起始文件做了完全相同的修改。这不扣分；题目很短时也可能是巧合：",
};

const messages = {
  student: { en: "student", zh: "学生" },
  number: { en: "number", zh: "学号" },
  cause: { en: "cause", zh: "原因" },
  students: { en: "students", zh: "人数" },
  missing: { en: "missing", zh: "未提交" },
  status: { en: "status", zh: "状态" },
  points: { en: "points", zh: "得分" },
  reason: { en: "reason", zh: "原因" },
  total: { en: "{total} of {max|point}", zh: "{total} 分，满分 {max}" },
  undecided: { en: "to be decided by your teacher; at most {max|point}", zh: "由老师决定，满分 {max}" },
  count: {
    en: "{count|submission}; {passed} earned the full {max|point}.",
    zh: "共 {count} 份作业，{passed} 份得到满分 {max}。",
  },
  run: { en: "The shortest run that reproduces the problem:", zh: "能复现问题的最短运行：" },
  output: { en: "Error:", zh: "错误信息：" },
  passed: { en: "passed", zh: "通过" },
  partial: { en: "partial", zh: "部分通过" },
  failed: { en: "failed", zh: "未通过" },
  review: { en: "review", zh: "需要人工判断" },
  pending: { en: "pending", zh: "尚未评分" },
  error: { en: "error", zh: "出错" },
  unreadable: { en: "unreadable", zh: "无法读取" },
  timeout: { en: "timeout", zh: "超时" },
  unfinished: { en: "unfinished", zh: "检查未完成" },
  memory: { en: "memory", zh: "内存超限" },
  processes: { en: "processes", zh: "进程过多" },
  tooMuchOutput: { en: "output", zh: "输出过多" },
} as const satisfies Catalogue;

const style = `body{font:16px/1.5 system-ui,sans-serif;color:#1f2937;margin:2em auto;max-width:70em;padding:0 1em}
table{border-collapse:collapse;margin:2em 0}th,td{border-bottom:1px solid #d1d5db;padding:.3em .7em;text-align:left;vertical-align:top}
th,td:not(:last-child){white-space:nowrap}pre{background:#f3f4f6;padding:1em;white-space:pre-wrap}svg{max-width:100%;height:auto}
.good{color:#166534}.bad{color:#b91c1c}.open{color:#92400e}.partial{color:#1d4ed8}`;

/** The CSS class of each status. The default is "bad". */
const statusClasses: Partial<Record<Status, string>> = {
  passed: "good",
  partial: "partial",
  review: "open",
  pending: "open",
  unreadable: "open",
  unfinished: "open",
  missing: "open",
};

/**
 * Formats the grades as CSV. Column headers and statuses are not translated, so that programs can read them. Excel
 * needs the byte order mark to read Chinese names.
 */
export function renderCsv({ homework, language }: PageContext, grades: readonly Grade[]): string {
  const hasIdentical = listIdenticalGroups(grades).length > 0;
  const hasVersions = grades.some((grade) => describeAttempts(homework, grade, language) !== "");
  const rows = grades.map((grade) => {
    const { earned, total, max } = getPoints(homework, grade);
    const points = [total ?? "", max, ...earned.map((each) => each ?? "")];
    const sameAs = hasIdentical ? [(grade.sameAs ?? []).join("; ")] : [];
    return [
      ...listNumberCell(grade),
      getName(grade),
      getStatus(grade),
      ...points,
      getSummary(grade)[language],
      ...(hasVersions ? [describeAttempts(homework, grade, language)] : []),
      ...sameAs,
    ];
  });
  const head = [
    ...(hasRoster(grades) ? ["number"] : []),
    "student",
    "status",
    "points",
    "max_points",
    ...homework.checks.map(({ name }) => name),
    "reason",
    ...(hasVersions ? ["version"] : []),
    ...(hasIdentical ? ["same_changes_as"] : []),
  ];
  return `\ufeff${formatCsv([head, ...rows])}`;
}

/** Renders the table of all grades. `isolation` describes whether the submissions ran in a sandbox. */
export function renderTablePage(context: PageContext, grades: readonly Grade[], isolation: Text): string {
  const { homework, title, language } = context;
  const t = createTranslator(messages, language);
  const renderRow = (tag: string, cells: readonly unknown[]) =>
    `<tr>${cells.map((cell) => `<${tag}>${cell}</${tag}>`).join("")}</tr>`;
  const rows = grades.map((grade) => {
    const { earned, total } = getPoints(homework, grade);
    const name = escapeMarkup(getName(grade));
    const number = listNumberCell(grade).map(escapeMarkup);
    const reason = escapeMarkup(`${getSummary(grade)[language]} ${describeAttempts(homework, grade, language)}`.trim());
    if (grade.judgement === null)
      return renderRow("td", [...number, name, renderStatus(grade, language), "", ...earned.map(() => ""), reason]);
    const link = `<a href="students/${encodeURIComponent(grade.student)}.html">${name}</a>`;
    return renderRow("td", [
      ...number,
      link,
      renderStatus(grade, language),
      total ?? "?",
      ...earned.map((each) => each ?? "?"),
      reason,
    ]);
  });
  const passed = grades.filter((grade) => getStatus(grade) === "passed").length;
  const { max } = getPoints(homework, { student: "", judgement: null });
  const causes = groupByCause(grades).map(({ cause, students }) =>
    renderRow("td", [escapeMarkup(cause), students.length, escapeMarkup(students.join(", "))]),
  );
  const identical = listIdenticalGroups(grades).map((names) => `<li>${escapeMarkup(names)}</li>`);
  const count = grades.filter(({ isMissing }) => isMissing !== true).length;
  const head = [
    ...(hasRoster(grades) ? [t("number")] : []),
    t("student"),
    t("status"),
    t("points"),
    ...homework.checks.map(({ name }) => name),
    t("reason"),
  ];
  return renderPage(title, language, [
    `<p>${t("count", { count, passed, max })}</p>`,
    ...(causes.length === 0
      ? []
      : ["<table>", renderRow("th", [t("cause"), t("students"), ""]), ...causes, "</table>"]),
    ...["<table>", renderRow("th", head), ...rows, "</table>"],
    ...(identical.length === 0 ? [] : [`<p>${identicalHeading[language]}</p>`, "<ul>", ...identical, "</ul>"]),
    `<p>${escapeMarkup(isolation[language])}</p>`,
  ]);
}

/** Returns a self-contained page with no information about other students. */
export function renderStudentPage({ homework, title, language }: PageContext, grade: Grade): string {
  const t = createTranslator(messages, language);
  const { earned, total, max } = getPoints(homework, grade);
  const describePoints = (points: number | null, most: number) =>
    points === null ? t("undecided", { max: most }) : t("total", { total: points, max: most });
  const { checks = [], failure = null } = grade.judgement ?? {};
  const sections = checks.flatMap((check, index) => {
    const points = describePoints(earned[index] ?? null, homework.checks[index]?.points ?? 0);
    const promise = checkTitles[check.name][language];
    const isRepeated = checks[index - 1]?.sentence.en === check.sentence.en;
    return [
      `<h2 class="${{ holds: "good", fails: "bad", unknown: "open" }[check.verdict]}">${check.name}: ${promise} (${points})</h2>`,
      `<p>${escapeMarkup(describeCheck(check)[language])}</p>`,
      ...(check.run === null || isRepeated ? [] : [`<p>${t("run")}</p>`, renderSvg(check.run, promise, language)]),
    ];
  });
  const versions = describeAttempts(homework, grade, language);
  const output = failure?.output ?? [];
  return renderPage(`${title}: ${getName(grade)}`, language, [
    `<p><strong>${describePoints(total, max)}</strong>, ${renderStatus(grade, language)}</p>`,
    ...(versions === "" ? [] : [`<p>${versions}</p>`]),
    ...sections,
    ...(output.length === 0 ? [] : [`<p>${t("output")}</p>`, `<pre>${escapeMarkup(output.join("\n"))}</pre>`]),
  ]);
}

function hasRoster(grades: readonly Grade[]): boolean {
  return grades.some(({ rosterEntry }) => rosterEntry !== undefined);
}

function listNumberCell({ rosterEntry }: Grade): string[] {
  return rosterEntry === undefined ? [] : [rosterEntry?.number ?? ""];
}

function renderStatus(grade: Grade, language: Language): string {
  const status = getStatus(grade);
  return `<span class="${statusClasses[status] ?? "bad"}">${messages[status === "output" ? "tooMuchOutput" : status][language]}</span>`;
}

/**
 * Wraps `body` in an HTML page. Because some texts come from students, a content security policy blocks scripts and
 * requests in case escaping fails.
 */
function renderPage(title: string, language: Language, body: readonly string[]): string {
  return `<!doctype html>
<html lang="${language}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>${escapeMarkup(title)}</title><style>${style}</style></head>
<body><h1>${escapeMarkup(title)}</h1>
${body.join("\n")}
</body></html>
`;
}
