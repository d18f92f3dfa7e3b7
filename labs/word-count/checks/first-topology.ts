/** The first step of the word count: the student completes a small topology, and runs it without a cluster. */
import { type Check, createLocalCheck, type EditAction } from "storm-lab/lab";

/** Source: starter/first-topology.ts. */
const expectedLines = ["HELLO STORM", "A SPOUT EMITS TUPLES", "A BOLT PROCESSES THEM"];

/** The starter's comments, below which the student writes. They are the same in both languages. */
export const places = {
  emit: "把句子转成大写，再发出去。",
  declare: '声明字段 "upper"。',
  bolts: "加入两个 bolt。",
} as const;

export const boltLines = [
  'builder.setBolt("upper", new UpperBolt()).shuffleGrouping("sentences");',
  'builder.setBolt("print", new PrintBolt()).shuffleGrouping("upper");',
];

export const firstEdits: readonly EditAction[] = [
  editFirst(places.emit, `${places.emit}\n    collector.emit([tuple.getStringByField("sentence").toUpperCase()]);`),
  editFirst("declare([])", 'declare(["upper"])'),
  editFirst(places.bolts, [places.bolts, ...boltLines].join("\n  ")),
];

export function editFirst(from: string, to: string): EditAction {
  return { edit: "first-topology.ts", from, to };
}

/** Creates the step's check, which runs `storm-lab local` with `args`. */
export function createFirstCheck(...args: readonly string[]): Check {
  const expected = { en: "PrintBolt receives the three sentences in upper case", zh: "PrintBolt 收到三个大写的句子" };
  return createLocalCheck(args, expected, (lines) => {
    const printed = lines.flatMap((line) => /\bgot: (.*)$/.exec(line)?.[1] ?? []);
    const shown = printed.map((line) => `"${line}"`).join(", ");
    const seen =
      printed.length === 0
        ? { reason: "no-tuples", en: "PrintBolt received no tuples", zh: "PrintBolt 什么也没有收到" }
        : { reason: "wrong-tuples", en: `PrintBolt received ${shown}`, zh: `PrintBolt 收到了 ${shown}` };
    return { met: printed.toSorted().join() === expectedLines.toSorted().join(), seen };
  });
}
