/** Collects the licences of bundled packages and of Node, which must travel with the executable. */
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";

/** `folders`: the packages' folders. */
export function collectLicences(folders: readonly string[]): Uint8Array {
  const texts = folders.flatMap((folder) =>
    [...readdirSync(folder).filter((name) => /^(licen[cs]e|copying|notice)/i.test(name)), ...findFontLicences(folder)]
      .sort()
      .map(
        (name) => `${"=".repeat(72)}\n${readTitle(folder)}: ${name}\n\n${readFileSync(join(folder, name), "utf8")}\n`,
      ),
  );
  return Buffer.from(texts.join(""));
}

/** The font of `storm-lab plot` has a licence of its own. */
function findFontLicences(folder: string): string[] {
  return basename(folder) === "blessed" ? ["usr/fonts/LICENSE"] : [];
}

function readTitle(folder: string): string {
  const { name, version } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as Record<string, string>;
  return `${name} ${version}`;
}

/** Returns the folders of the packages among esbuild's inputs, from the root. */
export function listPackageFolders(inputs: Readonly<Record<string, unknown>>): string[] {
  const folders = Object.keys(inputs).map((path) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0]);
  return [...new Set(folders.filter((folder) => folder !== undefined))].sort();
}
