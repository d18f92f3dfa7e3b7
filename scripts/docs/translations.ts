/**
 * Determines which pages need a Chinese translation, and whether a translation is older than its original. A
 * hand-written translation begins with a comment that has the digest of the original which it translates. See
 * docs/design/teaching.md.
 */
import { createHash } from "node:crypto";

/** These pages are for maintainers, and stay English. The glossary has both languages in one page. */
const untranslated = /^docs\/(api\/|design\/|(architecture|glossary|hacking|scope|soak)\.md$)/;
/** `npm run docs` writes these pages whole, in both languages. */
const generatedPages = /^docs\/(commands|differences|errors)\.md$/;
/** `npm run docs` writes what is between these comments, in both languages. */
const generatedPart = /^(<!-- (?:generated|program|output|excerpt|run): .* -->)\n[\s\S]*?^<!-- end -->$/gm;
const digestLine = /^<!-- translates: ([0-9a-f]+) -->\n/;
/** Enough to tell the versions of one page apart. */
const digestLength = 12;

export function getOriginalPath(translation: string): string {
  return translation.replace(/\.zh\.md$/, ".md");
}

/** Returns the translation with the digest of `original` in its first line. */
export function recordDigest(translation: string, original: string): string {
  return `<!-- translates: ${computeDigest(original)} -->\n${translation.replace(digestLine, "")}`;
}

/** Returns the comments of a generated part, with `content` between them. */
export function renderGeneratedPart(name: string, content: string): string {
  return `<!-- generated: ${name} -->\n\n${content.trimEnd()}\n\n<!-- end -->`;
}

/** Returns the page with `part` in place of its one generated part. */
export function replaceGeneratedPart(page: string, part: string): string {
  if (page.match(generatedPart)?.length !== 1) throw new Error("the page must have exactly one generated part");
  return page.replace(generatedPart, () => part);
}

/**
 * Returns what is wrong, and what to do about it.
 * `pages`: the text of each file, by its path from the repository's root.
 */
export function findTranslationProblems(pages: ReadonlyMap<string, string>): string[] {
  return [...pages].flatMap(([path, text]) => {
    if (!/^(README[^/]*|docs\/.*)\.md$/.test(path)) return [];
    if (path.endsWith(".zh.md"))
      return pages.has(getOriginalPath(path)) ? [] : [`${path} has no original. Move or remove it, too.`];
    const twin = path.replace(/\.md$/, ".zh.md");
    const translation = pages.get(twin);
    const record = `npm run translated -- ${twin}`;
    if (translation === undefined)
      return untranslated.test(path) ? [] : [`${path} has no translation. Write ${twin}, then: ${record}`];
    if (generatedPages.test(path) || digestLine.exec(translation)?.[1] === computeDigest(text)) return [];
    return [`${twin} is older than ${path}. Translate what has changed there, then: ${record}`];
  });
}

/** Computes a digest that ignores differences in whitespace. */
function computeDigest(original: string): string {
  const written = original.replaceAll("\r\n", "\n").replaceAll(generatedPart, "$1");
  return createHash("sha256").update(written.replaceAll(/\s+/g, " ").trim()).digest("hex").slice(0, digestLength);
}
