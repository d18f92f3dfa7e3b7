/** Decodes lines for FileSpout and FileBatchSpout. Corrupt lines are common in logs, so they are only reported. */
import { defineError, type Payload, requireKnownOptions, toBytes } from "../../platform/base/index.ts";
import { createDecoder, type Decoder, defaultEncoding, unknownEncodingError } from "../encoding.ts";
import { type ErrorContext, OngoingError } from "../ongoing-error.ts";
import type { Line } from "./lines.ts";

/** How a FileSpout or a FileBatchSpout reads its files. */
export interface FileSpoutOptions {
  /**
   * The encoding of the files, such as `gbk`. With `bytes`, each line is a `Uint8Array`. Bytes that are not valid in it
   * become U+FFFD, and SL-FILE-ENCODING is reported. Default `utf-8`.
   */
  readonly encoding?: string;
}

/** Validates a file spout's options. Throws SL-OPTION-UNKNOWN and SL-ENCODING-NAME. */
export function checkFileOptions(owner: string, options: FileSpoutOptions): void {
  requireKnownOptions(owner, options, { encoding: true });
  const { encoding = defaultEncoding } = options;
  // Lines are split at the byte 0x0A, so the encoding must represent a newline as that single byte.
  if (createDecoder(encoding)("\n") === undefined) throw unknownEncodingError(encoding);
}

export class LineDecoder {
  readonly #encoding: string;
  readonly #decode: Decoder;
  readonly #error: OngoingError;

  constructor(context: ErrorContext, { encoding = defaultEncoding }: FileSpoutOptions) {
    this.#encoding = encoding;
    this.#decode = createDecoder(encoding);
    this.#error = new OngoingError(context);
  }

  decode({ text, from }: Line, path: string): Payload {
    const decoded = this.#decode(text);
    if (decoded !== undefined) return decoded;
    this.#error.report(undecodableLineError(path, from, this.#encoding));
    return new TextDecoder(this.#encoding).decode(toBytes(text));
  }
}

const undecodableLineError = defineError({
  code: "SL-FILE-ENCODING",
  canHeal: false,
  meaning: {
    en: "A line in a file is not valid in the spout's encoding. The spout replaced the invalid bytes with U+FFFD and continued.",
    zh: "文件中有一行不符合 spout 使用的编码。spout 已将无效字节替换为 U+FFFD，并继续读取。",
  },
  hint: {
    en: 'Pass a second argument to the spout, such as { encoding: "gbk" } or { encoding: "bytes" }.',
    zh: '请给 spout 加上第二个参数，例如 { encoding: "gbk" } 或 { encoding: "bytes" }。',
  },
  describe: (path: string, position: number, encoding: string) => ({
    what: {
      en: `the line at byte ${position} of ${path} is not valid ${encoding}, so some bytes were replaced with U+FFFD`,
      zh: `${path} 第 ${position} 字节处的行不是有效的 ${encoding}，部分字节已替换为 U+FFFD`,
    },
    why: {
      en: "the line is corrupted, or the spout's encoding option does not match the file",
      zh: "这一行已损坏，或者 spout 的选项 encoding 和文件不符",
    },
  }),
});
