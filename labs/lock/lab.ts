/** A distributed lock, first by hand and then with Curator. A waiter and the holder are killed. */
import {
  type Check,
  type FolderCheckContext,
  type FolderLab,
  type StepVerdict,
  type Text,
  withJava,
} from "storm-lab/lab";
import { sortByNumber, startHolders, startServer, writeLock, writeUnlock } from "./checks/actions.ts";
import { inJava } from "./checks/in-java.ts";
import { judgeQueue, judgeRace, judgeSales, judgeTakeover, judgeWaiterGone, type LockKind } from "./checks/judge.ts";
import { type LockState, readLockState, readPort } from "./checks/lock-state.ts";
import { mistakes } from "./checks/mistakes.ts";
import { createSemaphoreCheck } from "./checks/semaphore.ts";

const choices = ["1", "2", "3"];

const inTypeScript: FolderLab = {
  id: "lock",
  minutes: 60,
  reading: { chapter: "08-zookeeper", source: "src/storm/cluster-state/leader-latch.ts" },
  needs: null,
  ports: [2181],
  files: ["zoo.cfg"],
  edits: [writeLock, writeUnlock, sortByNumber],
  mistakes,
  steps: [
    { id: "guess-race", kind: "predict", choices },
    {
      id: "race",
      kind: "do",
      check: createCheck(
        "/sales",
        { en: "the shop has sold its tickets without a lock", zh: "售票程序在没有锁的情况下运行了一次" },
        judgeRace,
      ),
      reveals: "guess-race",
      test: { fails: "server-not-running", solution: [startServer, ["run", "shop.ts"]] },
    },
    {
      id: "lock",
      kind: "do",
      check: createSalesCheck("hand"),
      test: { fails: "two-holders", solution: [writeLock, writeUnlock, ["run", "shop.ts"]] },
    },
    {
      id: "queue",
      kind: "do",
      check: createCheck(
        "/holders",
        {
          en: "one program holds the lock, and the other two each watch the znode before their own",
          zh: "一个程序持有锁，另外两个各自监听前一个节点",
        },
        judgeQueue,
      ),
      test: { fails: { reason: "queue-too-short", values: [0, 3] }, solution: startHolders("hold.ts") },
    },
    { id: "guess-waiter", kind: "predict", choices },
    {
      id: "kill-waiter",
      kind: "break",
      check: createCheck(
        "/holders",
        {
          en: "the second program in the queue has been killed, and the lock still has exactly one holder",
          zh: "排在第二的程序已经离开，锁仍然只有一个持有者",
        },
        judgeWaiterGone,
      ),
      reveals: "guess-waiter",
      test: { fails: "no-waiter-left", solution: [{ stop: "ben" }] },
    },
    { id: "guess-holder", kind: "predict", choices },
    {
      id: "kill-holder",
      kind: "break",
      check: createCheck(
        "/holders",
        {
          en: "the holder has been killed, and the next program holds the lock",
          zh: "持有者被杀掉，下一个程序获得了锁",
        },
        judgeTakeover,
      ),
      reveals: "guess-holder",
      test: { fails: { reason: "no-takeover", values: ["anna"] }, solution: [{ stop: "anna" }] },
    },
    {
      id: "curator",
      kind: "do",
      check: createSalesCheck("curator"),
      test: {
        fails: { reason: "wrong-lock-kind", values: [0, 20] },
        solution: [{ stop: "carla" }, ["run", "shop.ts", "curator"]],
      },
    },
    {
      id: "mixed",
      kind: "do",
      check: createSalesCheck("mixed"),
      test: {
        fails: { reason: "wrong-lock-kind", values: [20, 20] },
        solution: [sortByNumber, ["run", "shop.ts", "mixed"]],
      },
    },
    {
      id: "exercise",
      kind: "exercise",
      check: createSemaphoreCheck(["semaphore-driver.ts"], "visit.ts"),
      test: { fails: "no-node", solution: [{ install: "exercise" }] },
    },
  ],
};

export const lab = withJava(inTypeScript, inJava);

function createSalesCheck(kind: LockKind): Check<FolderCheckContext> {
  const expected = {
    en: "20 tickets are sold one at a time in queue order, and the remaining stock is 0",
    zh: "20 张票按排队的顺序逐张卖出，库存是 0",
  };
  return createCheck("/sales", expected, (state) => judgeSales(state, kind));
}

/** `turnsPath` is the node below which the step's program records its turns. */
function createCheck(
  turnsPath: string,
  expected: Text,
  judge: (state: LockState) => StepVerdict,
): Check<FolderCheckContext> {
  return async (context) => {
    const port = await readPort(context);
    const state = await readLockState(context, port, turnsPath);
    if (state !== null) return { ...judge(state), expected, where: `storm-lab zk ls /lock --server 127.0.0.1:${port}` };
    const seen = {
      reason: "server-not-running",
      en: `no server that uses the lab's zoo.cfg is responding on port ${port}`,
      zh: `端口 ${port} 上没有使用本实验 zoo.cfg 的服务器`,
    };
    return { met: false, expected, seen, where: "storm-lab zookeeper" };
  };
}
