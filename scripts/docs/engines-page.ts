/** Writes the table of features in docs/engines.md and its translation. */

import type { Language, Text } from "../../src/platform/i18n/index.ts";
import type { features as allFeatures, Feature } from "../../src/storm/user-code/index.ts";
import { renderGeneratedPart } from "./translations.ts";

const yes = { en: "**yes**", zh: "**是**" };
const onlyOurs = { en: "only in TypeScript", zh: "仅限 TypeScript" };
/** The observed behaviour of Java topologies that use Storm's classes on a storm-lab cluster. */
const inJava: Readonly<Record<string, Text>> = {
  ...{ groupings: yes, partialKey: yes, partialKeyElse: yes, customGrouping: yes, coordination: yes, functions: yes },
  ...{ tracking: yes, windows: yes, ticks: yes, hooks: yes, errors: yes, programs: yes },
  ...{ emitAnswer: yes, workerFacts: yes, resetTimeout: yes, files: onlyOurs, publish: onlyOurs },
  direct: { en: `${yes.en}, in Java`, zh: `${yes.zh}，在 Java 里` },
  groupingsOfPrograms: { en: "not tested", zh: "未测试" },
  directOfPrograms: {
    en: "**yes** in a jar built for Storm 1; otherwise the worker crashes here too, and submit cannot detect such a program",
    zh: "为 Storm 1 构建的 jar **可以**；其他情况下 worker 同样会崩溃，且提交时无法检测出此类程序",
  },
  trident: { en: `${yes.en}, Storm's own`, zh: `${yes.zh}，Storm 原生实现` },
  sinks: { en: `${yes.en}, with storm-redis and storm-jdbc`, zh: `${yes.zh}，用 storm-redis 和 storm-jdbc` },
  kafka: { en: `${yes.en}, Storm's own`, zh: `${yes.zh}，Storm 原生实现` },
  states: {
    en: `${yes.en}, in memory and in Redis`,
    zh: `${yes.zh}，保存在内存和 Redis 中`,
  },
  metrics: {
    en: `${yes.en}: metrics consumers receive them with \`topology.enable.v2.metrics.tick\``,
    zh: `${yes.zh}：设置 \`topology.enable.v2.metrics.tick\` 后，指标消费者能收到它们`,
  },
} satisfies Record<keyof typeof allFeatures, Text>;

const head = { en: "| | on Apache Storm | Java on storm-lab |", zh: "| | 在 Apache Storm 上 | storm-lab 上的 Java |" };
const supportLabels = { yes, less: { en: "**limited**", zh: "**受限**" }, no: { en: "**no**", zh: "**否**" } };
const colon = { en: ": ", zh: "：" };

export function renderFeatureTable(features: Readonly<Record<string, Feature>>, language: Language): string {
  const rows = Object.entries(features).map(([key, feature]) => {
    const label = supportLabels[feature.onApacheStorm][language];
    const why = feature.onApacheStorm === "yes" ? "" : colon[language] + feature.why[language];
    return `| ${feature.name[language]} | ${label}${why} | ${inJava[key]?.[language]} |`;
  });
  return renderGeneratedPart("features", [head[language], "|---|---|---|", ...rows].join("\n"));
}
