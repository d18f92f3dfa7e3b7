/** The input and the judge of the exercise, which keeps each shop's slowest delivery. This code is pure. */
import { createInputRandom, type Observation } from "storm-lab/lab";
import type { Totals } from "./totals.ts";

export interface Delivery {
  readonly shop: string;
  readonly minutes: number;
}

export interface DeliveryPlan {
  /** The deliveries before the workers are killed. */
  readonly before: readonly Delivery[];
  /** The deliveries that Redis has not saved yet when the workers are killed. */
  readonly inFlight: readonly Delivery[];
  readonly after: readonly Delivery[];
}

export interface Difference {
  readonly seen: Observation;
  /** True means that a shop has no value yet, so the topology may still be catching up. */
  readonly isBehind: boolean;
}

const oldCities = ["Wuhan", "Chengdu", "Beijing", "Harbin", "Lhasa", "Suzhou"];
const newCities = ["Xiamen", "Dalian", "Kunming", "Xian", "Jinan", "Sanya"];
/** Every order of three times. Each is sent back to back for a shop of its own, so that their updates overlap. */
const bursts: Readonly<Record<string, readonly number[]>> = {
  Hefei: [20, 60, 100],
  Fuzhou: [20, 100, 60],
  Nanjing: [60, 20, 100],
  Ningbo: [60, 100, 20],
  Tianjin: [100, 20, 60],
  Urumqi: [100, 60, 20],
};

/** The shops' names end with a tag from the seed, so the values of earlier attempts cannot change the verdict. */
export function generateDeliveryPlan(seed: number): DeliveryPlan {
  const random = createInputRandom(seed);
  // The lab's own parser accepts only letters.
  const tag = String.fromCharCode(...Array.from({ length: 6 }, () => random.drawInteger(65, 90)));
  const deliver = (cities: readonly string[], min: number, max: number) =>
    random.shuffle(cities).map((city) => ({ shop: city + tag, minutes: random.drawInteger(min, max) }));
  // The slowest delivery is neither the first nor the last, and a 9 is larger than it as a text.
  const before = [
    ...deliver(oldCities, 9, 9),
    ...deliver(oldCities, 50, 89),
    ...deliver(oldCities, 30, 49),
    ...Object.entries(bursts).flatMap(([city, times]) => times.flatMap((least) => deliver([city], least, least + 19))),
  ];
  const inFlight = deliver(["Harbin", "Lhasa"], 121, 150);
  // The new shops come last, so a task that has written their values has also seen the quick deliveries.
  const after = [...deliver(oldCities, 10, 29), ...deliver(["Suzhou"], 90, 120), ...deliver(newCities, 10, 89)];
  return { before, inFlight, after };
}

export function formatDelivery({ shop, minutes }: Delivery): string {
  return `${shop},${minutes}`;
}

/** Returns null if `found` is right for the deliveries before the kill. */
export function compareBeforeKill({ before }: DeliveryPlan, found: Totals): Difference | null {
  return compare(before, found, (shop, value, all) => {
    if (value === all.reduce((sum, minutes) => sum + minutes))
      return { reason: "summed", en: "That is the sum of its deliveries", zh: "这是它各次配送时间的总和" };
    if (all.includes(value) && Object.keys(bursts).some((city) => shop.startsWith(city)))
      return {
        reason: "lost-update",
        en: `Its deliveries arrived back to back (${all.join(", ")}), and a faster one was saved. Can two updates overlap?`,
        zh: `它的几条记录接连到达（${all.join("、")}），最后留下的却是较快的一次。两次更新会不会互相重叠？`,
      };
    if (value === all.at(-1))
      return {
        reason: "latest-value",
        en: "That is its most recent delivery. Either the old value is not compared, or two updates overlap",
        zh: "这是它最近一次配送的时间。可能是没有和旧值比较，也可能是两次更新相互交错",
      };
    if (value !== all[0]) return null;
    return {
      reason: "first-value",
      en: "That is its first and fastest delivery, which would also be the largest if the values were compared as strings",
      zh: "这是它的第一次配送，也是最快的一次。如果按字符串比较，它会是最大的",
    };
  });
}

/** Returns null if `found` is right for all deliveries. */
export function compareAfterKill({ before, inFlight, after }: DeliveryPlan, found: Totals): Difference | null {
  const difference = compare([...before, ...inFlight, ...after], found, (shop, value) => {
    if (after.some((each) => each.shop === shop && each.minutes === value))
      return {
        reason: "state-lost",
        en: "That delivery arrived after the worker was killed, so the new worker had no record of the earlier ones",
        zh: "这次配送发生在杀掉 worker 之后：新的 worker 不知道之前的记录",
      };
    if (!inFlight.some((each) => each.shop === shop)) return null;
    return {
      reason: "in-flight-lost",
      en: "The worker was killed before the slowest delivery was saved in Redis. Was it acked or committed too early, or not anchored?",
      zh: "Redis 还没保存最慢的那一次，worker 就被杀掉了。是不是过早地 ack 或提交了它，或者没有锚定？",
    };
  });
  if (difference === null) return null;
  const { reason, en, zh } = difference.seen;
  if (difference.isBehind)
    return {
      ...difference,
      seen: {
        reason: ["after-kill", reason],
        en:
          `after the worker was killed, ${en}. ` +
          "That delivery was sent while the worker was down, so a spout that starts at the latest offset skips it",
        zh: `杀掉 worker 之后，${zh}。这条记录是在 worker 停止期间发送的，如果 spout 从最新的 offset 开始读，就会跳过它`,
      },
    };
  return {
    ...difference,
    seen: { reason: ["after-kill", reason], en: `after the worker was killed, ${en}`, zh: `杀掉 worker 之后，${zh}` },
  };
}

function compare(
  sent: readonly Delivery[],
  found: Totals,
  explain: (shop: string, value: number, all: readonly number[]) => Observation | null,
): Difference | null {
  const absent = sent.find(({ shop }) => !found.has(shop))?.shop;
  if (absent !== undefined)
    return {
      isBehind: true,
      seen: {
        reason: "missing-value",
        en: `Redis has no value for shop "${absent}" yet`,
        zh: `Redis 里还没有 ${absent} 的值`,
      },
    };
  for (const [shop, own] of Map.groupBy(sent, (each) => each.shop)) {
    const all = own.map(({ minutes }) => minutes);
    const slowest = all.reduce((a, b) => Math.max(a, b));
    const value = Number(found.get(shop));
    if (value === slowest) continue;
    const cause = explain(shop, value, all);
    const seen = {
      reason: ["wrong-maximum", cause?.reason],
      en: `the slowest delivery for shop "${shop}" took ${slowest} minutes, but Redis has ${value}${cause ? `. ${cause.en}` : ""}`,
      zh: `${shop} 最慢的一次配送用了 ${slowest} 分钟，Redis 里却是 ${value}${cause ? `。${cause.zh}` : ""}`,
    };
    return { isBehind: false, seen };
  }
  return null;
}
