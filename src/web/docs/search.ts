/** Searches the sections of the pages, in English and Chinese. Only this file uses minisearch. */
import MiniSearch, { type Query } from "minisearch";
import type { Language } from "../../platform/i18n/index.ts";
import type { Documents } from "./documents.ts";
import type { LinkTarget } from "./page-paths.ts";
import { removeFillerWords, toStem } from "./questions.ts";
import { listChapters, type QueryPart, splitAtSynonyms } from "./synonyms.ts";

export interface SearchHit extends LinkTarget {
  /** The position of the section in the index. */
  readonly id: number;
  readonly title: string;
  readonly heading: string;
  readonly text: string;
  /** The terms of the text that have matched, in lower case. */
  readonly terms: readonly string[];
}

type IndexedSection = Omit<SearchHit, "terms">;

const hitsMax = 30;
/** Limits the hits per page, so that one long reference page cannot fill the list. */
const hitsPerPageMax = { keyWords: 3, sentence: 2 } as const;
/** Ranks common questions above guides, and guides above reference pages and design notes. The default weight is 1. */
const pageWeights: readonly (readonly [RegExp, number])[] = [
  [/^docs\/faq/, 3],
  [/^docs\/(commands|differences|glossary|security|storm-yaml|hacking|architecture)|^CONTRIBUTING/, 0.6],
  [/^docs\/(api|design|errors)|^(bench|CHANGELOG)/, 0.4],
];
/** The boost for a chapter that explains the concepts of which the query consists. */
const chapterWeight = 5;
/** A heading that more sections than this have, such as "Exercises", says nothing about its subject. */
const sameHeadingsMax = 4;
const errorCodePattern = /\bSL-[A-Z]/i;
/** A section with more links than this is an index, which would match nearly every query. */
const linksMax = 100;
const camelCaseBoundary = /(?<=[a-z])(?=[A-Z])/;

export class SearchIndex {
  readonly #sections: readonly IndexedSection[];
  readonly #index = new MiniSearch<IndexedSection>({
    fields: ["title", "heading", "text"],
    tokenize: tokenizeText,
    processTerm: toStem,
  });

  /** Indexes each of the pages in `language`, or in English if it has no translation. */
  constructor(documents: Documents, paths: readonly string[], language: Language) {
    const sections = paths.flatMap((path) => {
      const { title, sections } = documents.getPage(documents.selectTranslation(path, language));
      return sections
        .filter(({ text, links }) => text !== "" && links.length <= linksMax)
        .map(({ heading, anchor, text }) => ({ path, title, heading, anchor, text }));
    });
    this.#sections = sections.map((section, id) => ({ ...section, id }));
    const byHeading = Map.groupBy(sections, ({ heading }) => heading);
    const isGeneric = (heading: string) => (byHeading.get(heading)?.length ?? 0) > sameHeadingsMax;
    this.#index.addAll(this.#sections.map((each) => (isGeneric(each.heading) ? { ...each, heading: "" } : each)));
  }

  /**
   * Returns the best sections first. For key words, sections that match all of them rank above partial matches. A
   * sentence is ranked by score alone, because its answer rarely repeats all its words.
   */
  search(query: string): SearchHit[] {
    // A Chinese keyboard may type Latin letters in their full-width forms.
    const typed = query.normalize("NFKC");
    const { kind, parts } = parseQuery(typed);
    const modes = kind === "keyWords" ? (["AND", "OR"] as const) : (["OR"] as const);
    const isCode = errorCodePattern.test(typed);
    const chapters = listChapters(parts);
    const getRank = ({ path }: SearchHit) => rankPage(path, chapters, isCode);
    const found = modes.flatMap((combineWith) =>
      this.#find(parts, chapters, combineWith).sort((one, other) => getRank(one) - getRank(other)),
    );
    const hits = new Map(found.map((hit) => [hit.id, hit]));
    const counts = new Map<string, number>();
    const isAmongFirst = ({ path }: SearchHit) => {
      const count = (counts.get(path) ?? 0) + 1;
      counts.set(path, count);
      return count <= hitsPerPageMax[kind];
    };
    return [...hits.values()].filter(isAmongFirst).slice(0, hitsMax);
  }

  #find(parts: readonly QueryPart[], chapters: readonly number[], combineWith: "AND" | "OR"): SearchHit[] {
    const results = this.#index.search(
      { combineWith, queries: parts.map(toQuery) },
      {
        tokenize: tokenizeQuery,
        prefix: (term) => term.length > 2 || (term.length === 1 && isChinese(term)),
        boost: { heading: 1.5, title: 1.5 },
        boostDocument: (id) => getPageWeight(this.#sections[id]?.path ?? "", chapters),
      },
    );
    return results.flatMap(({ id, terms }) => {
      const section = this.#sections[id];
      return section === undefined ? [] : [{ ...section, terms }];
    });
  }
}

/** Finds the synonyms first, because some contain filler words. A query that has only filler words keeps them. */
function parseQuery(query: string): { kind: keyof typeof hitsPerPageMax; parts: QueryPart[] } {
  const hasWords = ({ text }: QueryPart) => splitWords(text).length > 0;
  const all = splitAtSynonyms(query);
  const parts = all.map((part) => (part.concept ? part : { ...part, text: removeFillerWords(part.text) }));
  const isSentence = parts.some(hasWords) && parts.some(({ text }, index) => text !== all[index]?.text);
  return { kind: isSentence ? "sentence" : "keyWords", parts: (isSentence ? parts : all).filter(hasWords) };
}

/**
 * Returns a rank that takes precedence over the score; lower is better. A query for a concept puts its chapter first.
 * Error codes come last unless the query is a code, because their short texts get inflated scores.
 */
function rankPage(path: string, chapters: readonly number[], isCode: boolean): number {
  if (path === "docs/errors.md") return isCode ? -1 : 1;
  return chapters.length === 1 && isAmong(chapters, path) ? -1 : 0;
}

/** Expands a synonym to match both itself and the concept's main term. */
function toQuery({ text, concept }: QueryPart): Query {
  if (concept === undefined) return text;
  return {
    combineWith: "OR",
    queries: [text, concept.term].map((words) => ({ combineWith: "AND", queries: [words] })),
  };
}

function getPageWeight(path: string, chapters: readonly number[]): number {
  const weight = pageWeights.find(([pattern]) => pattern.test(path))?.[1] ?? 1;
  return isAmong(chapters, path) ? weight * chapterWeight : weight;
}

function isAmong(chapters: readonly number[], path: string): boolean {
  return chapters.includes(Number(/^docs\/book\/(\d+)-/.exec(path)?.[1]));
}

/** Returns the language of the pages in which to search. Only Chinese pages have Chinese words. */
export function selectSearchLanguage(query: string, language: Language): Language {
  return splitWords(query).some(isChinese) ? "zh" : language;
}

/**
 * Splits Chinese, which has no spaces, into bigrams, so that no dictionary is needed. Source: Lucene's CJKBigramFilter.
 */
function tokenizeQuery(query: string): string[] {
  return splitWords(query).flatMap((word) => {
    if (!isChinese(word)) return splitName(word);
    return word.length > 1 ? listBigrams(word) : [word];
  });
}

/** Like `tokenizeQuery`, but also indexes the last character of Chinese text. */
function tokenizeText(text: string): string[] {
  return splitWords(text).flatMap((word) => {
    if (isChinese(word)) return [...listBigrams(word), word.slice(-1)];
    return splitName(word);
  });
}

/** Returns a word, and its parts if it is in camel case, so that `fieldsGrouping` also finds "fields grouping". */
function splitName(word: string): string[] {
  const parts = word.split(camelCaseBoundary);
  return parts.length > 1 ? [word, ...parts] : parts;
}

function splitWords(text: string): string[] {
  return text.match(/\p{sc=Han}+|[\p{sc=Latin}\d]+/gu) ?? [];
}

function listBigrams(word: string): string[] {
  return Array.from({ length: word.length - 1 }, (_, index) => word.slice(index, index + 2));
}

function isChinese(word: string): boolean {
  return /^\p{sc=Han}/u.test(word);
}
