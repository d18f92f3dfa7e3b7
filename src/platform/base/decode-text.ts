/** Decodes the files that users write or save: in UTF-8, UTF-16, GB 18030 (the superset of GBK), Big5 or EUC-KR. */

import { isUtf8 } from "node:buffer";
import { defineError } from "./define-error.ts";
import { exitCodes } from "./errors.ts";
import { loadJschardet } from "./jschardet.ts";
import { isWideEncoding } from "./line-ends.ts";

/** The encodings that byte order marks state, by the marks in hexadecimal. */
const byteOrderMarks = { efbbbf: "utf-8", fffe: "utf-16le", feff: "utf-16be" };

/** `TextDecoder`'s names for jschardet's results, other than UTF-8. */
const decoderNames: Readonly<Record<string, string>> = {
  GB18030: "gb18030",
  Big5: "big5",
  "EUC-KR": "euc-kr",
  "utf-16-le": "utf-16le",
  "utf-16-be": "utf-16be",
};

/**
 * With less evidence than this, a text is read as GBK, which most users have. jschardet has no option for such a
 * preference. The evidence is its confidence times the bytes of the sample, because a word or two prove little. These
 * values lie between the highest for a few GBK words, and the lowest for a short roster in each encoding.
 */
const evidenceMin: Readonly<Record<string, number>> = { big5: 0.5, "euc-kr": 3 };

/** This many bytes decide the encoding, from the first one that isn't ASCII. */
const encodingSampleBytes = 64 * 1024;

/**
 * Decodes a file that is in UTF-8, UTF-16, GBK, Big5 or EUC-KR, and drops its byte order mark. `file` names it in the
 * error. A stated `encoding` replaces the detection. Throws SL-TEXT-ENCODING.
 *
 * @example
 * const { readFileSync } = await import("node:fs");
 * const lines = decodeText(readFileSync("words.txt"), "words.txt").split(/\r?\n/);
 */
export function decodeText(bytes: Uint8Array, file: string, encoding: string = detectEncoding(bytes)): string {
  const decoder = new TextDecoder(encoding, { fatal: true });
  try {
    return decoder.decode(bytes);
  } catch (error) {
    // A text can also be too long for a string.
    if ((error as NodeJS.ErrnoException).code !== "ERR_ENCODING_INVALID_ENCODED_DATA") throw error;
    throw textEncodingError(file, bytes, encoding);
  }
}

/** Like `decodeText`, for text that is only shown or searched: invalid bytes become U+FFFD. */
export function decodeDamagedText(bytes: Uint8Array): string {
  return new TextDecoder(detectEncoding(bytes)).decode(bytes);
}

/**
 * Decodes some lines of a longer text, and keeps a byte order mark. Returns null if they aren't valid, or if a text
 * that was detected as GB 18030 continues in UTF-8.
 */
export function decodeLines(bytes: Uint8Array, encoding: string, isDetected: boolean): string | null {
  if (isDetected && encoding === "gb18030" && hasChineseUtf8Line(bytes)) return null;
  try {
    return new TextDecoder(encoding, { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** Returns the encoding that the byte order mark at the start of `bytes` states, if there is one. */
function findMarkedEncoding(bytes: Uint8Array): string | undefined {
  const start = Buffer.from(bytes.subarray(0, 3)).toString("hex");
  return Object.entries(byteOrderMarks).find(([mark]) => start.startsWith(mark))?.[1];
}

export function isByteOrderMark(bytes: Buffer): boolean {
  return bytes.toString("hex") in byteOrderMarks;
}

/** Returns the encoding of a text that begins with `head` if it is UTF-16, whose line ends are different. */
export function findWideEncoding(head: Uint8Array): string | undefined {
  const encoding = head.includes(0) ? detectEncoding(head) : findMarkedEncoding(head);
  return encoding !== undefined && isWideEncoding(encoding) ? encoding : undefined;
}

/** Returns a name for `TextDecoder`. It is `utf-8` if no encoding fits, so that decoding reports the invalid line. */
export function detectEncoding(bytes: Uint8Array): string {
  const marked = findMarkedEncoding(bytes);
  if (marked !== undefined) return marked;
  // Plain UTF-8 doesn't wait 100 ms for the library. UTF-16 can be valid UTF-8 as well, but has zero bytes.
  const isWide = bytes.includes(0);
  if (!isWide && (isUtf8(bytes) || hasChineseUtf8Line(bytes))) return "utf-8";
  const sample = isWide ? bytes : sampleWords(bytes);
  const { encoding, confidence } = loadJschardet().chardet.detect(sample, {
    includeEncodings: ["ascii", "utf-8", "gb18030", "big5", "euc-kr", ...(isWide ? ["utf-16-le", "utf-16-be"] : [])],
    noMatchEncoding: "utf-8",
  });
  const name = decoderNames[encoding ?? ""] ?? "utf-8";
  return confidence * sample.length < (evidenceMin[name] ?? 0) ? "gb18030" : name;
}

/** Chinese in UTF-8 is often valid GB 18030 too, so a damaged or mixed file would be garbled instead of refused. */
function hasChineseUtf8Line(bytes: Uint8Array): boolean {
  const lines = new TextDecoder().decode(bytes).split("\n");
  return lines.some((line) => !line.includes("\uFFFD") && /[\u4e00-\u9fff]{2}/.test(line));
}

/**
 * Returns the distinct words that aren't ASCII, one on each line. jschardet reads only the start of its input, takes a
 * text that begins with "MZ" or "ID3" for a binary file, and doesn't recognize one that repeats a few words.
 */
function sampleWords(bytes: Uint8Array): Uint8Array {
  const start = bytes.findIndex((byte) => byte >= 0x80);
  const text = Buffer.from(bytes.subarray(start, start + encodingSampleBytes)).toString("latin1");
  const words = text.match(/(?:[\x80-\xff].?)+/g) ?? [];
  // The end of a full sample may cut a character.
  if (text.length === encodingSampleBytes && words.length > 1) words.pop();
  return Buffer.from(`${[...new Set(words)].join("\n")}\n`, "latin1");
}

export const textEncodingError = defineError({
  code: "SL-TEXT-ENCODING",
  meaning: {
    en: "A file can't be read as text. storm-lab reads UTF-8, UTF-16, GBK (GB 18030), Big5 and EUC-KR, one in each file.",
    zh: "无法把文件作为文本读取。storm-lab 支持 UTF-8、UTF-16、GBK（GB 18030）、Big5 和 EUC-KR，同一个文件只能使用一种编码。",
  },
  hint: {
    en: "open the file in an editor, correct that line, and save the file as UTF-8",
    zh: "请用编辑器打开文件，更正该行，再保存为 UTF-8 编码",
  },
  exitCode: exitCodes.usage,
  /** `bytes` have the invalid line, and begin with line number `firstLine`. */
  describe: (file: string, bytes: Uint8Array, encoding: string, firstLine: number = 1) => {
    const invalid = new TextDecoder(encoding)
      .decode(bytes)
      .split("\n")
      .findIndex((each) => each.includes("\uFFFD"));
    const line = firstLine + Math.max(0, invalid);
    return {
      what: {
        en: `line ${line} of ${file} is not valid ${encoding.toUpperCase()}`,
        zh: `${file} 的第 ${line} 行不是有效的 ${encoding.toUpperCase()}`,
      },
      why: {
        en: "the file is damaged, mixes encodings, or is in an encoding that wasn't recognized",
        zh: "文件已损坏、混用了多种编码，或者使用了无法识别的编码",
      },
      details: { file, line: String(line), encoding },
    };
  },
});
