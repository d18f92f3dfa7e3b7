/** The exercise of this lab: the student's bolt packs orders into parcels, some of which get lost. */
import {
  type Check,
  createGeneratedCheck,
  type FolderCheckContext,
  type GeneratedCase,
  type InputRandom,
  type Observation,
  refuse,
  type Text,
  withEvents,
} from "storm-lab/lab";

interface Orders {
  readonly paid: readonly string[];
  readonly cancelled: readonly string[];
  readonly losesParcel: boolean;
}

interface Order {
  readonly id: string;
  /** `c` for a cancelled order. For a paid one, a digit: how many times its parcel gets lost. */
  readonly kind: string;
}

const parcelSize = 3;

/** What the spout prints about an order. */
const outcomes: Readonly<Record<string, Observation>> = {
  acked: { en: "The spout receives an ack for", zh: "spout 收到 ack" },
  failed: { en: "The spout receives a fail and replays", zh: "spout 收到 fail 并重发" },
  "timed out": { en: "A timeout occurs for", zh: "订单超时" },
  "given up": { en: "The spout gives up on", zh: "spout 放弃重发" },
};

/** Creates the check, which runs `storm-lab local` with `args` and an input file. */
export function createParcelCheck(...args: readonly string[]): Check<FolderCheckContext> {
  const expected = {
    en: "every paid order is shipped exactly once even though parcels get lost, and the spout receives an ack for every order",
    zh: "有包裹丢失，但每个已付款的订单仍然恰好寄出一次；spout 收到每个订单的 ack",
  };
  return createGeneratedCheck(args, expected, generateOrders);
}

/** The spout finishes each round before it starts the next, so the first round that fails is a shortest example. */
export function generateOrders(random: InputRandom): GeneratedCase {
  let number = random.drawInteger(100, 700);
  const rounds = listPatterns(random).map((pattern) => [...pattern].map((kind) => ({ id: `A${number++}`, kind })));
  const format = ({ id, kind }: Order) => (kind === "c" ? `${id} cancelled` : `${id} paid ${kind}`);
  const right = {
    en: `every paid order was shipped exactly once in all ${rounds.length} combinations of lost parcels and cancelled orders`,
    zh: `在包裹丢失和订单取消的全部 ${rounds.length} 种组合中，每个已付款的订单都恰好寄出一次`,
  };
  const allPaid = rounds.flat().flatMap(({ id, kind }) => (kind === "c" ? [] : [id]));
  const findRound = (line: string) => {
    const ids: readonly string[] = line.match(/A\d+/g) ?? [];
    return Math.max(
      0,
      rounds.findLastIndex((round) => round.some(({ id }) => ids.includes(id))),
    );
  };
  return {
    input: rounds.flatMap((round) => [...round.map(format), ""]).slice(0, -1),
    judge: (printed) => {
      const byRound = Map.groupBy(printed, findRound);
      for (const [index, round] of rounds.entries()) {
        const lines = byRound.get(index) ?? [];
        const listIds = (isPaid: boolean) => round.filter(({ kind }) => (kind !== "c") === isPaid).map(({ id }) => id);
        const orders = {
          paid: listIds(true),
          cancelled: listIds(false),
          losesParcel: round.some(({ kind }) => Number(kind) > 0),
        };
        const fault = findParcelFault(orders.paid, lines) ?? findOrderFault(orders, lines);
        if (fault !== null) return withEvents(refuse(fault), describeRound(round, lines));
      }
      return { met: true, seen: right };
    },
    // After these mistakes, the remaining orders would wait for their timeout.
    isDecided: (printed) => findEarlyAck(printed) !== undefined || findParcelFault(allPaid, printed) !== null,
  };
}

/** Returns the kinds of each round's orders, shortest first. */
function listPatterns(random: InputRandom): string[] {
  const withCancelled = (pattern: string) =>
    Array.from({ length: pattern.length + 1 }, (_, place) => `${pattern.slice(0, place)}c${pattern.slice(place)}`);
  return [
    ...["000", "100", "200"],
    ...["000", "100"].flatMap(withCancelled),
    ...["500", "0cc0cc0cc", "000000", "100000", "000100", "100100", "200001"],
    random.shuffle([..."000000000112ccc"]).join(""),
  ];
}

function describeRound(round: readonly Order[], printed: readonly string[]): Text[] {
  const sent = (cancelled: string) => round.map(({ id, kind }) => (kind === "c" ? id + cancelled : id));
  const events = [
    { en: `The spout emits ${sent(" (cancelled)").join(", ")}.`, zh: `spout 发出 ${sent("（已取消）").join("、")}。` },
  ];
  let group = { outcome: "", ids: [""] };
  for (const line of printed) {
    const [, fate, parcel] = /^parcel (shipped|lost): (.*)/.exec(line) ?? [];
    const [, id = "", outcome = ""] = /^order (\S+): (.*)/.exec(line) ?? [];
    const text = outcomes[outcome];
    if (parcel !== undefined) {
      group = { outcome: "", ids: [] };
      events.push({
        en: `Parcel "${parcel}" is ${fate}.`,
        zh: `包裹“${parcel}”${fate === "lost" ? "丢失" : "寄出"}。`,
      });
    } else if (text !== undefined) {
      if (outcome === group.outcome) events.pop();
      group = { outcome, ids: outcome === group.outcome ? [...group.ids, id] : [id] };
      events.push({ en: `${text.en} ${group.ids.join(", ")}.`, zh: `${text.zh}：${group.ids.join("、")}。` });
    }
  }
  return events;
}

function findParcelFault(paid: readonly string[], printed: readonly string[]): Observation | null {
  for (const parcel of listParcels(printed, "shipped|lost")) {
    const text = parcel.join(" ");
    if (parcel.length !== parcelSize)
      return {
        reason: "wrong-parcel-size",
        en: `parcel "${text}" should contain ${parcelSize} orders separated by spaces`,
        zh: `包裹“${text}”应该是用空格隔开的 ${parcelSize} 个订单`,
      };
    const other = parcel.find((id) => !paid.includes(id));
    if (other !== undefined)
      return {
        reason: "unpaid-order",
        en: `parcel "${text}" contains ${other}, which is not a paid order`,
        zh: `包裹“${text}”里的 ${other} 不是已付款的订单`,
      };
  }
  return null;
}

function findOrderFault({ paid, cancelled, losesParcel }: Orders, printed: readonly string[]): Observation | null {
  const shipped = listParcels(printed, "shipped").flat();
  const lost = listParcels(printed, "lost").flat();
  if (shipped.length + lost.length === 0)
    return {
      reason: "no-parcel",
      en: `${paid.length} paid orders arrived, but your bolt did not emit a parcel`,
      zh: `已经收到 ${paid.length} 个已付款的订单，你的 bolt 却没有发出包裹`,
    };
  const countEvents = (id: string, event: string) => count(printed, `order ${id}: ${event}`);
  const all = [...paid, ...cancelled];
  const missing = paid.filter((id) => !shipped.includes(id));
  const faults: readonly (readonly [id: string | undefined, reason: string, en: string, zh: string])[] = [
    [
      findEarlyAck(printed),
      "early-ack",
      "was in a lost parcel, but the spout received an ack for it. Either it was acked too early, or the parcel is not anchored to it",
      "所在的包裹丢了，spout 却收到了它的 ack。要么 ack 得太早，要么包裹没有锚定到它",
    ],
    [
      cancelled.find((id) => countEvents(id, "given up") > 0),
      "cancelled-failed",
      "is cancelled, but your bolt keeps failing it. Failing a tuple makes the spout replay it",
      "已取消，你的 bolt 却一再对它调用 fail。fail 的意思是要求重发",
    ],
    [
      all.find((id) => countEvents(id, "given up") > 0),
      "keeps-failing",
      "failed repeatedly. Failing a tuple makes the spout replay it",
      "一再失败。fail 的意思是要求重发",
    ],
    [
      missing.find((id) => lost.includes(id) && countEvents(id, "failed") >= count(lost, id)),
      "not-repacked",
      "was replayed after its parcel was lost, but was not packed again",
      "在包裹丢失后重发了，却没有再被打包",
    ],
    [
      missing.find((id) => lost.includes(id) && countEvents(id, "timed out") > 0),
      "missing-anchor",
      "was in a lost parcel, but timed out instead of failing because the parcel is not anchored to it",
      "所在的包裹丢了，它却没有失败，而是超时了：包裹没有锚定到它",
    ],
    [paid.find((id) => count(shipped, id) > 1), "shipped-twice", "was shipped more than once", "寄出了不止一次"],
    [
      cancelled.find((id) => countEvents(id, "timed out") > 0),
      "cancelled-timed-out",
      "is cancelled but timed out: your bolt either did not ack it immediately or acked it twice",
      "已取消，却超时了：你的 bolt 没有及时 ack 它，或者 ack 了两次",
    ],
    [
      all.find((id) => countEvents(id, "timed out") > 0),
      "timed-out",
      "timed out: your bolt either never acked it or acked it twice",
      "超时了：你的 bolt 没有 ack 它，或者 ack 了两次",
    ],
    [missing[0], "never-shipped", "was never shipped", "一直没有寄出"],
    [all.find((id) => countEvents(id, "acked") === 0), "missing-ack", "was never acked", "没有得到 ack"],
  ];
  for (const [id, reason, en, zh] of faults)
    if (id !== undefined) return { reason: reason, en: `order ${id} ${en}`, zh: `订单 ${id} ${zh}` };
  return lost.length > 0 || !losesParcel
    ? null
    : {
        reason: "no-parcel-lost",
        en: "ShipBolt did not lose any parcels. Restore its original code",
        zh: "ShipBolt 没有丢任何包裹，请把它恢复原样",
      };
}

/** Returns an order that the spout considers done, although its last parcel was lost. */
function findEarlyAck(printed: readonly string[]): string | undefined {
  const shipped = listParcels(printed, "shipped").flat();
  const lost = listParcels(printed, "lost").flat();
  const isAcked = (id: string) => printed.includes(`order ${id}: acked`);
  return lost.find(
    (id) => isAcked(id) && !shipped.includes(id) && count(printed, `order ${id}: failed`) < count(lost, id),
  );
}

function count(list: readonly string[], item: string): number {
  return list.filter((each) => each === item).length;
}

function listParcels(printed: readonly string[], fates: string): string[][] {
  const pattern = new RegExp(`^parcel (?:${fates}): (.*)`);
  return printed.flatMap((line) => pattern.exec(line)?.[1] ?? []).map((text) => text.trim().split(/ +/));
}
