/** Tells an edited file from one with other lines, and finds the spout's place in it (docs/design/connectors.md). */
import { defineError } from "../../platform/base/index.ts";
import type { FileHandle } from "../../runtime/index.ts";
import type { LineReader } from "./line-reader.ts";
import { decodeBlock } from "./lines.ts";
import { hasHead, hashLine, type ReadPart, summarize } from "./read-part.ts";
import type { TrackedFile } from "./tracked-file.ts";

/** How many bytes an edit may have inserted. The old lines may also take twice their bytes, in UTF-16. */
const insertedBytesMax = 16 * 1024 * 1024;

/**
 * Returns the offset in `file` that corresponds to the one in its `old` version: after the last lines that were read,
 * or else after as many lines. Returns "other" unless most sampled lines recur, and "unfinished" if it's too early.
 * `isRefilled` means that the file was deleted or empty for a while. A line that repeats then proves nothing.
 */
export async function compareVersions(
  reader: LineReader,
  file: FileHandle,
  old: Pick<TrackedFile, "path" | "read" | "position">,
  mayGrow: boolean,
  isRefilled = false,
): Promise<(ReadPart & { readonly position: number }) | "other" | "unfinished"> {
  const { end, lineCount, samples = [], tail = samples.slice(-2) } = old.read;
  const counts = new Map(samples.map((hash) => [hash, 0]));
  const measure = (lines: number, to: number) => (lineCount === undefined ? to / end : lines / lineCount);
  let best = { to: 0, distance: Number.POSITIVE_INFINITY, isTail: false };
  let last = { lines: 0, to: 0, hash: 0 };
  for await (const block of reader.readAll(file, old.path, 2 * end + insertedBytesMax))
    for (const line of decodeBlock(block)) {
      const hash = hashLine(line);
      const isTail = hash === tail.at(-1) && (tail.length === 1 || last.hash === tail[0]);
      last = { lines: last.lines + 1, to: line.to, hash };
      const count = counts.get(hash);
      if (count !== undefined) counts.set(hash, count + 1);
      const distance = Math.abs(measure(last.lines, line.to) - 1);
      if (isTail === best.isTail ? distance < best.distance : isTail) best = { to: line.to, distance, isTail };
    }
  // A shorter file can only have its share of the samples. Empty lines, whose hash is 0, prove nothing.
  const share = Math.min(1, measure(last.lines, last.to));
  const telling = samples.filter((hash) => hash !== 0);
  const isUnique = (hash: number) => counts.get(hash) === 1 && samples.indexOf(hash) === samples.lastIndexOf(hash);
  const recurring = telling.filter((hash) => (isRefilled ? isUnique(hash) : counts.get(hash) !== 0));
  // The first few lines of a new log could be among the samples by chance.
  const expected = isRefilled && !(await hasHead(file, old.read)) ? telling.length : telling.length * share;
  if (recurring.length <= expected / 2) return "other";
  if (!best.isTail && share < 1 && (mayGrow || last.to < (await file.size()))) return "unfinished";
  // After a restart, lines before `end` may be unacked. The edit has either moved the first of them or not.
  const places = [old.position + best.to - end, old.position === end ? best.to : old.position].sort((a, b) => a - b);
  const read = await summarize(reader, file, old.path, best.to);
  for (const place of places.filter((each) => each >= 0 && each <= best.to)) {
    const isLineEnd = place === best.to || (await summarize(reader, file, old.path, place)).end === place;
    if (isLineEnd) return { ...read, position: place };
  }
  return { ...read, position: (await summarize(reader, file, old.path, places[0] ?? 0)).end };
}

export const rewrittenFileError = defineError({
  code: "SL-FILE-REWRITTEN",
  canHeal: false,
  meaning: {
    en: "Lines that a spout had already read were changed. It continues after them, so the results don't include the change.",
    zh: "spout 已经读过的行被改动了。它会从这些行之后继续读取，因此结果中不包含这次改动。",
  },
  hint: {
    en: "To count only the new version, submit with --replace --fresh. To count both, copy it to a new name in the input.",
    zh: "如需改为统计新版本，请用 --replace --fresh 重新提交。如需把新版本也统计进去，请把它复制为 spout 会读取的另一个文件名。",
  },
  describe: (path: string, line: number) => ({
    what: {
      en: `${path} was edited, and the results don't include the changes up to line ${line}`,
      zh: `${path} 被编辑过，结果中不包含第 ${line} 行及之前的改动`,
    },
    why: { en: "the spout had already read these lines", zh: "spout 之前已经读过这些行" },
    details: { file: path },
  }),
});
