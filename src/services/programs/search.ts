/**
 * Searches a machine for the programs of the services. One script for any `sh` does it, here and on hosts, which may
 * not have storm-lab yet. This code is pure.
 */
import { quoteShellArg } from "../../platform/base/index.ts";
import { installMark } from "../../software/conda/index.ts";
import { allServices, getService } from "../index.ts";
import type { ServicePrograms } from "../service-definition.ts";
import { getPackagesFolder } from "./user-packages.ts";

export interface FoundProgram {
  readonly name: string;
  readonly path: string;
  /** The output of `--version`. Empty means that the program was not run, or failed. */
  readonly version: string;
}

export const allPrograms = allServices.flatMap((service) => getService(service).programs ?? []);

export const programNames = allPrograms.flatMap(({ servers, clients }) => [...servers, ...clients]);

/**
 * Returns a script for `parsePrograms`. Pinned servers come first, because they are installed only if no other is
 * suitable. Then come the user's other packages, newest first, then PATH, then the system's server folders.
 */
export function buildSearchScript(labHome: string): string {
  const versioned = allPrograms.flatMap(({ servers, version }) => (version === undefined ? [] : servers));
  return `(packages=${quoteShellArg(getPackagesFolder(labHome))}
folders=$PATH:/usr/sbin:/usr/libexec:/usr/local/sbin
for folder in "$packages"/*/*/bin "$packages"/*/* "$packages"/*; do [ ! -d "$folder" ] || folders=$folder:$folders; done
for mark in "$packages"/*/${installMark}; do folders=\${mark%/*}/bin:$folders; done
set -f
IFS=:
for folder in $folders; do for name in ${programNames.join(" ")}; do
  file=$folder/$name version=
  [ -f "$file" ] && [ -s "$file" ] && [ -x "$file" ] || continue
  case $name in ${versioned.join("|")}) version=$("$file" --version 2>/dev/null) ;; esac
  printf 'program\\t%s\\t%s\\t%s\\n' "$name" "$file" "$version"
done; done)`;
}

export function parsePrograms(text: string): FoundProgram[] {
  const lines = [...text.matchAll(/^program\t(.+?)\t(.+?)\t(.*)$/gm)];
  return lines.map(([, name = "", path = "", version = ""]) => ({ name, path, version }));
}

/** Returns the first usable program with one of these names. An old server is chosen only if there is no other. */
export function chooseProgram(
  found: readonly FoundProgram[],
  programs: ServicePrograms,
  names: readonly string[],
): FoundProgram | undefined {
  const named = names.flatMap((name) => found.filter((each) => each.name === name));
  const usable = named.filter(({ path }) => programs.isUsable?.(path) ?? true);
  return usable.find((each) => isRecent(each, programs)) ?? usable[0];
}

/** Returns true if the service can run. `needsRecent` rejects an old server, for systems with a newer pinned server. */
export function hasPrograms(found: readonly FoundProgram[], programs: ServicePrograms, needsRecent: boolean): boolean {
  const server = chooseProgram(found, programs, programs.servers);
  if (server === undefined || (needsRecent && !isRecent(server, programs))) return false;
  return !programs.needsClient || chooseProgram(found, programs, programs.clients) !== undefined;
}

function isRecent(server: FoundProgram, { version }: ServicePrograms): boolean {
  return version === undefined || Number(version.pattern.exec(server.version)?.[1]) >= version.min;
}
