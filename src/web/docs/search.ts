/** Searches the sections of the pages, in English and Chinese. Only this file uses minisearch. */
import MiniSearch from "minisearch";
import type { Language } from "../../platform/i18n/index.ts";
import type { Documents } from "./documents.ts";
import type { LinkTarget } from "./page-paths.ts";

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
/** Otherwise one long page of reference fills the list. */
const hitsPerPageMax = 3;
/** Pages that explain come before those that list or record. Other pages have the weight 1. */
const pageWeights: readonly (readonly [RegExp, number])[] = [
  [/^docs\/(book|topologies)/, 1.6],
  [/^docs\/(api|decisions|errors|soak)|^(bench|CHANGELOG)/, 0.4],
];

export class SearchIndex {
  readonly #sections: readonly IndexedSection[];
  readonly #index = new MiniSearch<IndexedSection>({ fields: ["title", "heading", "text"], tokenize: tokenizeText });

  /** Indexes each of the pages in `language`, or in English if it has no translation. */
  constructor(documents: Documents, paths: readonly string[], language: Language) {
    const sections = paths.flatMap((path) => {
      const { title, sections } = documents.getPage(documents.selectTranslation(path, language));
      return sections
        .filter(({ text }) => text !== "")
        .map(({ heading, anchor, text }) => ({ path, title, heading, anchor, text }));
    });
    this.#sections = sections.map((section, id) => ({ ...section, id }));
    this.#index.addAll(this.#sections);
  }

  /** Returns the best sections first. Those with all words of the query stand before those with some of them. */
  search(query: string): SearchHit[] {
    const hits = new Map([...this.#find(query, "AND"), ...this.#find(query, "OR")].map((hit) => [hit.id, hit]));
    const counts = new Map<string, number>();
    const isAmongFirst = ({ path }: SearchHit) => {
      const count = (counts.get(path) ?? 0) + 1;
      counts.set(path, count);
      return count <= hitsPerPageMax;
    };
    return [...hits.values()].filter(isAmongFirst).slice(0, hitsMax);
  }

  #find(query: string, combineWith: "AND" | "OR"): SearchHit[] {
    const results = this.#index.search(query, {
      combineWith,
      tokenize: tokenizeQuery,
      prefix: (term) => term.length > 2 || (term.length === 1 && isChinese(term)),
      boost: { heading: 4, title: 1.5 },
      boostDocument: (id) => getPageWeight(this.#sections[id]?.path ?? ""),
    });
    return results.flatMap(({ id, terms }) => {
      const section = this.#sections[id];
      return section === undefined ? [] : [{ ...section, terms }];
    });
  }
}

function getPageWeight(path: string): number {
  return pageWeights.find(([pattern]) => pattern.test(path))?.[1] ?? 1;
}

/** Chinese has no spaces, so each two neighbouring characters are a term. That needs no dictionary. Source: Lucene's CJKBigramFilter. */
function tokenizeQuery(query: string): string[] {
  return splitWords(query).flatMap((word) => (isChinese(word) && word.length > 1 ? listBigrams(word) : [word]));
}

/** A text has more terms than a query: the parts of `fieldsGrouping`, and the last Chinese character, with which no pair begins. */
function tokenizeText(text: string): string[] {
  return splitWords(text).flatMap((word) => {
    if (isChinese(word)) return [...listBigrams(word), word.slice(-1)];
    const parts = word.split(/(?<=[a-z])(?=[A-Z])/);
    return parts.length > 1 ? [word, ...parts] : parts;
  });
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
