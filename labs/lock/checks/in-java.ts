/** The Java variant of this lab. */
import { type Action, type JavaParts, javaEdit } from "storm-lab/lab";
import { startHolders, startServer } from "./actions.ts";
import { createSemaphoreCheck } from "./semaphore.ts";

const sell = (kind: string): Action => ["run", ".", "Shop", kind];

const writeHandLock = [
  javaEdit(
    "HandLock",
    "// Join the queue, and wait until you are first. 排队，等到自己排在第一。",
    `own = client.create("/lock/lock-", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
        while (true) {
            List<String> queue = client.getChildren("/lock", false);
            Collections.sort(queue);
            int place = queue.indexOf(own.substring("/lock/".length()));
            if (place == 0) return;
            CountDownLatch changed = new CountDownLatch(1);
            if (client.exists("/lock/" + queue.get(place - 1), event -> changed.countDown()) != null) changed.await();
        }`,
  ),
  javaEdit("HandLock", "// Leave the queue. 离开队列。", "client.delete(own, -1);"),
];
const writeCuratorLock = [
  javaEdit(
    "CuratorLock",
    "// Start a client, and create the mutex. 启动客户端，创建 mutex。",
    `CuratorFramework client = CuratorFrameworkFactory.newClient(
            servers, sessionTimeoutMs, sessionTimeoutMs, new ExponentialBackoffRetry(1000, 3));
        client.start();
        mutex = new InterProcessMutex(client, "/lock");`,
  ),
  javaEdit("CuratorLock", "// Take the mutex. 获得锁。", "mutex.acquire();"),
  javaEdit("CuratorLock", "// Give it back. 释放锁。", "mutex.release();"),
];
const sortByNumber = javaEdit(
  "HandLock",
  "Collections.sort(queue);",
  "queue.sort(Comparator.comparing(name -> name.substring(name.length() - 10)));",
);

export const inJava: JavaParts = {
  files: ["zoo.cfg"],
  edits: [...writeHandLock, ...writeCuratorLock, sortByNumber],
  mistakes: {
    curator: [
      {
        name: "gives each seller its own lock path",
        actions: [...writeCuratorLock, javaEdit("CuratorLock", '"/lock"', '"/lock" + hashCode()'), sell("curator")],
        fails: "two-holders",
      },
    ],
    exercise: [
      {
        name: "sets its watch in a separate call",
        actions: [
          { install: "java/exercise" },
          javaEdit("HandSemaphore", "event -> changed.countDown()", "false"),
          javaEdit(
            "HandSemaphore",
            "changed.await();",
            "client.getChildren(path, e -> changed.countDown());\nchanged.await();",
          ),
        ],
        fails: "lost-wake-up",
        holdMs: 0,
      },
    ],
  },
  solutions: {
    race: [startServer, sell("hand")],
    lock: [...writeHandLock, sell("hand")],
    queue: startHolders(".", "Hold"),
    curator: [{ stop: "carla" }, ...writeCuratorLock, sell("curator")],
    mixed: [sortByNumber, sell("mixed")],
    exercise: [{ install: "java/exercise" }],
  },
  steps: { exercise: { check: createSemaphoreCheck([".", "SemaphoreDriver"], ". Visit") } },
};
