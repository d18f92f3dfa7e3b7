/** Reduces a question that was typed as a sentence to its key words. This code is pure. */

/** The words that make a sentence of a query. They occur on every page, so they say nothing about its subject. */
const englishWords =
  `a about after already also am an and any anything are at be been before between but by can could did didn do
does doesn don done everything for from get go had happen happens has have how i if in instead into is isn it
its just know like make me mean means much my of on one or our please really says see seem seems should so some
something still tell than that the their them then there they thing this to too two use using very want was way
we were what when where whether which while who why will with won would you your`.split(/\s+/);
/** A longer word comes before any word that it contains. */
const chineseWords =
  `请问 如何 怎么回事 怎么样 怎么办 怎么 怎样 为什么 什么是 是什么 有什么 什么 哪些 哪里 哪个 在哪 多少 是否 能不能 可不可以 可以 应该 需要
之前 之后 以后 时候 的作用 有没有 意思 原因 情况 知道 一直 总是 自己 一个 一下 这个 我们 我想
正在 已经 但是 还是 任何 比较 特别 非常 出来 办法 现在 每个 所有 实现
我 的 了 吗 呢 是 和 与 把 让 给 被 在 很 太 就 都 也`.split(/\s+/);

const fillerPattern = new RegExp(
  // A word that is part of a name, such as `--with` or `topology.max.spout.pending`, stays.
  `(?<![\\w.-])(?:difference between|${englishWords.join("|")})(?:['’][a-z]+)?(?![\\w-]|\\.\\w)|${chineseWords.join("|")}`,
  "gi",
);

export function removeFillerWords(query: string): string {
  return query.replaceAll(fillerPattern, " ");
}

/** Removes an English inflection, so that "kills", "killed" and "killing" match. A stem is a prefix of its word. */
export function toStem(word: string): string {
  return word
    .toLowerCase()
    .replace(/(?<=[a-z]{3})(?:ies|ied|ings?|ed|es|[ey]|(?<![su])s)$/, "")
    .replace(/(?<=[a-z]{2}([bgmnpt]))\1$/, "");
}
