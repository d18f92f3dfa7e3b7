/** The floor: only the user's work of a word count. The arguments are `numbers` or `objects`, and the file. */
import { readFileSync } from "node:fs";

const [kind, file = ""] = process.argv.slice(2);
const lines = readFileSync(file, "utf8").trimEnd().split("\n");
process.stdout.write(`${kind === "objects" ? countInObjects() : countInNumbers()}\n`);

function countInNumbers(): number {
  const counts = new Map<string, number>();
  for (const line of lines) for (const word of line.split(" ")) counts.set(word, (counts.get(word) ?? 0) + 1);
  return counts.size;
}

function countInObjects(): number {
  const counts = new Map<string, { readonly n: number }>();
  for (const line of lines) for (const word of line.split(" ")) counts.set(word, { n: (counts.get(word)?.n ?? 0) + 1 });
  return counts.size;
}
