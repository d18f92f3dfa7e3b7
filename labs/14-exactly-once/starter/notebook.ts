/** A file that outlives the worker: how far a run is, and what it has counted. worker 崩溃后仍在的文件：读到哪里，数了多少。 */
import { resolve } from "node:path";
import { DatabaseSync } from "node:sqlite";

export class Notebook {
  private readonly database: DatabaseSync;

  constructor(file: string) {
    this.database = new DatabaseSync(file, { timeout: 5000 });
    this.database.exec("PRAGMA journal_mode = WAL; CREATE TABLE IF NOT EXISTS notes (name PRIMARY KEY, number)");
    // Tells a new notebook from an earlier one of the same name. 区分同名的新旧 notebook。
    this.database.prepare("INSERT OR IGNORE INTO notes VALUES ('begun', ?)").run(Date.now());
  }

  read(name: string): number {
    const note = this.database.prepare("SELECT number FROM notes WHERE name = ?").get(name);
    return Number(note?.number ?? 0);
  }

  write(name: string, number: number): void {
    this.database.prepare("INSERT OR REPLACE INTO notes VALUES (?, ?)").run(name, number);
  }
}

/** In the folder from which the topology is submitted. `run`: its number. 在提交 topology 的文件夹里。 */
export function notebookFile(way: string, run: number): string {
  return resolve(`${way}-${run}.db`);
}
