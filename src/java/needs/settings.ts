/** Reads a program's configuration files as Spring would: with its profiles and placeholders. This code is pure. */
import { isMap, isSeq, parseDocument } from "../../platform/base/yaml.ts";

export interface SettingsFile {
  /** The file's path in the jar. */
  readonly name: string;
  readonly text: string;
}

/** A file, or one document of a YAML file. */
interface Section {
  readonly text: string;
  readonly values: ReadonlyMap<string, string>;
  /** The profile that the section applies to, or undefined for all profiles. */
  readonly profile: string | undefined;
}

const commentedText = /<!--[\s\S]*?-->|^\s*[#!;].*/gm;
const activeKey = "spring.profiles.active";
/** Files that only build tools, such as MyBatis Generator, read. */
const toolFile = /generator[^/]*$/i;

/**
 * Returns the files' contents with comments removed and placeholders resolved, the active profiles first and inactive
 * ones last. `args`: the arguments of `main`, which may select the profile.
 */
export function resolveSettings(files: readonly SettingsFile[], args: readonly string[]): string[] {
  const sections = files.filter(({ name }) => !toolFile.test(name)).flatMap(splitSections);
  const general = sections.filter(({ profile }) => profile === undefined);
  const given = args.find((arg) => arg.startsWith(`--${activeKey}=`))?.split("=")[1];
  const profiles = expand(`\${spring.profiles.include:},${given ?? `\${${activeKey}:default}`}`, general);
  const active = expand(profiles, general)
    .split(",")
    .toReversed()
    .flatMap((name) => sections.filter(({ profile }) => profile === name.trim()));
  const ordered = [...new Set([...active, ...general, ...sections])];
  return ordered.map(({ text }) => expand(text, ordered));
}

/** Reads the lines `key=value` and `key: value`. Escapes are not supported. */
export function parseProperties(text: string): Map<string, string> {
  const lines = [...text.matchAll(/^[ \t]*([\w.-]+)[ \t]*[=:](.*)/gm)];
  return new Map(lines.map(([, key = "", value = ""]) => [key, value.trim()]));
}

function expand(text: string, sections: readonly Section[]): string {
  return text.replaceAll(
    /\$\{([\w.-]+)(?::([^{}]*))?\}/g,
    (whole, key: string, fallback?: string) =>
      sections.find(({ values }) => values.has(key))?.values.get(key) ?? fallback ?? whole,
  );
}

function splitSections({ name, text: whole }: SettingsFile): Section[] {
  const isYaml = /\.ya?ml$/.test(name);
  const [, ofName] = /(?:^|\/)application-([\w-]+)\.(?:properties|ya?ml)$/.exec(name) ?? [];
  const texts = whole.replaceAll(commentedText, "").split(/^---\s*$/m);
  return texts.map((text) => {
    const values = isYaml ? new Map(flatten(parseDocument(text).contents, [])) : parseProperties(text);
    const profile = ofName ?? values.get("spring.profiles") ?? values.get("spring.config.activate.on-profile");
    return { text, values, profile };
  });
}

/** Returns the values below a YAML node, by keys such as `spring.datasource.url`. */
function flatten(node: unknown, path: readonly unknown[]): [string, string][] {
  if (isMap(node)) return node.items.flatMap(({ key, value }) => flatten(value, [...path, key]));
  return [[path.join("."), isSeq(node) ? node.items.join() : String(node)]];
}
