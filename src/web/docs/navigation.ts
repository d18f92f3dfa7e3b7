/**
 * Builds the navigation from docs/README.md: each of its sections is a group, and each link an entry. The pages in the
 * folder `NAME` are nested under `NAME.md` or `NAME/README.md`, sorted by name, so a new chapter appears automatically.
 */
import { basename } from "../../platform/base/paths.ts";
import type { Language } from "../../platform/i18n/index.ts";
import type { Documents } from "./documents.ts";
import { contentsPath, getPageLanguage, isPage, parseLink, translatePath } from "./page-paths.ts";

export interface NavigationGroup {
  readonly title: string;
  readonly entries: readonly NavigationEntry[];
}

export interface NavigationEntry {
  /** The path of the English page. */
  readonly path: string;
  readonly title: string;
  readonly children: readonly NavigationEntry[];
}

export function buildNavigation(documents: Documents, language: Language): NavigationGroup[] {
  const contents = documents.selectTranslation(contentsPath, language);
  const groups = documents.getPage(contents).sections.filter(({ depth }) => depth === 2);
  return groups.map(({ heading, links }) => ({
    title: heading,
    entries: links.flatMap(({ href, text }) => {
      const path = translatePath(parseLink(contents, href)?.path ?? "", "en");
      return documents.files.has(path)
        ? [{ path, title: text, children: listChildren(documents, path, language) }]
        : [];
    }),
  }));
}

/** Returns the paths of all pages in the navigation, in the order of reading. */
export function listNavigationPaths(documents: Documents, language: Language): string[] {
  return flattenEntries(buildNavigation(documents, language).flatMap(({ entries }) => entries)).map(({ path }) => path);
}

/** Returns the entries and their descendants, in reading order. */
export function flattenEntries(entries: readonly NavigationEntry[]): NavigationEntry[] {
  return entries.flatMap((entry) => [entry, ...flattenEntries(entry.children)]);
}

function listChildren(documents: Documents, parent: string, language: Language): NavigationEntry[] {
  const folder = parent.replace(/(\/README)?\.md$/, "/");
  if (!folder.startsWith("docs/")) return [];
  const below = [...documents.files.keys()].filter(
    (path) => path.startsWith(folder) && path !== parent && isPage(path) && getPageLanguage(path) === "en",
  );
  const indexes = below.filter((path) => basename(path) === "README.md");
  const isBelowIndex = (path: string) =>
    indexes.some((index) => index !== path && path.startsWith(index.replace(/README\.md$/, "")));
  return below
    .filter((path) => !isBelowIndex(path))
    .map((path) => ({
      path,
      title: documents.getPage(documents.selectTranslation(path, language)).title,
      children: listChildren(documents, path, language),
    }));
}
