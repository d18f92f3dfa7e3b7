/** The checks of the other patterns, of transports, and of workers that push to each other. */

import { pause, type StepVerdict } from "storm-lab/lab";
import { parseNumbers, pullTasks } from "./pipeline-checks.ts";
import { createSocketCheck, describeSilence, next, withSocket } from "./socket-check.ts";
import { otherTransport } from "./transport.ts";

/** The timeout for a message that arrives either immediately or never. */
const timeoutMs = 700;
/** How long the check leaves an answer unread. */
const unreadMs = 300;
/** How long to wait for the words that a worker shows. */
const wordsTimeoutMs = 2500;
/** `worker.ts` sends this many words in turn. */
const wordsTotal = 8;

export const checkPubSub = createSocketCheck({
  addressName: "news",
  expected: {
    en: "a late subscriber receives messages from publish.ts but misses the first ones",
    zh: "收到 publish.ts 的新闻，但不是从第一条开始",
  },
  where: "storm-lab run publish.ts   storm-lab run subscribe.ts",
  see: (zeromq, address) =>
    withSocket(new zeromq.Subscriber(), async (socket) => {
      socket.connect(address);
      socket.subscribe("news");
      const [number] = parseNumbers(await next(socket, timeoutMs));
      if (number === undefined) return describeSilence(address);
      const seen = {
        reason: "nothing-missed",
        en: `the check subscribed late: the first message it received was news ${number}, so it missed ${number - 1}`,
        zh: `检查来晚了：收到的第一条是 news ${number}，之前的 ${number - 1} 条已经没有了`,
      };
      return { met: number > 1, seen, actual: "2" };
    }),
});

export const checkRequestReply = createSocketCheck({
  addressName: "questions",
  expected: {
    en: "the server replies, and the second request waits for the first reply",
    zh: "收到答案，而第二个问题要等这个答案",
  },
  where: "storm-lab run answer.ts   storm-lab run ask.ts",
  see: (zeromq, address, { runtime }) =>
    withSocket(new zeromq.Request({ linger: 0 }), async (socket): Promise<StepVerdict> => {
      socket.connect(address);
      await socket.send("apple");
      let isSecondSent = false;
      const second = socket.send("pear").then(
        () => {
          isSecondSent = true;
        },
        // The socket was closed before the message was sent.
        () => {},
      );
      await pause(runtime.timers, unreadMs);
      const leftAtOnce = isSecondSent;
      const answer = await next(socket, timeoutMs);
      if (answer === null)
        return {
          met: false,
          seen: { reason: "no-reply", en: `no reply was received from ${address}`, zh: `${address} 没有回答` },
        };
      await second;
      const seen = {
        en: `the reply to "apple" was "${answer[0]}"; "pear" was sent ${leftAtOnce ? "immediately" : "only after that reply was read"}`,
        zh: `问 apple?，答 ${answer[0]}；第二个问题 pear? ${leftAtOnce ? "马上就发出去了" : "等读完这个答案才发出去"}`,
      };
      return { met: true, seen, actual: leftAtOnce ? "1" : "2" };
    }),
});

const transport = otherTransport.name;

export const usesOtherTransport = createSocketCheck({
  addressName: "tasks",
  expected: { en: `a task arrives over the ${transport} transport`, zh: `通过 ${transport} 收到任务` },
  where: "places.ts   storm-lab run push.ts",
  see: async (zeromq, address) => {
    if (!address.startsWith(`${transport}:`)) {
      const seen = {
        reason: "wrong-transport",
        en: `the tasks address in places.ts is ${address}`,
        zh: `places.ts 里 tasks 的地址是 ${address}`,
      };
      return { met: false, seen };
    }
    const [task] = await pullTasks(zeromq, address, 1);
    if (task === undefined) return describeSilence(address);
    const { capability, version } = zeromq;
    const hasMulticast = capability.pgm === true || capability.norm === true;
    const seen = {
      en: `task ${task} arrived over ${transport}. ZeroMQ ${version} was built ${hasMulticast ? "with" : "without"} multicast`,
      zh: `通过 ${transport} 收到了 task ${task}。ZeroMQ ${version} 说自己编译时${hasMulticast ? "带有" : "不带"}多播`,
    };
    return { met: true, seen, actual: hasMulticast ? "3" : "2" };
  },
});

export const checkWordRouting = createSocketCheck({
  addressName: "workers",
  expected: {
    en: "both workers always push the same subset of the words to worker 3",
    zh: "两个 worker 都 push 给 worker 3，而且总是那几个单词",
  },
  where: "storm-lab run worker.ts 1   storm-lab run worker.ts 2",
  see: (zeromq, address, { runtime }) =>
    withSocket(new zeromq.Pull(), async (socket) => {
      await socket.bind(address);
      const { clock } = runtime;
      const endMs = clock.monotonicMs() + wordsTimeoutMs;
      const sent = new Map<string, string[]>();
      // Each worker cycles through eight words. With round-robin distribution, all of them arrive somewhere.
      while (sent.size < 2 || [...sent.values()].some((words) => words.length < wordsTotal)) {
        const message = await next(socket, Math.max(1, endMs - clock.monotonicMs()));
        if (message === null) return describeTooFew(sent);
        const [word = "", sender = ""] = message;
        sent.set(sender, [...(sent.get(sender) ?? []), word]);
      }
      return judgeWords([...sent.values()]);
    }),
});

function describeTooFew(sent: ReadonlyMap<string, readonly string[]>): StepVerdict {
  const senders = [...sent.keys()].sort().join(", ");
  return {
    met: false,
    seen: {
      reason: "too-few-words",
      en: senders === "" ? "worker 3 received no words" : `worker 3 received too few words (senders: ${senders})`,
      zh: senders === "" ? "worker 3 什么也没有收到" : `worker 3 收到的太少，只来自 ${senders}`,
    },
  };
}

/** Checks that routing depends only on the word. If so, every sender repeats the same subset of the words. */
function judgeWords(bySender: readonly (readonly string[])[]): StepVerdict {
  const words = new Set(bySender.flat());
  const met = words.size < wordsTotal;
  const isRepeating = (sent: readonly string[]) =>
    new Set(sent.slice(0, words.size)).size === words.size && sent.every((word, at) => word === sent[at % words.size]);
  if (met && !bySender.every(isRepeating)) {
    const seen = {
      reason: "inconsistent-routing",
      en: "a word reaches worker 3 only sometimes, or from only one worker. Compute the destination from the word alone",
      zh: "有的单词只是偶尔来到 worker 3，或者只来自一个 worker。请只根据单词来计算 place",
    };
    return { met: false, seen };
  }
  const list = [...words].sort().join(", ");
  return {
    met,
    seen: {
      reason: met ? undefined : "all-words",
      en: met
        ? `worker 3 receives only some of the ${wordsTotal} words: ${list}`
        : `worker 3 receives all ${wordsTotal} words`,
      zh: met ? `${wordsTotal} 个单词中，只有 ${list} 来到 worker 3` : `全部 ${wordsTotal} 个单词都来到 worker 3`,
    },
  };
}
