/**
 * Decides whether a Java run continues until Ctrl-C, and detects when it is ready to read records. This code is pure.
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

/** A consumer may still be joining its group when `nextTuple` first returns, and may miss records sent before that. */
const joinMs = 2000;
/** A custom spout may block in `nextTuple` while it waits for a record. */
const blockedMs = 5000;

export class Staying {
  readonly #until: Until | "auto";
  readonly #onEvent: (event: StayEvent) => void;
  /** When each stage was first seen. */
  readonly #seenMs = new Map<"reading" | "open" | "polling", number>();
  #isReady = false;
  #isLate = false;
  #isHeld = false;

  /** `auto` means that the run continues until Ctrl-C once the program reads Kafka. */
  constructor(until: Until | "auto", onEvent: (event: StayEvent) => void) {
    this.#until = until;
    this.#onEvent = onEvent;
  }

  /** Call with each new status. Returns true if the run should continue until Ctrl-C. */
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
    // Reset these stages, because the program may submit another topology that also has to open.
    if (!isOpen) for (const stage of ["open", "polling"] as const) this.#seenMs.delete(stage);
    this.#isReady =
      hasLasted("polling", isOpen && isPolling, joinMs) || hasLasted("open", isOpen && !isPolling, blockedMs);
    // A spout that reads inside `open` or subscribes by pattern may never look ready. After a timeout, tell the user
    // anyway that the run is waiting for records.
    const becomesLate = hasLasted("reading", true, sourceMs) && !isOpen && !this.#isLate;
    this.#isLate ||= becomesLate;
    const topics = kafkaTopics.split(",").filter((topic) => topic !== "");
    if (this.#isReady || becomesLate) this.#onEvent({ type: "waiting", topics, startingTasks });
  }
}
