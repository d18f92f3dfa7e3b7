/** Reads the files of the web site: the pages of docs/, and whatever they link to. No other file can be requested. */
import { join } from "../../platform/base/paths.ts";
import { languages } from "../../platform/i18n/index.ts";
import { type FileSystem, listFiles } from "../../runtime/index.ts";
import { isPage, isSourcePath, parseLink, scriptPath, stylesheetPath, translatePath } from "./page-paths.ts";

/** Returns the files by their paths from `root`, sorted. A linked file that this installation lacks is left out. */
export async function collectDocumentFiles(fs: FileSystem, root: string): Promise<Map<string, Uint8Array>> {
  const files = new Map<string, Uint8Array>();
  const wanted = new Set([stylesheetPath, scriptPath, ...(await listPages(fs, root))]);
  for (const path of wanted) {
    const stat = await fs.stat(join(root, path));
    if (stat?.kind === "directory") {
      for (const file of await listFolderFiles(fs, root, path)) wanted.add(file);
    } else if (stat?.kind === "file") {
      const bytes = await fs.readFile(join(root, path));
      files.set(path, bytes);
      if (isPage(path)) for (const linked of listLinkedPaths(path, bytes)) wanted.add(linked);
    }
  }
  return new Map([...files].sort(([one], [other]) => (one < other ? -1 : 1)));
}

async function listPages(fs: FileSystem, root: string): Promise<string[]> {
  return (await listFiles(fs, join(root, "docs"))).filter(isPage).map((path) => `docs/${path}`);
}

async function listFolderFiles(fs: FileSystem, root: string, folder: string): Promise<string[]> {
  const paths = (await fs.list(join(root, folder)))
    .filter((name) => !name.startsWith("."))
    .map((name) => join(folder, name));
  const stats = await Promise.all(paths.map((path) => fs.stat(join(root, path))));
  return paths.filter((_, index) => stats[index]?.kind === "file");
}

/** Finds links with regular expressions, because parsing all pages would slow startup. False matches are harmless. */
function listLinkedPaths(page: string, bytes: Uint8Array): string[] {
  const text = new TextDecoder().decode(bytes);
  const links = [...text.matchAll(/\]\(([\w./-]+)[#)\s]/g)].flatMap(
    ([, href = ""]) => parseLink(page, href)?.path ?? [],
  );
  const sources = [...text.matchAll(/`([\w./-]+)`/g)].map(([, code = ""]) => code).filter(isSourcePath);
  return [...links, ...sources, ...languages.map((language) => translatePath(page, language))];
}
