/**
 * Finds the trees whose outcome depends on a race. The acker expects one ack or fail for each tuple of a tree. It does
 * not expect a second one, nor one for a tuple that was anchored after its anchor's ack. Such a message keeps the tree
 * from completing only if it overtakes an expected one.
 */
import type { AcksDescription, BoltDescription, Execution, Input } from "./description.ts";

export type Subscriber = Pick<BoltDescription, "tasks" | "inputs">;

/** One action in the script of an execution. */
interface Step {
  readonly delivery: Delivery;
  readonly number: number;
}

interface Emit extends Step {
  readonly anchors: ReadonlyArray<{ readonly delivery: Delivery; readonly wasSettled: boolean }>;
}

/** The delivery of one tuple to one task. */
interface Delivery {
  readonly rows: readonly string[];
  /** The receiving task, or null if the task or its tuple order varies between runs. */
  readonly task: string | null;
  readonly order: number;
  /** The emits that may have produced the tuple (copies share an id). Empty for a spout's tuple. */
  readonly sources: readonly Emit[];
  readonly answers: Array<Step & { readonly type: "ack" | "fail" }>;
}

/** Returns a function that tells whether a race decides how the tree of a row ends. */
export function createRaceTest(
  description: AcksDescription,
  executions: readonly Execution[],
): (row: string) => boolean {
  const deliveries = replay(description, executions);
  return (row) => {
    const tree = deliveries.filter(({ rows }) => rows.includes(row));
    const expected = new Set<Delivery>();
    for (const delivery of tree) {
      const known = delivery.sources.filter(({ anchors }) =>
        anchors.some((anchor) => expected.has(anchor.delivery) && !anchor.wasSettled),
      );
      if (known.length === delivery.sources.length) expected.add(delivery);
      else if (known.length > 0) return true;
    }
    const acks = [...expected].flatMap(({ answers: [first] }) => (first?.type === "ack" ? [first] : []));
    // An ack is missing, so the tree cannot complete, whatever the order of the messages.
    if (acks.length < expected.size) return false;
    const surplus = tree.flatMap((delivery) => delivery.answers.slice(expected.has(delivery) ? 1 : 0));
    return !surplus.every((late) => acks.every((ack) => happensBefore(ack, late)));
  };
}

/** Returns whether the tuples of this input reach the same tasks in each run. */
export function choosesSameTasks({ from, grouping }: Input): boolean {
  if (grouping.type === "shuffle" || grouping.type === "none" || grouping.type === "local-or-shuffle") return false;
  // Partial key grouping depends on earlier tuples, and only a spout emits in a fixed order.
  return grouping.type !== "partial-key" || from.startsWith("s");
}

/** Returns whether each task of the component gets the same tuples in the same order in each run. */
export function hasFixedOrder(id: string, subscribers: readonly Subscriber[]): boolean {
  if (id.startsWith("s")) return true;
  const { tasks, inputs } = subscribers[Number(id.slice(1))] as Subscriber;
  const [input] = inputs;
  if (input === undefined || inputs.length > 1 || (tasks > 1 && !choosesSameTasks(input))) return false;
  const sourceTasks = input.from.startsWith("s") ? 1 : subscribers[Number(input.from.slice(1))]?.tasks;
  return sourceTasks === 1 && hasFixedOrder(input.from, subscribers);
}

function happensBefore(first: Step, second: Step): boolean {
  const { task, order, sources } = second.delivery;
  if (first.delivery === second.delivery) return first.number < second.number;
  if (task !== null && first.delivery.task === task) return first.delivery.order < order;
  return sources.length > 0 && sources.every((source) => happensBefore(first, source));
}

/** Replays the bolts' scripts in topology order, so that each tuple is listed after its anchors. */
function replay({ bolts }: AcksDescription, executions: readonly Execution[]): Delivery[] {
  const emits = new Map<string, Emit[]>();
  return bolts.flatMap(({ scripts }, boltNumber) => {
    const previous = new Map<number, Delivery>();
    const own = executions.filter(({ bolt }) => bolt === `b${boltNumber}`);
    return own.map(({ bolt, taskIndex, id, rows }, order) => {
      const task = hasFixedOrder(bolt, bolts) ? `${bolt} ${taskIndex}` : null;
      const delivery: Delivery = { rows: rows.split(" "), task, order, sources: emits.get(id) ?? [], answers: [] };
      const subjects = { input: delivery, previous: previous.get(taskIndex) };
      const turn = Number(id.split(/[./]/)[1]);
      for (const [number, action] of (scripts[turn % scripts.length] ?? []).entries()) {
        if (action.type === "ack" || action.type === "fail")
          subjects[action.subject]?.answers.push({ delivery, number, type: action.type });
        if (action.type !== "emit") continue;
        const anchors = action.anchors
          .flatMap((name) => subjects[name] ?? [])
          .map((anchor) => ({ delivery: anchor, wasSettled: anchor.answers.length > 0 }));
        const childId = `${id}/${bolt}.${number}`;
        emits.set(childId, [...(emits.get(childId) ?? []), { delivery, number, anchors }]);
      }
      previous.set(taskIndex, delivery);
      return delivery;
    });
  });
}
