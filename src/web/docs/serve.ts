/**
 * Serves the documents to a browser on this machine.
 * A URL is `/LANGUAGE/PATH`, with the path that the file has in the repository.
 */

import {
  errorResponse,
  type HttpBytes,
  type HttpResponse,
  type HttpServer,
  serveHttp,
} from "../../network/http/index.ts";
import { defineError, exitCodes, getErrorMessage, suggestCommand } from "../../platform/base/index.ts";
import { extname } from "../../platform/base/paths.ts";
import { type Language, languages } from "../../platform/i18n/index.ts";
import { loopbackAddress, type Runtime } from "../../runtime/index.ts";
import { renderFolder, renderNotFound, renderPage, renderSearchResults, renderSourceFile } from "./articles.ts";
import type { Documents } from "./documents.ts";
import { renderFrontPage } from "./front-page.ts";
import { type Article, type PageRequest, renderLayout } from "./layout.ts";
import { buildNavigation, listNavigationPaths, type NavigationGroup } from "./navigation.ts";
import {
  contentsPath,
  decodeUrlPart,
  formatUrl,
  getPageLanguage,
  isPage,
  scriptPath,
  translatePath,
} from "./page-paths.ts";
import { SearchIndex, selectSearchLanguage } from "./search.ts";

export interface DocumentServerOptions {
  /** The port to listen on, or 0 for any free port. */
  readonly port: number;
  /** The language for a URL that names none. */
  readonly language: Language;
}

const connectionsMax = 100;
const queryLengthMax = 200;
/** Forbids inline scripts and external resources. Source: Content Security Policy Level 3. */
const policy =
  "default-src 'none'; script-src 'self'; connect-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; " +
  "form-action 'self'; base-uri 'none'";
/** The file types that are served raw. All others are rendered as source code. */
const contentTypes = new Map([
  [".css", "text/css;charset=utf-8"],
  [".png", "image/png"],
  [".gif", "image/gif"],
  [".svg", "image/svg+xml"],
]);

/** Listens on loopback. Rejects with SL-HTTP-LISTEN. */
export function serveDocuments(
  runtime: Runtime,
  documents: Documents,
  options: DocumentServerOptions,
): Promise<HttpServer> {
  const router = new Router(documents, options.language);
  return serveHttp(runtime, {
    name: "storm-lab docs",
    portKey: "--port",
    host: loopbackAddress,
    port: options.port,
    names: [],
    bodyBytesMax: 0,
    connectionsMax,
    headers: { "Content-Security-Policy": policy, "X-Content-Type-Options": "nosniff" },
    handler: ({ target }, answer) => {
      try {
        answer(router.respond(target));
      } catch (error) {
        answer(errorResponse(500, getErrorMessage(error), "Internal Error"));
      }
      return null;
    },
  });
}

/**
 * Resolves a name such as `book/03-acking`, `docs/install.md#on-windows` or `acking` to a URL path. An empty name gives
 * the front page, and unknown words give a search. Throws SL-DOCS-PAGE for a path that does not exist.
 */
export function findPageUrl(documents: Documents, name: string, language: Language): string {
  if (name === "") return `/${language}/`;
  const [typed = "", anchor = ""] = name.normalize("NFKC").replaceAll("\\", "/").split("#");
  const path = findNamedPath(documents, typed.replace(/^\.\//, "").replace(/\/$/, ""));
  if (path === undefined) {
    if (typed.includes("/") || isPage(typed)) throw unknownPageError(name);
    return `/${language}/search?q=${encodeURIComponent(name)}`;
  }
  const url = documents.createLinkResolver("index", language).resolveLink(`${path}#${anchor}`);
  return url === null || getPageLanguage(path) === "zh" ? formatUrl(getPageLanguage(path), { path, anchor }) : url;
}

/** Prefers an exact path. Otherwise matches page names case-insensitively, with optional folder and number. */
function findNamedPath(documents: Documents, name: string): string | undefined {
  const exact = [`docs/${name}.md`, `docs/${name}`, `${name}.md`, name].flatMap(
    (path) => documents.findPath(path) ?? [],
  );
  const ending = `/${name.toLowerCase().replace(/\.md$/, "")}.md`;
  const pages = [...documents.files.keys()].filter((path) => path.startsWith("docs/"));
  const inDocs = pages.filter((path) => path.toLowerCase() === `docs${ending}`);
  const numbered = pages.filter((path) => /\/\d+-/.test(path) && path.replace(/\/\d+-/, "/").endsWith(ending));
  const anywhere = pages.filter((path) => `/${path.toLowerCase()}`.endsWith(ending));
  return [...exact, ...inDocs, ...numbered, ...anywhere][0];
}

class Router {
  readonly #documents: Documents;
  readonly #defaultLanguage: Language;
  readonly #navigations: Partial<Record<Language, NavigationGroup[]>> = {};
  readonly #indexes: Partial<Record<Language, SearchIndex>> = {};

  constructor(documents: Documents, defaultLanguage: Language) {
    this.#documents = documents;
    this.#defaultLanguage = defaultLanguage;
  }

  respond(target: string): HttpResponse | HttpBytes {
    // Collapse leading slashes, or the URL parser would treat the `x` in `//x` as a host.
    const { pathname, searchParams } = new URL(target.replace(/^\/+/, "/"), "http://localhost");
    const segments = decodeUrlPart(pathname)
      .split("/")
      .filter((segment) => segment !== "");
    const given = languages.find((each) => each === segments[0]);
    const language = given ?? this.#defaultLanguage;
    const named = segments.slice(given === undefined ? 0 : 1).join("/");
    if (named === "") return this.#show(renderFrontPage(language), { language, path: "", query: "" });
    if (named === "search") return this.#search(language, (searchParams.get("q") ?? "").slice(0, queryLengthMax));
    const path = this.#documents.findPath(named);
    if (path === null) return this.#show(renderNotFound(language), { language, path: contentsPath, query: "" }, 404);
    const bytes = this.#documents.files.get(path);
    const contentType = path === scriptPath ? "text/javascript;charset=utf-8" : contentTypes.get(extname(path));
    if (bytes !== undefined && contentType !== undefined) return createBytesResponse(bytes, contentType);
    return this.#show(this.#renderArticle(path, language), { language, path: translatePath(path, "en"), query: "" });
  }

  #renderArticle(path: string, language: Language): Article {
    if (!this.#documents.files.has(path)) return renderFolder(this.#documents, path, language);
    return isPage(path) ? renderPage(this.#documents, path, language) : renderSourceFile(this.#documents, path);
  }

  #search(language: Language, query: string): HttpResponse {
    const searched = selectSearchLanguage(query, language);
    this.#indexes[searched] ??= new SearchIndex(
      this.#documents,
      listNavigationPaths(this.#documents, searched),
      searched,
    );
    const article = renderSearchResults(query, this.#indexes[searched].search(query), language);
    return this.#show(article, { language, path: "search", query });
  }

  #show(article: Article, request: PageRequest, status = 200): HttpResponse {
    const body = renderLayout(article, request, this.#getNavigation(request.language));
    return { status, contentType: "text/html;charset=utf-8", body };
  }

  #getNavigation(language: Language): NavigationGroup[] {
    this.#navigations[language] ??= buildNavigation(this.#documents, language);
    return this.#navigations[language];
  }
}

function createBytesResponse(bytes: Uint8Array, contentType: string): HttpBytes {
  const read = async (position: number, max: number) => bytes.subarray(position, position + max);
  return { status: 200, contentType, length: bytes.length, read, close: () => {} };
}

const unknownPageError = defineError({
  code: "SL-DOCS-PAGE",
  meaning: { en: "The specified documentation page does not exist.", zh: "指定的文档页面不存在。" },
  hint: {
    en: "Run `storm-lab docs` to open the home page, which has a table of contents and a search box.",
    zh: "运行 `storm-lab docs` 打开首页，可查看目录或搜索。",
  },
  exitCode: exitCodes.usage,
  describe: (name: string) => ({
    what: { en: `page ${JSON.stringify(name)} not found`, zh: `未找到页面 ${JSON.stringify(name)}` },
    why: {
      en: "pages are named after their files in docs/, such as install or book/03-acking",
      zh: "页面名称即 docs/ 中的文件名，例如 install 或 book/03-acking",
    },
    hint: suggestCommand("storm-lab docs"),
  }),
});
