/** Reads the whole lines of one file in one encoding, and stops before a line that it would have to alter. */
import { isAscii, isUtf8 } from "node:buffer";
import {
  decodeLines,
  defineError,
  detectEncoding,
  type EncodedText,
  exitCodes,
  findLineEnd,
  findWideEncoding,
  isByteOrderMark,
  isWideEncoding,
  type ReportableError,
} from "../../platform/base/index.ts";
import { type FileHandle, readBytes } from "../../runtime/index.ts";
import { isLocalRun } from "../../storm/topology/index.ts";
import { defaultEncoding, resolveEncoding } from "../encoding.ts";
import { type ErrorContext, OngoingError } from "../ongoing-error.ts";
import type { FileSpoutOptions } from "./file-options.ts";
import { countLines, decodeBlock, readWholeLines } from "./lines.ts";

/** The longest line, which leaves room below the limit of a tuple. */
const lineMegabytesMax = 16;
const lineBytesMax = lineMegabytesMax * 1024 * 1024;
/** How much of a file's start shows whether it is in UTF-16, and how much is searched for its first line ending. */
const wideHeadBytes = 4096;
const headBytes = 64 * 1024;
/** The size of each read of the part of a file that has been emitted. */
const scanBytes = 1024 * 1024;
/** How long a program that was found writing the file is assumed to go on. */
const writerMs = 1000;

export interface ReadPlace {
  /** Names the file in errors. */
  readonly path: string;
  /** The start of a line. */
  readonly from: number;
  /** Whether unterminated text at the end of the file counts as a line, unless a program has the file open to write. */
  readonly takesRest: boolean;
}

export class LineReader {
  readonly #context: ErrorContext;
  readonly #stated: string | undefined;
  readonly #error: OngoingError | null;
  /** Undefined as long as every line was ASCII, which is the same in UTF-8 and GBK. */
  #encoding: string | undefined;
  /** Whether the first line ends with a lone CR. In other files, a CR within a line is part of it. */
  #endsAtCr = false;
  #hasReadHead = false;
  #writerSeenMs = Number.NEGATIVE_INFINITY;
  /** The line at which reading has stopped. It is read again only when the file's size changes. */
  #stop: { from: number; size: number; line: number; error: ReportableError } | null = null;

  /** With `isQuiet`, a refused line is no error. */
  constructor(context: ErrorContext, { encoding }: FileSpoutOptions, isQuiet = false) {
    this.#context = context;
    this.#stated = encoding === undefined ? undefined : resolveEncoding(encoding);
    this.#error = isQuiet ? null : new OngoingError(context);
  }

  /**
   * Returns the next lines, or null if no line is complete or the next one is refused. A local run throws
   * SL-FILE-ENCODING and SL-FILE-LINE. A cluster reports them, since each restart of the worker would replay lines.
   * If the ending of the previous line or a lone byte order mark comes next, the result is empty and starts after it.
   */
  async read(file: FileHandle, place: ReadPlace): Promise<EncodedText | null> {
    const { path, from } = place;
    const size = await file.size();
    if (this.#stop?.from === from && this.#stop.size === size) return this.#refuse(this.#stop.error);
    if (from === 0 || !this.#hasReadHead) await this.#readHead(file);
    const around = await this.#readAround(file, from);
    const skipped = from === 0 ? await measureLoneMark(file) : this.#measureLateLineEnd(around);
    if (skipped > 0)
      return { from: from + skipped, bytes: Buffer.alloc(0), encoding: this.#encoding ?? defaultEncoding };
    const takesRest = place.takesRest && !(await this.#isRestUnfinished(file, path, size));
    const endsAtCr = this.#endsAtCr;
    const read = (at: number) =>
      readWholeLines(
        file,
        { from: at, encoding: this.#encoding ?? defaultEncoding, endsAtCr },
        takesRest,
        lineBytesMax,
      );
    const bytes = await read(from);
    if (bytes?.length === 0) return null;
    if (bytes !== null && this.#encoding === undefined && !isAscii(bytes))
      this.#encoding = detectEncoding((await read(await findNonAscii(file))) ?? bytes);
    const encoding = this.#encoding ?? defaultEncoding;
    const block = bytes === null ? null : this.#keepValidLines({ from, bytes, encoding, endsAtCr });
    if (block !== null && block.bytes.length > 0) {
      if (/^[^\r\n]{2}/.test(around)) this.#context.reportError(extendedLineError(path));
      return block;
    }
    const line = this.#stop?.from === from ? this.#stop.line : await findLineNumber(file, { from, encoding, endsAtCr });
    const error = block === null ? longLineError(path, line) : undecodableLineError(path, line, encoding);
    this.#stop = { from, size, line, error };
    return this.#refuse(error);
  }

  /** Yields the lines from the start of the file that end at or before `end`, up to one that is refused. */
  async *readAll(file: FileHandle, path: string, end: number): AsyncGenerator<EncodedText> {
    for (let from = 0; from < end;) {
      const block = await this.read(file, { path, from, takesRest: true });
      if (block === null) return;
      from = block.from + block.bytes.length;
      const lines = from <= end ? null : decodeBlock(block).filter(({ to }) => to <= end);
      yield lines === null
        ? block
        : { ...block, bytes: block.bytes.subarray(0, (lines.at(-1)?.to ?? block.from) - block.from) };
    }
  }

  get #unitBytes(): number {
    return this.#encoding !== undefined && isWideEncoding(this.#encoding) ? 2 : 1;
  }

  /** Returns the code unit before `from` and the two after it, or nothing if no text comes before `from`. */
  async #readAround(file: FileHandle, from: number): Promise<string> {
    const unit = this.#unitBytes;
    if (from === 0 || from % unit !== 0 || (from <= 3 && isByteOrderMark(await readBytes(file, 0, from)))) return "";
    return new TextDecoder(unit === 1 ? "latin1" : this.#encoding).decode(await readBytes(file, from - unit, 3 * unit));
  }

  /** Returns the length of a line ending that was added after its line had been emitted without one. */
  #measureLateLineEnd(around: string): number {
    const late = this.#endsAtCr ? /(?<=^[^\r\n])\r\n?|(?<=^[^\n])\n/ : /(?<=^[^\n])\r?\n/;
    return this.#unitBytes * (late.exec(around)?.[0].length ?? 0);
  }

  /** A buffered writer stops in the middle of a line for any length of time. */
  async #isRestUnfinished(file: FileHandle, path: string, size: number): Promise<boolean> {
    const { fs, clock } = this.#context.runtime;
    if (clock.monotonicMs() - this.#writerSeenMs < writerMs) return true;
    const isEnded = size === 0 || (await readBytes(file, size - 1, 1)).includes("\n");
    if (isEnded || (await fs.isOpenForWriting?.(path)) !== true) return false;
    this.#writerSeenMs = clock.monotonicMs();
    return true;
  }

  /** UTF-16 and lone CRs must be known before the first line, because they change where lines end. */
  async #readHead(file: FileHandle): Promise<void> {
    const mayBeWide = this.#stated === undefined || isWideEncoding(this.#stated);
    const head = await readBytes(file, 0, Math.min(headBytes, await file.size()));
    const wide = mayBeWide ? findWideEncoding(head.subarray(0, wideHeadBytes)) : undefined;
    this.#encoding = wide ?? this.#stated;
    const ending = /\r*\n|\r+/.exec(new TextDecoder(wide ?? "latin1").decode(head));
    this.#endsAtCr = ending?.[0].endsWith("\r") === true;
    this.#hasReadHead = ending !== null || head.length === headBytes;
  }

  #keepValidLines(block: EncodedText): EncodedText {
    const { bytes, encoding } = block;
    // A stored position in UTF-16 may be odd; see `createLineDecoder` in lines.ts.
    const start = isWideEncoding(encoding) ? block.from % 2 : 0;
    if (this.#isValid(bytes.subarray(start), encoding)) return block;
    let end = 0;
    while (end < bytes.length) {
      const next = findLineEnd(block, end);
      if (!this.#isValid(bytes.subarray(Math.max(start, end), next), encoding)) break;
      end = next;
    }
    return { ...block, bytes: bytes.subarray(0, end) };
  }

  #isValid(bytes: Buffer, encoding: string): boolean {
    if (encoding === "bytes") return true;
    // PowerShell's `>>` appends UTF-16 to any file, and its ASCII is valid in the other encodings.
    if (!isWideEncoding(encoding) && bytes.includes(0) && bytes.includes("\r\0\n")) return false;
    if (encoding === defaultEncoding) return isUtf8(bytes);
    return decodeLines(bytes, encoding, this.#stated === undefined) !== null;
  }

  #refuse(error: ReportableError): null {
    if (this.#error === null) return null;
    if (isLocalRun(this.#context)) throw error;
    this.#error.report(error);
    return null;
  }
}

/** Returns the size of a file that has only a byte order mark, as Notepad saves an empty one, and otherwise 0. */
async function measureLoneMark(file: FileHandle): Promise<number> {
  const start = await readBytes(file, 0, 4);
  return isByteOrderMark(start) ? start.length : 0;
}

/** Searches from the file's start, so that a restarted spout decides on the same lines. */
async function findNonAscii(file: FileHandle): Promise<number> {
  for (let from = 0; ; from += scanBytes) {
    const bytes = await readBytes(file, from, scanBytes);
    if (!isAscii(bytes)) return from + bytes.findIndex((byte) => byte >= 0x80);
    if (bytes.length < scanBytes) return 0;
  }
}

async function findLineNumber(file: FileHandle, place: Omit<EncodedText, "bytes">): Promise<number> {
  const position = place.from;
  let line = 1;
  for (let from = 0; from < position; from += scanBytes) {
    const bytes = await readBytes(file, from, Math.min(scanBytes, position - from));
    // The appended character makes the unfinished line at the end count in every piece.
    line += countLines({ ...place, from, bytes: Buffer.concat([bytes, Buffer.from("..")]) }).lines - 1;
  }
  return line;
}

const undecodableLineError = defineError({
  code: "SL-FILE-ENCODING",
  canHeal: true,
  meaning: {
    en: "A line is not valid in its file's encoding. The spout stops reading the file there, so nothing is garbled.",
    zh: "某一行不符合所在文件的编码。spout 会在该行之前停止读取此文件，因此不会产生乱码。",
  },
  hint: {
    en: 'correct the line, or pass a second argument to the spout, such as { encoding: "gbk" } or { encoding: "bytes" }',
    zh: '请更正该行，或给 spout 加上第二个参数，例如 { encoding: "gbk" } 或 { encoding: "bytes" }',
  },
  exitCode: exitCodes.usage,
  describe: (path: string, line: number, encoding: string) => ({
    what: {
      en: `line ${line} of ${path} is not valid ${encoding.toUpperCase()}, so the spout stopped before it`,
      zh: `${path} 的第 ${line} 行不是有效的 ${encoding.toUpperCase()}，spout 已在该行之前停止`,
    },
    why: {
      en: "the line is damaged, or is in another encoding",
      zh: "这一行已损坏，或者使用了别的编码",
    },
    details: { file: path, line: String(line), encoding },
  }),
});

const extendedLineError = defineError({
  code: "SL-FILE-LINE-EXTENDED",
  canHeal: false,
  meaning: {
    en: "Text was added to a file's last line after a spout had emitted that line, so the line became two tuples.",
    zh: "spout 发出文件的最后一行之后，该行末尾又被添加了内容，因此这一行变成了两个 tuple。",
  },
  hint: {
    en: "End the file with a line break before you add to it. To correct the results, submit again with --replace --fresh.",
    zh: "追加内容之前，请让文件以换行符结尾。如需更正结果，请用 --replace --fresh 重新提交。",
  },
  describe: (path: string) => ({
    what: {
      en: `the last line of ${path} was extended after it had been emitted, so the added text counts as a separate line`,
      zh: `${path} 的最后一行在发出之后被加长，添加的内容被当作单独的一行`,
    },
    why: { en: "the file did not end with a line break", zh: "文件没有以换行符结尾" },
    details: { file: path },
  }),
});

const longLineError = defineError({
  code: "SL-FILE-LINE",
  canHeal: true,
  meaning: {
    en: "A line is longer than 16 MB. The spout stops reading the file there, so the line isn't split.",
    zh: "某一行超过了 16 MB。spout 会在该行之前停止读取此文件，不会把它拆开。",
  },
  hint: { en: "break the line into shorter ones", zh: "请把该行拆成较短的几行" },
  exitCode: exitCodes.usage,
  describe: (path: string, line: number) => ({
    what: {
      en: `line ${line} of ${path} is longer than ${lineMegabytesMax} MB, so the spout stopped before it`,
      zh: `${path} 的第 ${line} 行超过了 ${lineMegabytesMax} MB，spout 已在该行之前停止`,
    },
    why: {
      en: "each line becomes one tuple, whose size is limited",
      zh: "每一行对应一个 tuple，而 tuple 的大小有上限",
    },
    details: { file: path, line: String(line) },
  }),
});
