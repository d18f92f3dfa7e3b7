/**
 * Decides whether a Java run stays until Ctrl-C, and when a record that the user sends will be read. This code is pure.
 */
import type { Until } from "../../local/index.ts";
import { countActivity } from "./activity.ts";
import { sourceMs } from "./end-detector.ts";
import type { RunStatus } from "./run-status.ts";

export type StayEvent =
  /** `topics` is empty if their names are unknown. `startingTasks` have not returned from `open` or `prepare`. */
  | { readonly type: "waiting"; readonly topics: readonly string[]; readonly startingTasks: number }
  /** The program wants to end its topology. */
  | { readonly type: "held" };

/** A consumer may still be joining its group when `nextTuple` first returns. Many begin at the end of their topic. */
const joinMs = 2000;
/** A spout of the program's own may wait for a record inside `nextTuple`. */
const blockedMs = 5000;

export class Staying {
  readonly #until: Until | "auto";
  readonly #onEvent: (event: StayEvent) => void;
  /** When each stage was first seen. */
  readonly #seenMs = new Map<"reading" | "open" | "polling", number>();
  #isReady = false;
  #isLate = false;
  #isHeld = false;

  /** `auto` means that the run stays once the program reads Kafka. */
  constructor(until: Until | "auto", onEvent: (event: StayEvent) => void) {
    this.#until = until;
    this.#onEvent = onEvent;
  }

  /** Takes each new status. Returns true if the run stays. */
  observe(status: RunStatus): boolean {
    const { kafkaTopics, isHeld } = status;
    if (this.#until === "idle") return false;
    if (isHeld && !this.#isHeld) this.#onEvent({ type: "held" });
    this.#isHeld ||= isHeld;
    if (kafkaTopics !== null && !this.#isReady) this.#announce(status, kafkaTopics);
    return this.#until === "ctrl-c" || kafkaTopics !== null;
  }

  #announce({ topologies, timeMs }: RunStatus, kafkaTopics: string): void {
    const activities = topologies.map(countActivity);
    const startingTasks = activities.reduce((sum, each) => sum + each.startingTasks, 0);
    const isPolling = activities.every(
      ({ emptyCalls, spoutEmits, batches }) =>
        (spoutEmits > 0 || !emptyCalls.includes(0)) && batches.every(({ committed }) => committed > 0),
    );
    const hasLasted = (stage: "reading" | "open" | "polling", isReached: boolean, ms: number) => {
      if (isReached && !this.#seenMs.has(stage)) this.#seenMs.set(stage, timeMs);
      return timeMs - (this.#seenMs.get(stage) ?? timeMs) >= ms;
    };
    const isOpen = startingTasks === 0 && kafkaTopics !== "";
    // A program may submit a further topology, which must open, too.
    if (!isOpen) for (const stage of ["open", "polling"] as const) this.#seenMs.delete(stage);
    this.#isReady =
      hasLasted("polling", isOpen && isPolling, joinMs) || hasLasted("open", isOpen && !isPolling, blockedMs);
    // A spout may also read in `open`, or by a pattern. The user must still learn why the run stays.
    const becomesLate = hasLasted("reading", true, sourceMs) && !isOpen && !this.#isLate;
    this.#isLate ||= becomesLate;
    const topics = kafkaTopics.split(",").filter((topic) => topic !== "");
    if (this.#isReady || becomesLate) this.#onEvent({ type: "waiting", topics, startingTasks });
  }
}
