/** The exercise of this lab: the student sizes two bolts for a load that the lab draws at random. */
import {
  type CheckContext,
  describeNotRunning,
  type FolderCheckContext,
  type Observation,
  pluralize,
  readTextIfExists,
  type StepResult,
  type StepVerdict,
} from "storm-lab/lab";

export const shop = "shop";

/** The orders per second, and the milliseconds that each bolt waits for an order. */
export type Load = Readonly<Record<"orders" | (typeof boltIds)[number], number>>;

interface BoltSize {
  readonly boltId: string;
  readonly executors: number;
  readonly tasks: number;
}

const loadFile = "shop.txt";
const boltIds = ["stock", "pay"] as const;
/** The starter has 2 executors for each bolt, and each load needs more. */
const neededMin = 3;
/** The number of different answers for each bolt. */
const choices = 10;

export async function checkShop(context: CheckContext): Promise<StepResult> {
  const expected = {
    en: `bolts "stock" and "pay" keep up with the load in ${loadFile}, each with as few executors as possible`,
    zh: `stock 和 pay 都跟得上 ${loadFile} 里的负载，并且 executor 尽可能少`,
  };
  const where = `storm-lab logs ${shop}   storm-lab status`;
  const load = await provideLoad(context);
  const running = await context.cluster.findTopology(shop);
  const fail = (reason: string, en: string, zh: string) => ({ met: false, expected, seen: { reason, en, zh }, where });
  if (running === null) return { met: false, expected, seen: describeNotRunning(shop), where };
  if (running.workersTotal === 0) return fail("no-worker", 'topology "shop" has no workers yet', "shop 还没有 worker");
  const uneven = (await context.cluster.readInputs(running.id)).find(({ grouping }) => !grouping.endsWith("shuffle"));
  if (uneven !== undefined)
    return fail(
      "grouping-changed",
      `bolt "${uneven.bolt}" must keep its shuffle grouping`,
      `${uneven.bolt} 必须保留 shuffle grouping`,
    );
  return { ...judgeSizes(load, running.bolts), expected, where };
}

/** Returns the load in the student's folder. Draws and saves a new one if it is missing, or has been made too easy. */
export async function provideLoad({ runtime, folder }: FolderCheckContext): Promise<Load> {
  const path = `${folder}/${loadFile}`;
  const text = (await readTextIfExists(runtime.fs, path)) ?? "";
  const read = (name: string) => Number(new RegExp(`^${name} (\\d+)`, "m").exec(text)?.[1] ?? 0);
  const saved = { orders: read("orders"), stock: read("stock"), pay: read("pay") };
  if (boltIds.every((id) => countNeeded(saved, id) >= neededMin)) return saved;
  const load = drawLoad(runtime.random.uint32());
  const lines = Object.entries(load).map(([name, number]) => `${name} ${number}\n`);
  await runtime.fs.writeFile(path, new TextEncoder().encode(lines.join("")));
  return load;
}

/** The bolts need different numbers of executors. Each has half an executor to spare, since a wait is never exact. */
export function drawLoad(seed: number): Load {
  const orders = seed % 2 === 0 ? 10 : 20;
  const first = Math.floor(seed / 2) % choices;
  const second = (first + 1 + (Math.floor(seed / 2 / choices) % (choices - 1))) % choices;
  const toWaitMs = (choice: number) => ((neededMin + choice - 0.5) * 1000) / orders;
  return { orders, stock: toWaitMs(first), pay: toWaitMs(second) };
}

/** Judges by arithmetic, because a measured rate would depend on how busy the machine is. */
export function judgeSizes(load: Load, bolts: readonly BoltSize[]): StepVerdict {
  const seen = { en: "", zh: "" };
  for (const id of boltIds) {
    const bolt = bolts.find(({ boltId }) => boltId === id);
    if (bolt === undefined)
      return {
        met: false,
        seen: { reason: "missing-bolt", en: `topology "shop" has no bolt "${id}"`, zh: `shop 里没有 ${id} 这个 bolt` },
      };
    const { tasks } = bolt;
    // Just after a submit, nimbus reports the requested executors, even if there are fewer tasks.
    const executors = Math.min(bolt.executors, tasks);
    seen.en += `Bolt "${id}" has ${pluralize(tasks, "task")} in ${pluralize(executors, "executor")}. `;
    seen.zh += `${id}：${tasks} 个 task，在 ${executors} 个 executor 里。`;
    const fault = findFault(load, id, executors, tasks);
    if (fault !== null)
      return { met: false, seen: { reason: fault.reason, en: seen.en + fault.en, zh: seen.zh + fault.zh } };
  }
  return { met: true, seen: { en: `${seen.en}Both bolts keep up with the load`, zh: `${seen.zh}两个都跟得上` } };
}

function findFault(load: Load, id: (typeof boltIds)[number], executors: number, tasks: number): Observation | null {
  const needed = countNeeded(load, id);
  if (executors > needed)
    return { reason: "too-many-executors", en: "Fewer executors would be enough", zh: "用更少的 executor 就够了" };
  if (executors < needed) {
    const limit =
      executors === tasks
        ? {
            reason: "too-few-tasks",
            en: ", and a rebalance cannot give it more executors than tasks",
            zh: "，而 rebalance 无法让 executor 比 task 还多",
          }
        : { en: "", zh: "" };
    return {
      reason: limit.reason ?? "too-few-executors",
      en: `Orders arrive faster than it can process them${limit.en}`,
      zh: `订单来得比它处理得快${limit.zh}`,
    };
  }
  const most = Math.ceil(tasks / executors);
  if (most * load.orders * load[id] < tasks * 1000) return null;
  return {
    reason: "uneven-tasks",
    en: `Shuffle grouping gives every task the same share, so an executor with ${most} tasks falls behind`,
    zh: `shuffle 给每个 task 的份额相同，所以有 ${most} 个 task 的 executor 跟不上`,
  };
}

function countNeeded(load: Load, id: (typeof boltIds)[number]): number {
  return Math.floor((load.orders * load[id]) / 1000) + 1;
}
