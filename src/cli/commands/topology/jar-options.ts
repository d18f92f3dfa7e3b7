/**
 * Parses the options for Java libraries. `--artifacts` and `--artifactRepositories` have the form of `storm jar`.
 * Source: Storm's `bin/storm.py` and AetherUtils, 2.8.
 */

import { verbatim } from "../../../platform/base/index.ts";
import type { Artifact, ArtifactRepository } from "../../../software/index.ts";
import type { OptionSpec } from "../../command.ts";
import { badOptionError, commaList } from "../shared/option-values.ts";

export interface ArtifactsOptions {
  readonly artifacts: readonly Artifact[];
  readonly repositories: readonly ArtifactRepository[];
}

export const jarOptions = [
  {
    flags: "--storm-home <folder>",
    javaOnly: true,
    summary: {
      en: "Apache Storm folder, archive or version (default: the cluster's version, from Maven Central; env: STORM_HOME)",
      zh: "本机 Apache Storm 的文件夹、压缩包或版本号（环境变量 STORM_HOME）；默认从 Maven Central 获取与集群相同的版本",
    },
  },
  {
    flags: "--jars <files>",
    javaOnly: true,
    type: commaList,
    summary: {
      en: "comma-separated list of other jars that the program needs",
      zh: "程序需要的其他 jar，用逗号分隔",
    },
  },
  {
    flags: "--artifacts <names>",
    javaOnly: true,
    summary: {
      en: "Maven artifacts that the program needs, with their dependencies. Exclude one with ^: a.b:c:1.0^g.h:i",
      zh: "程序依赖的 Maven artifact（含传递依赖）。用 ^ 排除某一个：a.b:c:1.0^g.h:i",
    },
  },
  {
    flags: "--artifactRepositories <places>",
    javaOnly: true,
    summary: {
      en: "additional Maven repositories for --artifacts, each as NAME^URL",
      zh: "--artifacts 使用的其他 Maven 仓库，每个写成 名称^URL",
    },
  },
] as const satisfies readonly OptionSpec[];

/** Parses `--artifacts` and `--artifactRepositories`. Throws SL-COMMAND-VALUE. */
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
