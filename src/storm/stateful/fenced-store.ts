/**
 * Prevents writes by a replaced worker. A task increments the state's epoch when it opens the state, and its writes
 * succeed only while the epoch is unchanged. The last task to open a state is therefore its only writer. Source of the
 * idea: Kafka's producer epochs.
 */
import { defineError, exitCodes } from "../../platform/base/index.ts";
import type { StateStore } from "./state-store.ts";

/** The maximum number of attempts when several tasks open a state concurrently. */
const attemptsMax = 10;

export interface Fence {
  /** The state's name, for the error. */
  readonly name: string;
  /** The key of the epoch. */
  readonly epochKey: string;
  /** Additional keys that must have the given values for a write to succeed. */
  readonly expected?: ReadonlyMap<string, string>;
  /** Keys that are written with the new epoch, and must be unchanged for later writes to succeed. */
  readonly claimed?: ReadonlyMap<string, string>;
}

/**
 * Increments the epoch, and returns a store whose writes throw SL-STATEFUL-FENCED once another task has incremented it
 * again. Read the state only after this call: an earlier writer may change it until then. Throws SL-STATEFUL-FENCED and
 * SL-DATABASE-… errors.
 */
export async function fenceStore(store: StateStore, { name, epochKey, expected, claimed }: Fence): Promise<StateStore> {
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    const [before] = await store.get([epochKey]);
    const own = new Map(claimed).set(epochKey, String(Number(before ?? 0) + 1));
    const isClaimed = await store.writeIf(new Map<string, string | undefined>(expected).set(epochKey, before), own);
    if (isClaimed) return createFencedStore(store, name, new Map([...(expected ?? []), ...own]));
  }
  throw fencedError(name);
}

function createFencedStore(store: StateStore, name: string, fence: ReadonlyMap<string, string>): StateStore {
  return {
    get: (keys) => store.get(keys),
    scan: (prefix) => store.scan(prefix),
    write: async (changes) => {
      if (!(await store.writeIf(fence, changes))) throw fencedError(name);
    },
    writeIf: (expected, changes) => store.writeIf(new Map([...fence, ...expected]), changes),
    close: () => store.close(),
  };
}

export const fencedError = defineError({
  code: "SL-STATEFUL-FENCED",
  meaning: {
    en: "Another task has opened the same state, so this task can no longer write to it. The worker exits.",
    zh: "另一个 task 已打开同一状态，当前 task 无法继续写入。worker 将退出。",
  },
  hint: {
    en: "if the worker was replaced, no data is lost; otherwise give each state a unique name",
    zh: "如果是 worker 被替换，数据不会丢失；否则请为每个状态指定不同的名称",
  },
  exitCode: exitCodes.refused,
  describe: (name: string) => ({
    what: {
      en: `another task has opened state "${name}", so this task has stopped writing to it`,
      zh: `另一个 task 已打开状态“${name}”，当前 task 已停止写入`,
    },
    why: {
      en: "this worker was replaced, or two streams or topologies use the same state name",
      zh: "这个 worker 已被替换，或者有两个 stream 或 topology 在写同名的状态",
    },
  }),
});
