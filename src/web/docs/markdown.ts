/**
 * Parses and renders Markdown, with the anchors that GitHub gives to headings.
 * Only this file uses marked and github-slugger.
 */
import Slugger from "github-slugger";
import { Lexer, Marked, type MarkedToken, Renderer, type Token } from "marked";
import { escapeHtml } from "./escape-html.ts";
import { highlightLines } from "./highlight.ts";

export interface Page {
  readonly title: string;
  readonly sections: readonly Section[];
}

/** A heading, and what follows it up to the next heading. */
export interface Section {
  readonly heading: string;
  /** 1 for the title, up to 6. */
  readonly depth: number;
  readonly anchor: string;
  /** The section's plain text, without paragraphs that consist only of a link. */
  readonly text: string;
  readonly links: readonly { readonly href: string; readonly text: string }[];
}

export interface LinkResolver {
  /** Returns the URL for a link or an image. Returns null if the target is not in this installation. */
  resolveLink(href: string): string | null;
  /** Returns the URL of the file that a piece of code names. Returns null if it names none. */
  resolveCode(code: string): string | null;
  /** Returns true if the link points to this page in the other language. */
  isTranslation(href: string): boolean;
}

/** The HTML tags that are passed through. Other text in angle brackets, such as `<name>`, is shown literally. */
const allowedHtml = /^\s*<(!--|\/?(a|br|details|summary|kbd|sub|sup)[\s/>])/;
/** Matches line breaks within Chinese text, which must not be rendered as spaces. */
const chineseLineBreak = /(?<=[\p{sc=Han}，。：；、）])\n(?=[\p{sc=Han}（])/gu;

export function parsePage(markdown: string): Page {
  const slugger = new Slugger();
  const tokens = Lexer.lex(markdown) as MarkedToken[];
  const headings = tokens.flatMap((token, index) => (token.type === "heading" ? [{ token, index }] : []));
  const sections = headings.map(({ token, index }, position): Section => {
    const body = tokens.slice(index + 1, headings[position + 1]?.index);
    const heading = toPlainText(token);
    const text = body
      .filter((block) => findOnlyLink(block) === undefined)
      .map(toPlainText)
      .join(" ")
      .replaceAll(/\s+/g, " ")
      .trim();
    return { heading, depth: token.depth, anchor: slugger.slug(heading), text, links: body.flatMap(listLinks) };
  });
  return { title: sections[0]?.heading ?? "", sections };
}

export function renderMarkdown(markdown: string, resolver: LinkResolver): string {
  const slugger = new Slugger();
  const renderer = new Renderer();
  const renderInline = (tokens: Token[]) => renderer.parser.parseInline(tokens);
  let isInLink = false;
  renderer.heading = (token) => {
    const id = escapeHtml(slugger.slug(toPlainText(token)));
    const self = `<a class="anchor" href="#${id}" aria-hidden="true" tabindex="-1"></a>`;
    return `<h${token.depth} id="${id}">${renderInline(token.tokens)}${self}</h${token.depth}>\n`;
  };
  renderer.paragraph = (token) => {
    const [image, , caption] = token.tokens as MarkedToken[];
    // A figure is an image, a line break, and a caption in italics.
    if (token.tokens.length === 3 && image?.type === "image" && caption?.type === "em")
      return `<figure><div tabindex="0">${renderInline([image])}</div><figcaption>${renderInline(caption.tokens)}</figcaption></figure>\n`;
    const href = findOnlyLink(token);
    // Omit the link to the translation, because the header has a language switch.
    return href !== undefined && resolver.isTranslation(href) ? "" : `<p>${renderInline(token.tokens)}</p>\n`;
  };
  renderer.link = ({ href, tokens }) => {
    isInLink = true;
    const html = renderInline(tokens);
    isInLink = false;
    return renderLink(resolver.resolveLink(href), html);
  };
  renderer.codespan = ({ text }) =>
    renderLink(isInLink ? null : resolver.resolveCode(text), `<code>${escapeHtml(text)}</code>`);
  renderer.image = ({ href, text }) => {
    const url = resolver.resolveLink(href);
    return url === null ? escapeHtml(text) : `<img src="${escapeHtml(url)}" alt="${escapeHtml(text)}">`;
  };
  renderer.code = ({ text, lang = "" }) =>
    `<pre tabindex="0"><code>${highlightLines(text, lang.split(" ")[0] ?? "").join("\n")}</code></pre>\n`;
  renderer.table = (token) =>
    `<div class="table" tabindex="0">${Renderer.prototype.table.call(renderer, token)}</div>\n`;
  renderer.text = (token) => Renderer.prototype.text.call(renderer, token).replaceAll(chineseLineBreak, "");
  renderer.html = ({ text }) => (allowedHtml.test(text) ? text : escapeHtml(text));
  return new Marked().parse(markdown, { renderer, async: false });
}

function renderLink(url: string | null, html: string): string {
  return url === null ? html : `<a href="${escapeHtml(url)}">${html}</a>`;
}

/** Returns the target of a paragraph that is one link and nothing else. */
function findOnlyLink(token: MarkedToken): string | undefined {
  if (token.type !== "paragraph" || token.tokens.length !== 1) return undefined;
  const [only] = token.tokens as MarkedToken[];
  return only?.type === "link" ? only.href : undefined;
}

function toPlainText(token: MarkedToken): string {
  if (token.type === "html") return allowedHtml.test(token.text) ? "" : token.text;
  if (token.type === "table")
    return [token.header, ...token.rows]
      .flat()
      .map(({ tokens }) => joinText(tokens, ""))
      .join(" ");
  if (token.type === "list") return joinText(token.items, " ");
  if ("tokens" in token && token.tokens !== undefined) return joinText(token.tokens, "");
  return "text" in token ? token.text.replaceAll(chineseLineBreak, "") : " ";
}

function joinText(tokens: readonly Token[], separator: string): string {
  return (tokens as MarkedToken[]).map(toPlainText).join(separator);
}

function listLinks(token: MarkedToken): Section["links"] {
  if (token.type === "link" || token.type === "image") return [{ href: token.href, text: toPlainText(token) }];
  return (listChildren(token) as MarkedToken[]).flatMap(listLinks);
}

function listChildren(token: MarkedToken): readonly Token[] {
  if (token.type === "table") return [token.header, ...token.rows].flat().flatMap(({ tokens }) => tokens);
  if (token.type === "list") return token.items;
  return ("tokens" in token ? token.tokens : undefined) ?? [];
}
