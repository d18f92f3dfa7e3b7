/** Writes docs/differences.md and differences.zh.md from the table that the differential tests use. */
import type { Language } from "../../src/platform/i18n/index.ts";
import type { Difference, DifferenceGroup } from "../../test/differential/differences/difference.ts";
import { apacheStormVersion } from "../interop/apache-storm-jars.ts";

const texts = {
  en: {
    title: "Differences from Apache Storm",
    other: "[中文](differences.zh.md)",
    introduction: [
      `What you learn on storm-lab also applies to Apache Storm. This page lists the exceptions, as of Storm ${apacheStormVersion}.`,
      "Our tests run the same topologies on both and fail on any difference that is not listed here.",
      "",
      "This page covers TypeScript topologies. A Java topology runs in Storm's own worker, so only the last tick",
      "and [Java workers](#java-workers) apply to it; ordering, back pressure and acks behave as in Storm. On a cluster, `pace: storm`",
      "or `storm-lab.java.worker.tuning: false` gives a Java worker Storm's own classes, heap and compiler thresholds.",
      "⚠ marks cases where Storm loses data or produces a wrong result. Review these rows before you move a topology to Storm.",
      "[engines.md](engines.md) lists the features that each engine supports.",
    ],
    columns: ["when", "Apache Storm", "storm-lab", "why"],
  },
  zh: {
    title: "与 Apache Storm 的差异",
    other: "[English](differences.md)",
    introduction: [
      `你在 storm-lab 上学到的，在 Apache Storm 上同样成立。本页列出例外，对比的是 Storm ${apacheStormVersion}。`,
      "我们的测试在两边运行同样的 topology，本页没有列出的任何差异都会让测试失败。",
      "",
      "本页针对 TypeScript topology。Java topology 在 Storm 原生的 worker 中运行，因此只有最后一个 tick",
      "和 [Java worker](#java-worker) 一节不同。顺序、反压和 ack 都与 Storm 相同。在集群上，`pace: storm`",
      "或 `storm-lab.java.worker.tuning: false` 会让 Java worker 使用 Storm 原本的类、堆和编译阈值。",
      "⚠ 表示 Storm 在这里会丢失数据或给出错误的结果。把 topology 迁到 Storm 之前，请先看这些行。",
      "[engines.md](engines.md) 列出了各引擎支持的功能。",
    ],
    columns: ["情形", "Apache Storm", "storm-lab", "原因"],
  },
};

export function renderDifferencesPage(groups: readonly DifferenceGroup[], language: Language): string {
  const { title, other, introduction, columns } = texts[language];
  const sections = groups.flatMap((group) => [
    "",
    `## ${group.title[language]}`,
    "",
    renderRow(columns),
    "|---|---|---|---|",
    ...group.rows.map((row) => renderRow(listCells(row, language))),
  ]);
  const source = "<!-- npm run docs writes this page from test/differential/differences. -->";
  return `${[`# ${title}`, "", source, "", other, "", ...introduction, ...sections].join("\n")}\n`;
}

function listCells({ when, storm, stormLab, reason, isTrap }: Difference, language: Language): string[] {
  return [when[language], `${isTrap ? "⚠ " : ""}${storm[language]}`, stormLab[language], reason[language]];
}

function renderRow(cells: readonly string[]): string {
  return `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |`;
}
