/** The checks of PUSH and PULL. */

import { type FolderCheckContext, pause, type StepVerdict } from "storm-lab/lab";
import { createSocketCheck, describeSilence, type Library, next, withSocket } from "./socket-check.ts";

/** How long to wait for the first task, which a pusher sends at once. */
const firstMs = 700;
/** How long to wait for later tasks: five a second, shared by a few pullers. */
const nextMs = 2000;
/** How long the check stops pulling tasks. */
const idleMs = 500;
/** More tasks than the sockets' buffers (a few megabytes) can hold. */
const heldMax = 1000;
/** Other pullers may take a few tasks meanwhile. */
const strayTasks = 3;

export const pushWaits = createSocketCheck({
  addressName: "tasks",
  expected: { en: "the check receives task 1, which push.ts has been holding", zh: "收到 push.ts 一直留着的 task 1" },
  where: "storm-lab run push.ts",
  see: async (zeromq, address) => {
    const [task = null] = await pullTasks(zeromq, address, 1);
    if (task === null) return describeSilence(address);
    if (task > 1) {
      const seen = {
        reason: "tasks-taken",
        en: `the check received task ${task}, because other programs had already taken the earlier ones. Stop them and restart push.ts`,
        zh: `收到的是 task ${task}，之前的已经被别的程序取走了。请停掉它们，再启动 push.ts`,
      };
      return { met: false, seen };
    }
    const seen = { en: "the check connected and received task 1", zh: "检查一来 pull，task 1 就到了" };
    return { met: true, seen, actual: "2" };
  },
});

export const sharesTasks = createSocketCheck({
  addressName: "tasks",
  expected: {
    en: "2 other programs are pulling, and each task goes to only one receiver",
    zh: "另外有 2 个程序在 pull，每个任务只给其中一个",
  },
  where: "storm-lab run pull.ts",
  see: async (zeromq, address) => {
    const [first = null, second = null] = await pullTasks(zeromq, address, 2);
    if (first === null || second === null) return describeSilence(address);
    const others = second - first - 1;
    const met = others >= 2;
    const seen = {
      reason: "too-few-receivers",
      en: `${others} other program${others === 1 ? " is" : "s are"} pulling: the check received task ${first} and then task ${second}`,
      zh: `另外有 ${others} 个程序在 pull：检查收到 task ${first} 之后，下一个是 task ${second}`,
    };
    return { met, seen, ...(met ? { actual: "2" } : {}) };
  },
});

export const checkFullQueue = createSocketCheck({
  addressName: "flood",
  expected: {
    en: "flood.ts blocks while no tasks are being received, and a receiver that closes loses its queued tasks",
    zh: "没人取任务时，flood.ts 停下来；接收方结束时，它队列里的任务会丢失",
  },
  where: "storm-lab run flood.ts   storm-lab run slow.ts",
  see: async (zeromq, address, context) => {
    const stall = await observeStall(zeromq, address, context);
    if (!stall.met) return stall;
    const { met, seen } = await observeLoss(zeromq, address, context);
    if (!met) return { met, seen };
    return { ...stall, seen: { en: `${stall.seen.en}; then ${seen.en}`, zh: `${stall.seen.zh}；随后，${seen.zh}` } };
  },
});

function observeStall(zeromq: Library, address: string, { runtime }: FolderCheckContext): Promise<StepVerdict> {
  return withSocket(new zeromq.Pull({ receiveHighWaterMark: 1 }), async (socket) => {
    socket.connect(address);
    let before = parseNumbers(await next(socket, firstMs));
    if (before.length === 0) return describeSilence(address);
    await pause(runtime.timers, idleMs);
    for (let count = 0; count < heldMax; count++) {
      const task = parseNumbers(await next(socket, nextMs));
      const found = findStall(before, task);
      if (found !== null) return found;
      before = task;
    }
    return {
      met: false,
      seen: {
        reason: "never-blocked",
        en: "flood.ts never blocked, because other programs are receiving its tasks",
        zh: "它没有停过：有别的程序在取任务",
      },
    };
  });
}

/** Closes a socket that has tasks in its queue, and reports where a new socket continues. */
async function observeLoss(zeromq: Library, address: string, { runtime }: FolderCheckContext): Promise<StepVerdict> {
  const last = await withSocket(new zeromq.Pull({ receiveHighWaterMark: 1 }), async (socket) => {
    socket.connect(address);
    const [number] = parseNumbers(await next(socket, nextMs));
    await pause(runtime.timers, idleMs);
    return socket.readable ? number : undefined;
  });
  const [first] = await pullTasks(zeromq, address, 1);
  if (last === undefined || first === undefined) return describeSilence(address);
  const seen = {
    reason: "no-tasks-lost",
    en: `the check closed its socket after task ${last} with more tasks still queued, and its next socket started at task ${first}`,
    zh: `检查取到 task ${last} 就关闭了 socket，当时队列里还有任务，而新的 socket 从 task ${first} 开始`,
  };
  return { met: first - last > strayTasks, seen };
}

/** Detects that the pusher was blocked between two tasks. Each task is given as its number and creation time. */
function findStall([number = 0, madeMs = 0]: readonly number[], next: readonly number[]): StepVerdict | null {
  const [nextNumber = 0, nextMadeMs = 0] = next;
  const stillMs = nextMadeMs - madeMs;
  if (stillMs < idleMs / 2 || nextNumber - number > strayTasks) return null;
  const seen = {
    en: `flood.ts blocked for ${stillMs} ms after task ${number}, because the check stopped receiving`,
    zh: `在 task ${number} 之后停了 ${stillMs} 毫秒，因为检查没有取任务`,
  };
  return { met: true, seen, actual: "2" };
}

/** Returns the numbers of the next `count` tasks, or fewer after a timeout. */
export function pullTasks(zeromq: Library, address: string, count: number): Promise<number[]> {
  return withSocket(new zeromq.Pull({ receiveHighWaterMark: 1 }), async (socket) => {
    socket.connect(address);
    const numbers: number[] = [];
    while (numbers.length < count) {
      const [number] = parseNumbers(await next(socket, numbers.length === 0 ? firstMs : nextMs));
      if (number === undefined) break;
      numbers.push(number);
    }
    return numbers;
  });
}

/** Reads the numbers in a message's first part. */
export function parseNumbers(message: readonly string[] | null): number[] {
  return (message?.[0]?.match(/\d+/g) ?? []).map(Number);
}
