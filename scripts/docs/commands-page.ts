/** Writes docs/commands.md and commands.zh.md from the table of commands. */
import type { CommandSpec, OptionSpec } from "../../src/cli/index.ts";
import {
  type Catalogue,
  createTranslator,
  type Language,
  type Text,
  type Translator,
} from "../../src/platform/i18n/index.ts";

const texts = {
  title: { en: "Commands", zh: "命令" },
  about: {
    en: `Made by \`npm run docs\` from the table of commands; [中文](commands.zh.md). \`storm-lab help NAME\` prints one command's help;
\`storm-lab completion bash\` (zsh, fish, powershell) prints a completion script. A command's exit codes are in [errors.md](errors.md).`,
    zh: `由 \`npm run docs\` 从命令表生成；[English](commands.md)。\`storm-lab help 命令名 --lang zh\` 打印同样的内容；
\`storm-lab completion bash\`（zsh、fish、powershell）打印让 shell 补全命令的脚本。退出码见 [errors.zh.md](errors.zh.md)。`,
  },
  everyCommand: { en: "Every command takes:", zh: "所有命令都可以用：" },
  argument: { en: "argument", zh: "参数" },
  option: { en: "option", zh: "选项" },
  choices: { en: " ({choices})", zh: "（{choices}）" },
  preset: { en: "; default: {preset}", zh: "；默认 {preset}" },
} as const satisfies Catalogue;

interface Page {
  readonly language: Language;
  readonly t: Translator<typeof texts>;
}

export function renderCommandsPage(
  table: readonly CommandSpec[],
  globalOptions: readonly OptionSpec[],
  language: Language,
): string {
  const commands = table.filter(({ hidden }) => hidden !== true);
  const page: Page = { language, t: createTranslator(texts, language) };
  return `# ${page.t("title")}

${page.t("about")}

${commands.map(({ name, summary }) => `- [\`${name}\`](#${name}) – ${summary[language]}`).join("\n")}

${page.t("everyCommand")}

${renderOptionTable(globalOptions, page)}

${commands.map((spec) => renderSection(spec, [], page)).join("\n")}`;
}

function renderSection(spec: CommandSpec, above: readonly string[], page: Page): string {
  const { language, t } = page;
  const path = [...above, spec.name];
  const args = (spec.args ?? []).map(({ name }) => name);
  const usage = ["storm-lab", ...path, ...args, ...(spec.options === undefined ? [] : ["[options]"])].join(" ");
  const subcommands = (spec.subcommands ?? []).filter(({ hidden }) => hidden !== true);
  const isCallable = spec.run !== undefined;
  const parts = [
    `${"#".repeat(path.length + 1)} ${path.join(" ")}`,
    toSentence(spec.summary, language),
    spec.description?.[language] ?? "",
    isCallable ? renderCodeBlock([usage]) : "",
    isCallable
      ? renderTable(
          t("argument"),
          (spec.args ?? []).map(({ name, summary }) => [name, summary[language]] as const),
        )
      : "",
    isCallable && spec.options !== undefined ? renderOptionTable(spec.options, page) : "",
    renderCodeBlock(renderExamples(spec, language)),
    ...subcommands.map((sub) => renderSection(sub, path, page).trimEnd()),
  ];
  return `${parts.filter((part) => part !== "").join("\n\n")}\n`;
}

function renderExamples({ examples = [] }: CommandSpec, language: Language): string[] {
  const width = Math.max(0, ...examples.map(([commandLine]) => commandLine.length));
  return examples.map(([commandLine, meaning]) => `storm-lab ${commandLine.padEnd(width)}   # ${meaning[language]}`);
}

function renderCodeBlock(lines: readonly string[]): string {
  return lines.length === 0 ? "" : `\`\`\`\n${lines.join("\n")}\n\`\`\``;
}

function renderOptionTable(options: readonly OptionSpec[], page: Page): string {
  return renderTable(
    page.t("option"),
    options.map((option) => [option.flags, formatSummary(option, page)] as const),
  );
}

function formatSummary({ summary, choices, default: preset }: OptionSpec, { language, t }: Page): string {
  const oneOf = choices === undefined ? "" : t("choices", { choices: choices.join(", ") });
  return `${summary[language]}${oneOf}${preset === undefined ? "" : t("preset", { preset: String(preset) })}`;
}

function renderTable(head: string, rows: readonly (readonly [string, string])[]): string {
  if (rows.length === 0) return "";
  const lines = rows.map(([name, summary]) => `| \`${name}\` | ${summary.replaceAll("|", "\\|")} |`);
  return [`| ${head} | |`, "|---|---|", ...lines].join("\n");
}

function toSentence(summary: Text, language: Language): string {
  const text = summary[language];
  return language === "zh" ? `${text}。` : `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}
