/** Cuts UTF-8 into lines, and then decodes each. So a task that shares the file with others decodes only its own. */

const lineFeed = 0x0a;
const carriageReturn = 0x0d;

export class LineReader {
  /** The number of the last line that `next` has returned, from 1, over the whole file. */
  lineNumber = 0;
  private readonly taskIndex: number;
  private readonly taskCount: number;
  /** Complete lines, read up to `position`. */
  private block: Buffer = Buffer.alloc(0);
  private position = 0;

  /** Task i of n takes the lines i + 1, i + 1 + n, i + 1 + 2n … */
  constructor(taskIndex: number, taskCount: number) {
    this.taskIndex = taskIndex;
    this.taskCount = taskCount;
  }

  /** Adds complete lines; call it when `next` has nothing left. The file's last line needs no line end. */
  add(block: Buffer): void {
    this.block = block;
    this.position = 0;
  }

  /** Returns this task's next line without its end (LF or CR LF). Undefined: it needs more bytes. */
  next(): string | undefined {
    while (this.position < this.block.length) {
      const start = this.position;
      const lineEnd = this.block.indexOf(lineFeed, start);
      const end = lineEnd < 0 ? this.block.length : lineEnd;
      this.position = end + 1;
      const mine = this.lineNumber % this.taskCount === this.taskIndex;
      this.lineNumber++;
      if (!mine) continue;
      const hasReturn = end > start && this.block[end - 1] === carriageReturn;
      return this.block.toString("utf8", start, hasReturn ? end - 1 : end);
    }
    return undefined;
  }
}
