/** The student's commands and edits in this lab, shared by its solutions and its mistakes. */
import type { Action, EditAction } from "storm-lab/lab";

export const server = "127.0.0.1:2181";
export const names = ["anna", "ben", "carla"];
export const startServer: Action = { start: ["zookeeper"], name: "server", ready: /Ctrl-C/ };

/** Starts the lock holders. `program` contains the arguments of `storm-lab run`. */
export function startHolders(...program: readonly string[]): Action[] {
  return names.map((name) => ({ start: ["run", ...program, name], name, ready: /asks for the lock/ }));
}

export const writeLock = editLock(
  "    // Join the queue, and wait until you are first. 排队，等到自己排在第一。",
  `    this.own = await this.client.create("/lock/lock-", "EPHEMERAL_SEQUENTIAL");
    while (true) {
      const queue = await this.client.getChildren("/lock");
      queue.sort();
      const place = queue.indexOf(this.own.slice("/lock/".length));
      if (place === 0) return;
      const changed = Promise.withResolvers<void>();
      if (await this.client.exists("/lock/" + queue[place - 1], changed.resolve)) await changed.promise;
    }`,
);
export const writeUnlock = editLock("    // Leave the queue. 离开队列。", "    await this.client.delete(this.own);");
export const sortByNumber = editLock(
  "queue.sort();",
  "queue.sort((a, b) => a.slice(-10).localeCompare(b.slice(-10)));",
);

export function editLock(from: string, to: string): EditAction {
  return { edit: "hand-lock.ts", from, to };
}
