/**
 * Reads libraries from the build scripts of Gradle and Leiningen. Both are programs, so only their plain forms are
 * understood: a library whose name and version are written together. This code is pure.
 */
import type { Artifact } from "../../software/index.ts";
import { type BuildFile, createBuildFile } from "./build-file.ts";

const gradleConfiguration =
  /(?:^|[{;])[ \t]*(?:compile|runtime|provided|implementation|api|shadow)\w*[ \t(]+((?:[,(]\s*|[^\r\n;])*)/gm;
/** Strings are matched first, because a glob in a string may look like the start of a comment. */
const gradleStringOrComment = /("[^"\n]*"|'[^'\n]*')|\/\*[\s\S]*?\*\/|\/\/.*/g;
const gradleVariable = /(\w+)\s*=\s*["']?([\w.-]+)["']?\s*;?\s*$/gm;

/** Parses build.gradle or build.gradle.kts. `properties` is the text of gradle.properties, or an empty string. */
export function parseGradleScript(script: string, properties: string): BuildFile {
  const text = script.replace(gradleStringOrComment, "$1");
  const variables = new Map(
    [...`${properties}\n${text}`.matchAll(gradleVariable)].map(([, name, value]) => [name, value]),
  );
  const expanded = text.replace(
    /\$\{?(?:\w+\.)*?(\w+)(?:\}|(?=["':]))/g,
    (whole, name: string) => variables.get(name) ?? whole,
  );
  const declared = [...expanded.matchAll(gradleConfiguration)].flatMap(([, rest = ""]) => parseGradleArtifacts(rest));
  const urls = [...text.matchAll(/\b(?:url|maven)\b[\s=(]*(?:uri\()?["'](https?:[^"']+)/g)].map(([, url = ""]) => url);
  return {
    ...createBuildFile(declared, urls),
    mainClass: /\bmainClass(?:Name)?\s*(?:=|\.set\()\s*["']([\w.$]+)["']/.exec(text)?.[1] ?? null,
  };
}

/** Reads `'group:name:version'`, or `group: 'g', name: 'n', version: 'v'`. */
function parseGradleArtifacts(text: string): Artifact[] {
  const readNamed = (key: string) => new RegExp(`\\b${key}\\s*[:=]\\s*["']([\\w.-]+)["']`).exec(text)?.[1];
  const group = readNamed("group");
  const artifact = readNamed("name");
  if (group !== undefined && artifact !== undefined) return [{ group, artifact, version: readNamed("version") ?? "" }];
  const strings = [...text.matchAll(/["']([\w.-]+):([\w.-]+):([\w.-]+)["']/g)];
  return strings.map(([, group = "", artifact = "", version = ""]) => ({ group, artifact, version }));
}

/** Parses project.clj. All profiles are read, because Storm is usually in the `dev` or `provided` profile. */
export function parseLeiningenScript(script: string): BuildFile {
  const text = script.replace(/^\s*;.*/gm, "");
  const declared = listValues(text, /:(?:dev-)?dependencies\s+/g).flatMap((list) =>
    [...list.matchAll(/\[(?:([\w.-]+)\/)?([\w.-]+)\s+"([^"]+)"/g)].map(([, group, artifact = "", version = ""]) => ({
      group: group ?? artifact,
      artifact,
      version,
    })),
  );
  const listStrings = (key: RegExp) =>
    listValues(text, key).flatMap((value) => [...value.matchAll(/"([^"]+)"/g)].map(([, each = ""]) => each));
  return {
    ...createBuildFile(declared, listStrings(/:repositories\s+/g)),
    resources: listStrings(/:resources?-paths?\s+/g).map((folder) => ({ folder })),
  };
}

/** Returns the string, vector or map that follows each key. */
function listValues(text: string, key: RegExp): string[] {
  return [...text.matchAll(key)].map(({ index, 0: name }) => {
    const rest = text.slice(index + name.length);
    let depth = 0;
    for (const { index: at, 0: token } of rest.matchAll(/"[^"]*"|[[\]{}]/g)) {
      if (token === "[" || token === "{") depth++;
      if (token === "]" || token === "}") depth--;
      if (depth <= 0) return rest.slice(0, at + token.length);
    }
    return rest;
  });
}
