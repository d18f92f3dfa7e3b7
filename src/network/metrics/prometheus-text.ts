/**
 * Writes metrics in Prometheus's text format, always in the same order. Label values must be escaped: topologies,
 * components and functions may have any name. Source: Prometheus, Exposition formats, text-based format 0.0.4.
 */
import { assert, compareText } from "../../platform/base/index.ts";
import type { Labels, MetricFamily, Series } from "./families.ts";
import type { Distribution } from "./histogram.ts";

export const prometheusContentType = "text/plain; version=0.0.4; charset=utf-8";

/** Formats the families, omitting those without samples. */
export function formatPrometheus(families: readonly MetricFamily[]): string {
  const nonEmpty = families.filter(({ series }) => series.length > 0).sort((a, b) => compareText(a.name, b.name));
  return nonEmpty.map((family, index) => formatFamily(family, nonEmpty[index - 1])).join("");
}

function formatFamily({ name, help, type, series }: MetricFamily, before: MetricFamily | undefined): string {
  assert(name !== before?.name, `the metric ${name} is reported twice`);
  const texts = series.map(({ labels, value }): [string, Series["value"]] => [formatLabels(labels), value]);
  texts.sort(([a], [b]) => compareText(a, b));
  const lines = texts.flatMap(([labels, value]) =>
    typeof value === "number" ? [formatLine(name, labels, value)] : formatDistribution(name, labels, value, type),
  );
  return `# HELP ${name} ${help.replace(/[\\\n]/g, escapeCharacter)}\n# TYPE ${name} ${type}\n${lines.join("")}`;
}

function formatDistribution(
  name: string,
  labels: string,
  { buckets, sum, count }: Distribution,
  type: MetricFamily["type"],
): string[] {
  const bounds = type === "histogram" ? [...buckets, [Number.POSITIVE_INFINITY, count] as const] : [];
  const formatBucketLabels = (bound: number) =>
    (labels === "" ? "" : `${labels},`) + formatLabel("le", formatNumber(bound));
  return [
    ...bounds.map(([bound, each]) => formatLine(`${name}_bucket`, formatBucketLabels(bound), each)),
    formatLine(`${name}_sum`, labels, sum),
    formatLine(`${name}_count`, labels, count),
  ];
}

function formatLine(name: string, labels: string, value: number): string {
  return `${name}${labels === "" ? "" : `{${labels}}`} ${formatNumber(value)}\n`;
}

function formatLabels(labels: Labels): string {
  return Object.entries(labels)
    .map(([name, value]) => formatLabel(name, value))
    .join(",");
}

function formatLabel(name: string, value: string): string {
  return `${name}="${value.replace(/[\\\n"]/g, escapeCharacter)}"`;
}

function escapeCharacter(character: string): string {
  return character === "\n" ? "\\n" : `\\${character}`;
}

function formatNumber(value: number): string {
  if (value === Number.POSITIVE_INFINITY) return "+Inf";
  return value === Number.NEGATIVE_INFINITY ? "-Inf" : String(value);
}
