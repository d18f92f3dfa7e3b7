/** Reduces a question that was typed as a sentence to its key words. This code is pure. */

/** The words that make a sentence of a query. They occur on every page, so they say nothing about its subject. */
const englishWords =
  `a about am an and any are at be been between by can could did do does doesn don for from get happen happens
has have how i if in into is isn it its me mean means my of on or should so that the their there this to use using was way we what
when where which who why will with would you your already also before but done everything instead just know much
our please says see some something still want`.split(/\s+/);
/** A longer word comes before any word that it contains. */
const chineseWords =
  `请问 如何 怎么样 怎么办 怎么 怎样 为什么 什么是 是什么 有什么 什么 哪些 哪里 哪个 在哪 多少 是否 能不能 可不可以 可以 应该 需要
之后 以后 时候 的作用 有没有 意思 原因 情况 知道 一直 总是 自己 一个 一下 这个 我们 我想 我 的 了 吗 呢 是 和 与 把 让 给 被 在`.split(
    /\s+/,
  );

const fillerPattern = new RegExp(
  // A word that is part of a name, such as `--with` or `topology.max.spout.pending`, stays.
  `(?<![\\w.-])(?:difference between|${englishWords.join("|")})(?:['’][a-z]+)?(?![\\w-]|\\.\\w)|${chineseWords.join("|")}`,
  "gi",
);

/** A query that has no other words is returned as it is. */
export function removeFillerWords(query: string): string {
  const rest = query.replaceAll(fillerPattern, " ");
  return /[\p{L}\d]/u.test(rest) ? rest : query;
}

/** Removes an English inflection, so that "kills", "killed" and "killing" match. A stem is a prefix of its word. */
export function toStem(word: string): string {
  return word
    .toLowerCase()
    .replace(/(?<=[a-z]{3})(?:ies|ied|ings?|ed|es|[ey]|(?<![su])s)$/, "")
    .replace(/(?<=[a-z]{2}([bgmnpt]))\1$/, "");
}
