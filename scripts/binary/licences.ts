/** Collects the licences of bundled packages and of Node, which must be distributed with the executable. */
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { standardLicences } from "./standard-licences.ts";

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly author?: string | { readonly name: string };
  readonly repository?: string | { readonly url: string };
}

/** Collects the licences of the packages in `folders`. Throws if one has neither a licence file nor a known licence. */
export function collectLicences(folders: readonly string[]): Uint8Array {
  return Buffer.from(folders.flatMap(readLicences).join(""));
}

export function formatLicence(title: string, text: string): string {
  return `${"=".repeat(72)}\n${title}\n\n${text}\n`;
}

function readLicences(folder: string): string[] {
  const manifest = JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as Manifest;
  const format = (file: string, text: string) => formatLicence(`${manifest.name} ${manifest.version}: ${file}`, text);
  const own = readdirSync(folder).filter((name) => /^(licen[cs]e|copying|notice)/i.test(name));
  const texts = [...own, ...findFontLicences(folder)]
    .sort()
    .map((name) => format(name, readFileSync(join(folder, name), "utf8")));
  const hasLicenceFile = own.some((name) => !/^notice/i.test(name));
  return hasLicenceFile ? texts : [format("package.json", describeStatedLicence(manifest)), ...texts];
}

function describeStatedLicence({ name, license = "none", author, repository }: Manifest): string {
  const text = standardLicences.get(license);
  if (text === undefined)
    throw new Error(
      `${name} has no licence file, and states the licence ${license}. Add its text to scripts/binary/standard-licences.ts.`,
    );
  const authorName = typeof author === "object" ? author.name : author;
  const source = typeof repository === "object" ? repository.url : repository;
  return [
    "The package has no licence file. This is what its package.json states, with the standard text of that licence.",
    "",
    `Licence: ${license}`,
    ...(authorName === undefined ? [] : [`Author: ${authorName}`]),
    ...(source === undefined ? [] : [`Source: ${source}`]),
    "",
    text,
  ].join("\n");
}

/** The font of `storm-lab plot` has a licence of its own. */
function findFontLicences(folder: string): string[] {
  return basename(folder) === "blessed" ? ["usr/fonts/LICENSE"] : [];
}

/** Returns the folders of the packages among esbuild's inputs, relative to the root. */
export function listPackageFolders(inputs: Readonly<Record<string, unknown>>): string[] {
  const folders = Object.keys(inputs).map((path) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0]);
  return [...new Set(folders.filter((folder) => folder !== undefined))].sort();
}
