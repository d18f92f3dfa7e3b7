/**
 * Reads the options of `submit` that concern jars. `--artifacts` and `--artifactRepositories` have the form
 * of `storm jar`. Source: Storm's `bin/storm.py` and AetherUtils, 2.8.
 */

import { commandValueError, quoteTypedArg, type StormLabError, verbatim } from "../../platform/base/index.ts";
import { basename } from "../../platform/base/paths.ts";
import type { Artifact, ArtifactRepository } from "../../tools/index.ts";
import { badOptionError } from "./option-values.ts";

export interface ArtifactsOptions {
  readonly artifacts: readonly Artifact[];
  readonly repositories: readonly ArtifactRepository[];
}

/** Options and their flags. The names are those of CommandInput. */
const forJarsAlone = {
  stormHome: "--storm-home",
  jars: "--jars",
  artifacts: "--artifacts",
  artifactRepositories: "--artifactRepositories",
} as const;

/** Throws SL-COMMAND-VALUE for an option that works only with a jar. */
export function refuseJarsOptions(options: Readonly<Record<string, unknown>>, file: string): void {
  for (const [option, flag] of Object.entries(forJarsAlone)) {
    if (options[option] === undefined) continue;
    throw commandValueError({
      what: { en: `${flag} works only with a jar`, zh: `${flag} 只用于 jar` },
      why: { en: `${basename(file)} is not a Java topology`, zh: `${basename(file)} 不是 Java topology` },
      hint: {
        en: "leave it out; submit uploads the imports of a TypeScript topology and its folder resources/",
        zh: "去掉它；TypeScript topology 导入的文件和 resources/ 文件夹会随它一起上传",
      },
    });
  }
}

/** `option` is a name of CommandInput. */
export function notForJarsError(option: string): StormLabError {
  const flag = `--${option.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
  return commandValueError({
    what: { en: `${flag} does not work with a jar`, zh: `${flag} 对 jar 不起作用` },
    why: {
      en: "the Java program in it names its topology and submits it by itself",
      zh: "jar 里的 Java 程序自己给 topology 取名并提交",
    },
    hint: {
      en: `leave it out; if it is an option of your program, write it at the end, after two dashes: ${quoteTypedArg("--")} ${flag}`,
      zh: `去掉它；如果它是你的程序自己的选项，把它写在最后、两个短横线之后：${quoteTypedArg("--")} ${flag}`,
    },
  });
}

/** Throws SL-COMMAND-VALUE. */
export function parseArtifactsOptions({
  artifacts,
  artifactRepositories,
}: {
  readonly artifacts?: string | undefined;
  readonly artifactRepositories?: string | undefined;
}): ArtifactsOptions {
  return {
    artifacts: splitList(artifacts).map(parseArtifact),
    repositories: splitList(artifactRepositories).map(parseRepository),
  };
}

function splitList(option = ""): string[] {
  return option
    .split(",")
    .map((item) => item.trim())
    .filter((item) => item !== "");
}

const name = "[\\w.-]+";
const coordinates = new RegExp(
  `^(?<group>${name}):(?<artifact>${name})(?::(?<type>${name})(?::(?<classifier>${name}))?)?:(?<version>${name})$`,
);
const exclusion = /^(?<group>[\w.*-]+)(?::(?<artifact>[\w.*-]+))?$/;

function parseArtifact(arg: string): Artifact {
  const [one = "", ...excluded] = arg.split("^");
  const { group, artifact, type, classifier, version } = coordinates.exec(one)?.groups ?? {};
  const without = excluded.map((text) => exclusion.exec(text)?.groups ?? {});
  if (
    group === undefined ||
    artifact === undefined ||
    version === undefined ||
    without.some((parts) => parts.group === undefined)
  )
    throw badOptionError("--artifacts", arg, {
      en: "GROUP:ARTIFACT:VERSION, then ^GROUP:ARTIFACT for each dependency to exclude",
      zh: "GROUP:ARTIFACT:VERSION，后面为每个要排除的依赖加上 ^GROUP:ARTIFACT",
    });
  return {
    ...{ group, artifact, version },
    ...(type === undefined ? {} : { type }),
    ...(classifier === undefined ? {} : { classifier }),
    without: without.map(({ group: from = "*", artifact: which = "*" }) => ({ group: from, artifact: which })),
  };
}

function parseRepository(arg: string): ArtifactRepository {
  const [id = "", url = ""] = arg.split("^");
  if (id === "" || url === "") throw badOptionError("--artifactRepositories", arg, verbatim("NAME^URL"));
  return { id, url };
}
