/**
 * The rules for the paths of documents. Each path starts at the root of the repository, such as
 * `docs/book/03-acking.md`. This code is pure.
 */
import { dirname, join } from "../../platform/base/paths.ts";
import type { Language } from "../../platform/i18n/index.ts";

/** The table of contents, from which the navigation is built. */
export const contentsPath = "docs/README.md";
export const stylesheetPath = "src/web/docs/docs.css";
export const scriptPath = "src/web/docs/docs.js";

export interface LinkTarget {
  readonly path: string;
  /** The fragment without `#`, or "" for the top of the page. */
  readonly anchor: string;
}

export function isPage(path: string): boolean {
  return path.endsWith(".md");
}

export function getPageLanguage(path: string): Language {
  return /[./]zh\.md$/.test(path) ? "zh" : "en";
}

/** Returns the page's path in `language`. A document is `NAME.md` and `NAME.zh.md`; a lab is `en.md` and `zh.md`. */
export function translatePath(path: string, language: Language): string {
  if (!isPage(path)) return path;
  if (/^labs\/.*[./](en|zh)\.md$/.test(path) && !path.includes("README"))
    return path.replace(/\w+\.md$/, `${language}.md`);
  return path.replace(/(\.zh)?\.md$/, language === "zh" ? ".zh.md" : ".md");
}

/** Resolves the link `href` of the page `from`. Returns null if it points outside the repository. */
export function parseLink(from: string, href: string): LinkTarget | null {
  if (/^([a-z][a-z+.-]*:|\/)/i.test(href)) return null;
  const [file = "", anchor = ""] = href.split("#").map(decodeUrlPart);
  const path = file === "" ? from : join(dirname(from), file).replace(/\/$/, "");
  return path.startsWith("..") ? null : { path, anchor };
}

/** True for code such as `src/storm/executor/acker.ts`, which becomes a link to that file. */
export function isSourcePath(code: string): boolean {
  return /^(src|provision)(\/[\w-]+)+\.ts$/.test(code);
}

/** Returns a page's URL: the language, followed by the path of the English page. */
export function formatUrl(language: Language, { path, anchor }: LinkTarget): string {
  return encodeURI(`/${language}/${translatePath(path, "en")}${anchor === "" ? "" : `#${anchor}`}`);
}

/** Decodes part of a URL. Invalid percent-encoding is returned unchanged. */
export function decodeUrlPart(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
