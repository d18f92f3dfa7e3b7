/** Writes docs/storm-yaml.md, and the tables of its translation. */

import type { Language, Text } from "../../src/platform/i18n/index.ts";
import type { KeySpec, KeySupport, Keys } from "../../src/storm/conf/index.ts";
import { renderGeneratedPart } from "./translations.ts";

const supportLabels: Readonly<Record<KeySupport, Text>> = {
  yes: { en: "yes", zh: "是" },
  no: { en: "no", zh: "否" },
  refused: { en: "refused", zh: "拒绝" },
};
const head = { en: "| key | default | what it is | honoured |", zh: "| 配置项 | 默认值 | 含义 | 是否生效 |" };
const colon = { en: ": ", zh: "：" };

export function renderStormYamlPage(keys: Keys): string {
  return `# storm.yaml

[中文](storm-yaml.zh.md)

Made by \`npm run docs\` from the keys in the sources. Names and defaults are those of Apache Storm 2.8.

A daemon reads the first of these files that exists: the one that \`--config\` names, \`storm.yaml\` in \`$STORM_CONF_DIR\`,
\`conf/storm.yaml\` in its working folder. A client also looks for \`~/.storm/storm.yaml\`, and then for
[the cluster on this machine](cluster.md#what-up-does). The files are YAML 1.1, as in Storm: \`yes\` means true, and \`10_000\` is a number.

The option \`-c key=value\` overrides the file. Give it once for each key. Its value is read as JSON if possible, else as text.
\`storm-lab localconfvalue KEY\` prints the value in use.

The last column says what storm-lab's own engine does with a key:

- **yes**: the key works as in Storm.
- **no**: the key is ignored, and a warning says so.
- **refused**: only the default is allowed. Any other value is an error.

[Java topologies](engines.md#on-a-cluster-of-our-own) run in Apache Storm's own worker. That worker also uses keys that are marked **no**
here, such as \`topology.kryo.register\`.

You can use keys of your own, too. If a key looks like a misspelt one of Storm's, a warning says so.

[Apache Storm](engines.md) supports all its keys. A client that talks to an Apache Storm cluster therefore accepts them. Only keys
that say how to connect, such as \`storm.thrift.transport\`, are still refused: the client itself does not support them.

## Keys of Storm 3

These keys come from Storm's public source and release notes. A new key that no other table here names has no effect on storm-lab's own
engine.

| version | change | keys |
|---|---|---|
| 3.0 | new | \`storm.compression.zstd.level\` and \`.max.decompressed.bytes\`; \`storm.compression.gzip.max.decompressed.bytes\` |
| 3.0 | new | \`topology.tuple.compression.enable\`, \`.threshold\` and \`.max.decompressed.bytes\` |
| 3.0 | new | \`topology.stats.ewma.enable\` and \`.smoothing.factor\`; \`topology.upstream.feedback.enable\` and \`.freq.secs\` |
| 3.0 | new | \`topology.producer.batch.dynamic\`, \`nimbus.even.rebalance.max.free.per.topology\` |
| 3.0 | new | \`nimbus.even.rebalance.idle.supervisor.enabled\` and \`.min.stable.rounds\` |
| 3.0 | another default | \`storm.meta.serialization.delegate\` writes zstd; storm-lab reads both, and writes gzip |
| 3.1 | new | \`ui.enable.jsonp\` |
| 3.2 | new | \`topology.tracing.tracer\` |
| 3.2 | gone | \`storm.metrics.reporters\`, \`topology.backpressure.enable\`, \`nimbus.supervisor.timeout.secs\` |
| 3.2 | gone | \`blobstore.hdfs.principal\`, \`blobstore.hdfs.keytab\` |

${renderKeyTables(keys, "en")}
`;
}

export function renderKeyTables(keys: Keys, language: Language): string {
  const families = Map.groupBy(Object.entries(keys), ([key]) => key.split(".")[0] ?? key);
  const sections = [...families].map(([family, entries]) => {
    const rows = entries.map(([key, spec]) => renderRow(key, spec, language));
    return [`## ${family}`, "", head[language], "|---|---|---|---|", ...rows].join("\n");
  });
  return renderGeneratedPart("keys", sections.join("\n\n"));
}

function renderRow(key: string, { default: byDefault, meaning, honoured, why }: KeySpec, language: Language): string {
  const label = supportLabels[honoured][language] + (honoured === "yes" ? "" : colon[language] + why[language]);
  const shown = byDefault === undefined ? "–" : `\`${JSON.stringify(byDefault)}\``;
  return `| \`${key}\` | ${shown} | ${meaning[language]} | ${label} |`;
}
