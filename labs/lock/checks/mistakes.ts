/** The half-right answers of this lab. */
import type { Action, ExpectedFailure, Mistake, Mistakes } from "storm-lab/lab";
import { editLock, names, server, startHolders, writeLock, writeUnlock } from "./actions.ts";

/** Deletes the lock's znodes, because those of killed programs would remain until their sessions expire. */
const clearQueue: Action = ["zk", "delete", "/lock", "-r", "--yes", "--server", server];
const holders = startHolders("hold.ts");
const stopAll = (running: readonly string[]): Action[] => [...running.map((stop) => ({ stop })), clearQueue];
const wait = "await changed.promise;";
const listWithoutWatch = ["this.path, changed.resolve", "this.path"] as const;

export const mistakes: Mistakes = {
  race: { none: "the step consists of only two commands" },
  lock: [
    sellWith("does not wait", [writeLock, writeUnlock, editLock(wait, "return;")], "two-holders"),
    sellWith("does not delete its znode", [writeLock], "node-not-deleted"),
    sellWith("creates persistent znodes", [writeLock, editLock("EPHEMERAL", "PERSISTENT")], "persistent-node"),
    sellWith(
      "locks only within the process",
      [
        { ...writeLock, to: "while (isHeld) await new Promise((wake) => setTimeout(wake, 5));\nisHeld = true;" },
        { ...writeUnlock, to: "isHeld = false;" },
        editLock("export class", "let isHeld = false;\nexport class"),
      ],
      "no-sequential-node",
    ),
  ],
  queue: [
    waitWith("watches the holder", [editLock("place - 1", "0")], "wrong-watch"),
    waitWith(
      "watches all children of /lock",
      [editLock('exists("/lock/" + queue[place - 1]', 'getChildren("/lock"')],
      "children-watch",
    ),
    waitWith(
      "polls instead of watching",
      [
        editLock(
          ", changed.resolve)) await changed.promise;",
          ")) await new Promise((wake) => setTimeout(wake, 100));",
        ),
      ],
      "missing-watch",
    ),
  ],
  "kill-waiter": [
    {
      name: "does not recheck the queue after waking up",
      actions: [...stopAll(names), editLock(wait, `${wait}\nreturn;`), ...holders, { stop: "ben" }],
      fails: { reason: "two-holders", values: ["anna", "carla"] },
      undo: [...stopAll(["anna", "carla"]), ...holders],
    },
  ],
  "kill-holder": [
    {
      name: "deletes the holder's znode",
      actions: [["zk", "delete", "/lock/lock-0000000000", "--server", server]],
      fails: { reason: "two-holders", values: ["anna", "carla"] },
      undo: [...stopAll(["anna", "carla"]), ...holders.filter((_, index) => names[index] !== "ben")],
    },
  ],
  curator: { none: "the step is a single command in TypeScript; the Java variant tests a mistake" },
  mixed: [sellWith("sorts by the whole name", [], { reason: "waits-for-later", values: ["lock-", "_c_"] }, "mixed")],
  exercise: [
    editSemaphore("watches only the znode before its own", "missing-watch", listWithoutWatch, [
      wait,
      `ahead.sort((a, b) => a.slice(-10).localeCompare(b.slice(-10)));
      if (await this.client.exists(this.path + "/" + ahead.at(-1), changed.resolve)) ${wait}`,
    ]),
    editSemaphore("sets its watch in a separate call", "lost-wake-up", listWithoutWatch, [
      wait,
      `await this.client.getChildren(this.path, changed.resolve);\n${wait}`,
    ]),
    editSemaphore("counts all znodes", "counts-later-nodes", ["ahead.length <", "queue.length <="]),
    editSemaphore("enters after any change", "entered-early", [wait, `${wait}\nreturn;`]),
  ],
};

/** Creates a mistake that edits the lock and starts the shop in the background, because a broken lock may hang. */
function sellWith(name: string, edits: readonly Action[], fails: ExpectedFailure, kind = "hand"): Mistake {
  const shop = { start: ["run", "shop.ts", kind], name: "shop" };
  return { name, actions: [...edits, shop], fails, undo: stopAll(["shop"]) };
}

function waitWith(name: string, edits: readonly Action[], fails: ExpectedFailure): Mistake {
  return { name, actions: [...edits, ...holders], fails, undo: stopAll(names) };
}

function editSemaphore(
  name: string,
  fails: ExpectedFailure,
  ...edits: readonly (readonly [from: string, to: string])[]
): Mistake {
  const actions = edits.map(([from, to]) => ({ edit: "hand-semaphore.ts", from, to }));
  return { name, actions: [{ install: "exercise" }, ...actions], fails, holdMs: 0 };
}
