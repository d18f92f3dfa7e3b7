/**
 * Renders the front page: what storm-lab is, the first command, and a starting point for each audience. This code is
 * pure.
 */

import { type Catalogue, createTranslator, type Language, type Text } from "../../platform/i18n/index.ts";
import { escapeHtml } from "./escape-html.ts";
import type { Article } from "./layout.ts";
import { formatUrl } from "./page-paths.ts";

const texts = {
  title: { en: "Learn Storm on your own cluster", zh: "在自己的集群上学习 Storm" },
  what: {
    en: "storm-lab runs a complete Storm cluster on your computer, including ZooKeeper.",
    zh: "storm-lab 在你的电脑上运行一个完整的 Storm 集群，包括 ZooKeeper。",
  },
  programs: {
    en: "Write programs in Java or TypeScript that also run on Apache Storm.",
    zh: "你用 Java 或 TypeScript 编写程序，这些程序也能在 Apache Storm 上运行。",
  },
  begin: { en: "Start here", zh: "从这里开始" },
  read: { en: "Read the book", zh: "阅读教材" },
  firstLab: {
    en: "The first lab takes five minutes. Kill a worker and watch it come back:",
    zh: "第一个实验只需五分钟：杀掉一个 worker，观察它如何恢复。",
  },
} as const satisfies Catalogue;

const cards: readonly (readonly [path: string, title: Text, summary: Text])[] = [
  [
    "docs/book/README.md",
    { en: "How Storm works", zh: "Storm 的原理" },
    { en: "From tuples and acks to ZooKeeper leader election.", zh: "从 tuple、ack 机制到 ZooKeeper 的选举。" },
  ],
  [
    "docs/labs.md",
    { en: "Labs", zh: "实验" },
    { en: "Make a prediction, try it out, and have each step checked.", zh: "先预测，再动手，每一步都自动检查。" },
  ],
  [
    "docs/topologies.md",
    { en: "Write a topology", zh: "编写 topology" },
    { en: "Your first program, then windows, state and Trident.", zh: "从第一个程序到窗口、状态和 Trident。" },
  ],
  [
    "docs/java-sources.md",
    { en: "Run Java programs", zh: "运行 Java 程序" },
    { en: "A project or a single file, without Maven.", zh: "整个项目或单个文件都可以，不需要 Maven。" },
  ],
  [
    "docs/zookeeper-shell.md",
    { en: "Try ZooKeeper", zh: "动手操作 ZooKeeper" },
    { en: "zkCli commands, ephemeral nodes and watches.", zh: "zkCli 的命令、临时节点和监听。" },
  ],
  [
    "docs/course-plan.md",
    { en: "Teach a course", zh: "开设课程" },
    { en: "Chapters, labs and homework for eight weeks.", zh: "八周的章节、实验和作业安排。" },
  ],
];

export function renderFrontPage(language: Language): Article {
  const t = createTranslator(texts, language);
  const toUrl = (path: string) => formatUrl(language, { path, anchor: "" });
  const items = cards.map(
    ([path, title, summary]) =>
      `<li><a href="${toUrl(path)}"><strong>${escapeHtml(title[language])}</strong>${escapeHtml(summary[language])}</a></li>`,
  );
  const html = `<div class="front"><h1>${t("title")}</h1><p class="lead">${t("what")}<br>${t("programs")}</p>
<p class="actions"><a href="${toUrl("README.md")}">${t("begin")}</a><a href="${toUrl("docs/book/README.md")}">${t("read")}</a></p>
<p>${t("firstLab")}</p><pre tabindex="0"><code>storm-lab lab start 1</code></pre>
<ul class="cards">${items.join("")}</ul></div>`;
  return { title: t("title"), html, outline: [] };
}
