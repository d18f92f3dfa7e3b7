/** Finds English in a text that should be Chinese. */

/** Chinese keeps these terms of Storm and ZooKeeper, names of programs, and units (docs/hacking.md). */
const kept = new Set(
  [
    "topology spout bolt tuple stream grouping worker leader follower nimbus supervisor executor task slot ack watch zxid stat",
    "storm lab zookeeper drpc ui id ms mb cpu utc",
  ].flatMap((line) => line.split(" ")),
);

/**
 * Returns each Latin word of two letters or more, once.
 * `names` are further words that may stay, such as a topology's components.
 */
export function findEnglishWords(text: string, names: readonly string[] = []): string[] {
  const allowed = new Set(names.map((name) => name.toLowerCase()));
  const words = text.match(/[A-Za-z]{2,}|(?<=\d ?)[dhms]\b/g) ?? [];
  return [...new Set(words)].filter((word) => !kept.has(word.toLowerCase()) && !allowed.has(word.toLowerCase()));
}
