/** Wraps an article in the header and navigation. Pages are readable without JavaScript. */

import { createTranslator, type Language } from "../../platform/i18n/index.ts";
import { escapeHtml } from "./escape-html.ts";
import type { Section } from "./markdown.ts";
import { flattenEntries, type NavigationEntry, type NavigationGroup } from "./navigation.ts";
import { contentsPath, formatUrl, scriptPath, stylesheetPath } from "./page-paths.ts";
import { texts } from "./texts.ts";

export interface Article {
  readonly title: string;
  readonly html: string;
  /** The headings that are listed beside the text. */
  readonly outline: readonly Section[];
  /** For each anchor, the same section's anchor in the other language. Default: none. */
  readonly otherAnchors?: Readonly<Record<string, string>>;
}

export interface PageRequest {
  readonly language: Language;
  /** The path of the English page, of another file, or `search`. Empty for the front page. */
  readonly path: string;
  /** The words in the search field. */
  readonly query: string;
}

export function renderLayout(article: Article, request: PageRequest, navigation: readonly NavigationGroup[]): string {
  const { language } = request;
  const t = createTranslator(texts, language);
  return `<!doctype html>
<html lang="${language}"><head><meta charset="utf-8"><title>${escapeHtml(article.title)} · storm-lab</title>
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="data:,"><link rel="stylesheet" href="/${language}/${stylesheetPath}">
<script src="/${language}/${scriptPath}"></script></head><body>
${renderHeader(article, request)}
<div class="columns">
<main>${article.html}${renderNeighbours(request, navigation)}</main>
${renderOutline(article, language)}
${renderNavigation(request, navigation)}
</div><template id="copy-button">
<button class="copy" aria-live="polite" data-copied="${t("copied")}" data-refused="${t("copyRefused")}">${t("copy")}</button>
</template><template id="server-down"><p role="alert">${t("serverDown")}</p></template></body></html>
`;
}

function renderHeader({ otherAnchors = {} }: Article, { language, path, query }: PageRequest): string {
  const t = createTranslator(texts, language);
  const other = language === "en" ? "zh" : "en";
  const otherUrl =
    formatUrl(other, { path, anchor: "" }) + (query === "" ? "" : `?${new URLSearchParams({ q: query })}`);
  return `<header><a class="home" href="/${language}/">storm-lab</a>
<form role="search" action="/${language}/search">
<input type="search" name="q" value="${escapeHtml(query)}" aria-label="${t("search")}" autocomplete="off" required>
<button>${t("search")}</button>
<div class="suggestions" hidden></div></form>
<a class="to-contents" href="#site-contents">${t("contents")}</a>
<a href="${escapeHtml(otherUrl)}" lang="${other}" hreflang="${other}"
data-anchors="${escapeHtml(JSON.stringify(otherAnchors))}">${t("otherLanguage")}</a>
<button class="scheme">${t("dark")}</button></header>`;
}

/** Expands only the current page's group, so that its entry is visible. */
function renderNavigation(request: PageRequest, navigation: readonly NavigationGroup[]): string {
  const t = createTranslator(texts, request.language);
  const open = navigation.find(({ entries }) => hasPage(entries, request.path)) ?? navigation[0];
  const groups = navigation.map((group) => {
    const summary = `<summary>${escapeHtml(group.title)}</summary>`;
    return `<details${group === open ? " open" : ""}>${summary}${renderEntries(group.entries, request)}</details>`;
  });
  const all = `<a href="${formatUrl(request.language, { path: contentsPath, anchor: "" })}">${t("allDocuments")}</a>`;
  return `<nav id="site-contents" aria-label="${t("contents")}">${groups.join("\n")}${all}</nav>`;
}

function renderEntries(entries: readonly NavigationEntry[], request: PageRequest): string {
  const items = entries.map((entry) => {
    const url = formatUrl(request.language, { path: entry.path, anchor: "" });
    const current = entry.path === request.path ? ' aria-current="page"' : "";
    const isExpanded = entry.children.length > 0 && hasPage([entry], request.path);
    const children = isExpanded ? renderEntries(entry.children, request) : "";
    return `<li><a href="${url}"${current}>${escapeHtml(entry.title)}</a>${children}</li>`;
  });
  return `<ul>${items.join("")}</ul>`;
}

function hasPage(entries: readonly NavigationEntry[], path: string): boolean {
  return flattenEntries(entries).some((entry) => entry.path === path);
}

function renderOutline({ outline }: Article, language: Language): string {
  if (outline.length < 2) return "";
  const label = createTranslator(texts, language)("onThisPage");
  const items = outline.map(
    ({ anchor, heading }) => `<li><a href="#${escapeHtml(anchor)}">${escapeHtml(heading)}</a></li>`,
  );
  return `<nav class="outline" aria-label="${label}"><strong>${label}</strong><ul>${items.join("")}</ul></nav>`;
}

function renderNeighbours({ language, path }: PageRequest, navigation: readonly NavigationGroup[]): string {
  const t = createTranslator(texts, language);
  const entries = flattenEntries(navigation.flatMap((group) => group.entries));
  const index = entries.findIndex((entry) => entry.path === path);
  if (index < 0) return "";
  const renderNeighbour = (entry: NavigationEntry | undefined, relation: "prev" | "next", label: string) => {
    if (entry === undefined) return "";
    const url = formatUrl(language, { path: entry.path, anchor: "" });
    return `<a rel="${relation}" href="${url}"><small>${label}</small>${escapeHtml(entry.title)}</a>`;
  };
  const previous = renderNeighbour(entries[index - 1], "prev", t("previous"));
  const next = renderNeighbour(entries[index + 1], "next", t("next"));
  return `<nav class="neighbours" aria-label="${t("neighbours")}">${previous}${next}</nav>`;
}
