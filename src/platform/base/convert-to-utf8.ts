/** Converts a stream of a user's text, such as a large file or standard input, to UTF-8. */

import { isAscii, isUtf8 } from "node:buffer";
import { decodeLines, detectEncoding, findWideEncoding, textEncodingError } from "./decode-text.ts";
import { findLastLineEnd } from "./line-ends.ts";

/** A longer line doesn't fit into one string. */
const lineBytesMax = 256 * 1024 * 1024;
const lineFeed = 10;

/**
 * Yields a text in any encoding of `decodeText` as UTF-8 without a byte order mark. Each piece but the last ends with a
 * line. The first lines that aren't ASCII decide the encoding. `name` names the text in errors. Throws
 * SL-TEXT-ENCODING, and a RangeError for a line of more than 256 MB.
 *
 * @example
 * const { createReadStream } = await import("node:fs");
 * for await (const lines of convertToUtf8(createReadStream("words.txt"), "words.txt")) console.log(lines.toString());
 */
export async function* convertToUtf8(chunks: AsyncIterable<Uint8Array>, name: string): AsyncGenerator<Buffer> {
  let encoding: string | undefined;
  let line = 1;
  const convert = (bytes: Buffer): Buffer => {
    if (!isAscii(bytes) || bytes.includes(0)) encoding ??= detectEncoding(bytes);
    const converted = toUtf8(bytes, encoding ?? "utf-8");
    if (converted === null) throw textEncodingError(name, bytes, encoding ?? "utf-8", line);
    const start = line === 1 && converted.toString("hex", 0, 3) === "efbbbf" ? 3 : 0;
    for (let at = converted.indexOf(lineFeed); at >= 0; at = converted.indexOf(lineFeed, at + 1)) line++;
    return converted.subarray(start);
  };
  let rest: Uint8Array[] = [];
  let restBytes = 0;
  let isFirst = true;
  for await (const chunk of chunks) {
    // In UTF-16, the byte of a line feed may have been the last one of the previous chunk.
    const mayEndLine = chunk.includes(lineFeed) || rest.at(-1)?.at(-1) === lineFeed;
    rest.push(chunk);
    restBytes += chunk.length;
    if (restBytes > lineBytesMax) throw new RangeError(`line ${line} of ${name} is longer than ${lineBytesMax} bytes`);
    if (!mayEndLine) continue;
    const bytes = Buffer.concat(rest);
    if (isFirst) encoding = findWideEncoding(bytes);
    const end = findLastLineEnd({ from: 0, bytes, encoding: encoding ?? "utf-8" });
    isFirst &&= end === 0;
    rest = [bytes.subarray(end)];
    restBytes = bytes.length - end;
    if (end > 0) yield convert(bytes.subarray(0, end));
  }
  if (restBytes > 0) yield convert(Buffer.concat(rest));
}

/** Returns null if the bytes aren't valid. */
function toUtf8(bytes: Buffer, encoding: string): Buffer | null {
  if (encoding === "utf-8") return isUtf8(bytes) ? bytes : null;
  const text = decodeLines(bytes, encoding, true);
  return text === null ? null : Buffer.from(text);
}
