/**
 * A file that outlives the worker: it holds a run's progress and its counts.
 * worker 崩溃后仍在的文件：读到哪里，数了多少。
 */
import { resolve } from "node:path";
import { DatabaseSync } from "node:sqlite";
import type { TopologyContext } from "storm-lab";

export class Checkpoint {
  private readonly database: DatabaseSync;

  constructor(context: TopologyContext) {
    this.database = new DatabaseSync(checkpointFile(context), { timeout: 5000 });
    this.database.exec("PRAGMA journal_mode = WAL; CREATE TABLE IF NOT EXISTS notes (name PRIMARY KEY, number)");
  }

  read(name: string): number {
    const note = this.database.prepare("SELECT number FROM notes WHERE name = ?").get(name);
    return Number(note?.number ?? 0);
  }

  write(name: string, number: number): void {
    this.database.prepare("INSERT OR REPLACE INTO notes VALUES (?, ?)").run(name, number);
  }
}

/** On the worker's node, beside the code. Each submit has a new one. 在 worker 所在的节点上，每次提交都是新的。 */
export function checkpointFile(context: TopologyContext): string {
  return resolve(context.codeDirectory, `${context.topologyId}.db`);
}
