/**
 * Twice in a run the worker dies, as by kill -9. The run's number says where.
 * 每次运行 worker 崩溃两次，位置由编号决定。
 */
import type { Checkpoint } from "./checkpoint.ts";
import { lines } from "./text.ts";

const deaths = 2;

export class BadLuck {
  private readonly checkpoint: Checkpoint;
  private readonly run: number;

  constructor(checkpoint: Checkpoint, run: number) {
    this.checkpoint = checkpoint;
    this.run = run;
  }

  /** `counted` is the number of lines counted so far. 已经数了这么多行。 */
  strikes(counted: number): void {
    const before = this.checkpoint.read("deaths");
    if (before >= deaths || counted < this.lineOf(before)) return;
    this.checkpoint.write("deaths", before + 1);
    console.log(`the worker dies after ${counted} lines`);
    process.kill(process.pid, "SIGKILL");
  }

  /** Once in the first part of the text, once in the second. 一次在前部，一次在中部。 */
  private lineOf(death: number): number {
    const part = lines / (deaths + 1);
    const chance = ((this.run * 7919 + death * 104729) % 1000) / 1000;
    return Math.round(part * (death + 0.5 + chance * 0.5));
  }
}
