/** The errors that several files of this folder throw. */
import { defineError, exitCodes } from "../../platform/base/index.ts";

export const tridentFieldError = defineError({
  code: "SL-TRIDENT-FIELD",
  meaning: {
    en: "A Trident field is there twice, streams have different numbers of fields, or an operation has no list of input fields.",
    zh: "Trident stream 的字段对不上：某个字段出现两次，几个 stream 的字段数不同，或者某个操作缺少输入字段的列表。",
  },
  hint: {
    en: "Project the streams first, choose other names, or give the list.",
    zh: "先用 project 选取字段，换别的名字，或者给出这个列表。",
  },
  exitCode: exitCodes.usage,
});

/**
 * ZooKeeper holds another coordinator's text: this worker was taken for dead, or a second topology
 * reads the same stream.
 */
export const coordinatorReplacedError = defineError({
  code: "SL-TRIDENT-COORDINATOR",
  meaning: {
    en: "Another coordinator has taken over a Trident stream: nimbus has moved this worker's tasks, or two topologies share a stream name.",
    zh: "另一个 coordinator 接管了这个 Trident stream：原来的 worker 已被判定失效，或者两个 topology 用了同一个名字。",
  },
  hint: {
    en: "if two topologies share this name, change it in one newStream; after a move you need not do anything",
    zh: "如果两个 topology 用了同一个名字，在其中一个的 newStream 里改名；如果只是 task 被移走，你什么都不用做",
  },
  exitCode: exitCodes.refused,
  describe: (path: string) => ({
    what: {
      en: `another Trident coordinator has taken over the stream at ${path} in ZooKeeper`,
      zh: `另一个 Trident 协调器接管了 ZooKeeper 里 ${path} 处的 stream`,
    },
    why: {
      en: "nimbus has moved the tasks of this worker, or two topologies have a stream with the same name",
      zh: "nimbus 移走了这个 worker 的 task，或者两个 topology 有同名的 stream",
    },
  }),
});
