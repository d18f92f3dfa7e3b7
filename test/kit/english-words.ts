/** Finds English in a text that should be Chinese. */

/**
 * Words that stay in English in Chinese texts: Storm and ZooKeeper terms, program names and units (docs/hacking.md).
 */
const kept = new Set(
  [
    "topology spout bolt tuple stream grouping worker leader follower nimbus supervisor executor task slot ack watch zxid stat",
    "storm lab zookeeper drpc ui id ms mb cpu utc",
  ].flatMap((line) => line.split(" ")),
);

/**
 * Returns the distinct Latin-script words of two or more letters. `names` lists additional words to ignore, such as a
 * topology's component ids.
 */
export function findEnglishWords(text: string, names: readonly string[] = []): string[] {
  const allowed = new Set(names.map((name) => name.toLowerCase()));
  const words = text.match(/[A-Za-z]{2,}|(?<=\d ?)[dhms]\b/g) ?? [];
  return [...new Set(words)].filter((word) => !kept.has(word.toLowerCase()) && !allowed.has(word.toLowerCase()));
}
