/** Handles `--artifacts` and `--artifactRepositories`, in the form of `storm jar`. Source: Storm's `bin/storm.py` and AetherUtils, 2.8. */
import { type Artifact, type ArtifactRepository, getArtifacts } from "../../../../provision/index.ts";
import type { Runtime } from "../../../base/index.ts";
import type { CommandContext, CommandInput } from "../../command.ts";
import { badOption } from "../option-values.ts";
import { commandSay } from "../texts.ts";

export interface ArtifactsOptions {
  readonly artifacts: readonly Artifact[];
  readonly repositories: readonly ArtifactRepository[];
}

/** Throws SL-COMMAND-VALUE. */
export function artifactsOptions({ artifacts, artifactRepositories }: CommandInput["options"]): ArtifactsOptions {
  return {
    artifacts: wordsOf(artifacts).map(artifactOf),
    repositories: wordsOf(artifactRepositories).map(repositoryOf),
  };
}

/** Returns the files by their coordinates. Throws SL-JAR-ARTIFACTS. */
export async function filesOf(
  context: CommandContext,
  runtime: Runtime,
  { artifacts, repositories }: ArtifactsOptions,
): Promise<Readonly<Record<string, string>>> {
  if (artifacts.length === 0) return {};
  const names = artifacts.map(({ group, artifact, version }) => `${group}:${artifact}:${version}`).join(", ");
  context.stderr.write(`${commandSay(context)("getArtifacts", { names })}\n`);
  return getArtifacts(runtime, artifacts, repositories);
}

function wordsOf(option: unknown): string[] {
  return String(option ?? "")
    .split(",")
    .map((word) => word.trim())
    .filter((word) => word !== "");
}

const name = "[\\w.-]+";
const coordinates = new RegExp(
  `^(?<group>${name}):(?<artifact>${name})(?::(?<type>${name})(?::(?<classifier>${name}))?)?:(?<version>${name})$`,
);
const exclusion = /^(?<group>[\w.*-]+)(?::(?<artifact>[\w.*-]+))?$/;

function artifactOf(word: string): Artifact {
  const [one = "", ...excluded] = word.split("^");
  const { group, artifact, type, classifier, version } = coordinates.exec(one)?.groups ?? {};
  const without = excluded.map((text) => exclusion.exec(text)?.groups ?? {});
  if (
    group === undefined ||
    artifact === undefined ||
    version === undefined ||
    without.some((parts) => parts.group === undefined)
  )
    throw badOption("--artifacts", word, "GROUP:ARTIFACT:VERSION, then ^GROUP:ARTIFACT for each dependency to exclude");
  return {
    ...{ group, artifact, version },
    ...(type === undefined ? {} : { type }),
    ...(classifier === undefined ? {} : { classifier }),
    without: without.map(({ group: from = "*", artifact: which = "*" }) => ({ group: from, artifact: which })),
  };
}

function repositoryOf(word: string): ArtifactRepository {
  const [id = "", url = ""] = word.split("^");
  if (id === "" || url === "") throw badOption("--artifactRepositories", word, "NAME^URL");
  return { id, url };
}
