/** Plays one schedule against the student's semaphore: `lock`, the other programs' moves, and `unlock`. */
import {
  type Driver,
  type Observation,
  pluralize,
  refuse,
  type StepVerdict,
  withEvents,
  type ZooKeeperTrial,
} from "storm-lab/lab";

/** What the other programs do at one moment. */
export interface Move {
  /** True means that a newcomer joins the queue. */
  readonly arrives?: boolean;
  /** The place of the node that leaves, from 0. */
  readonly leaves?: number;
  /** The program's call before which this happens, counted from the previous move. Default: when it is waiting. */
  readonly beforeCall?: number;
}

export interface Schedule {
  readonly permits: number;
  /** The length of the queue when `lock` is called. */
  readonly ahead: number;
  /** They must end with a permit free for the program. */
  readonly moves: readonly Move[];
  /** True means that each move is also tried between the program's calls. */
  readonly hasRaces?: boolean;
  /** True means that the first move comes late, which exposes a program that gives up waiting. */
  readonly isWatchedLong?: boolean;
  /** True means that the same semaphore object then goes through the schedule again. */
  readonly isRepeated?: boolean;
}

/** The time for a program to react to a change. A watch takes milliseconds. */
const reactionMs = 5000;
const observeMs = 1200;
/** A program that makes more calls in a queue that does not change is spinning. */
const waitingCallsMax = 20;
/** `lock` may wait for the whole schedule, whose own limits are shorter. */
const lockMs = 120_000;

export class Visit {
  /** How many calls the program made before each move. */
  callCounts: readonly number[] = [];
  /** True if the program keeps asking instead of waiting for a watch. */
  polls = false;
  readonly #trial: ZooKeeperTrial;
  readonly #program: Driver;
  readonly #schedule: Schedule;
  /** The other programs' nodes, oldest first. */
  #others: string[] = [];
  /** The program's first node. */
  #own: string | undefined;
  /** Undefined while `lock` waits, then its error, which is empty if it has returned. */
  #reply: string | null | undefined;
  #lastLeft = { name: "", watchEvents: 0, calls: 0 };

  constructor(trial: ZooKeeperTrial, program: Driver, schedule: Schedule) {
    this.#trial = trial;
    this.#program = program;
    this.#schedule = schedule;
  }

  /** Returns null if the semaphore has behaved correctly. */
  async judge(): Promise<StepVerdict | null> {
    await this.#trial.renew();
    let verdict = (await this.#judgeLock()) ?? (await this.#judgeUnlock());
    if (verdict === null && this.#schedule.isRepeated) {
      for (const name of this.#others) await this.#trial.remove(name);
      this.#trial.events = [
        {
          en: "The semaphore has already been locked and unlocked once.",
          zh: "这个信号量已经 lock 和 unlock 过一次。",
        },
      ];
      const second = (await this.#judgeLock()) ?? (await this.#judgeUnlock());
      verdict =
        second &&
        refuse(
          ["second-use", second.seen.reason],
          `on the semaphore's second use, ${second.seen.en}`,
          `第二次使用时，${second.seen.zh}`,
        );
    }
    return verdict && withEvents(verdict, this.#trial.events);
  }

  async #judgeLock(): Promise<StepVerdict | null> {
    const { permits, ahead, moves, isWatchedLong } = this.#schedule;
    const trial = this.#trial;
    this.#own = undefined;
    this.#reply = undefined;
    this.#others = await Promise.all(Array.from({ length: ahead }, (_, place) => this.#addOther(place % 2 === 1)));
    const queue = this.#others.join(", ");
    trial.events.push({
      en: `lock() is called with ${pluralize(permits, "permit")}. The queue is ${queue || "empty"}.`,
      zh: `调用 lock，名额有 ${permits} 个。队列${queue ? `是 ${queue}` : "是空的"}。`,
    });
    const hasReturned = () => this.#reply !== undefined;
    const start = async () => {
      const earlierCalls = trial.calls.length;
      void this.#ask("lock", lockMs).then((reply) => {
        this.#reply = reply;
      });
      await this.#program.waitUntil(() => hasReturned() || trial.calls.length > earlierCalls, reactionMs);
      if (!isWatchedLong) return;
      await this.#program.waitUntil(hasReturned, observeMs);
      this.polls = trial.calls.length > waitingCallsMax || !trial.calls.some(({ watches }) => watches);
    };
    const plan = moves.map((move) => ({
      isBefore: (_call: unknown, count: number) => count === move.beforeCall,
      act: async () => (hasReturned() ? undefined : this.#makeMove(move)),
    }));
    this.callCounts = await trial.play(plan, hasReturned, start);
    const hadNoNode = isWatchedLong && this.#own === undefined && this.#others.length < ahead;
    if (hadNoNode)
      return refuse(
        "waits-without-node",
        "lock() waits without a znode in the queue, so programs that arrive later can overtake it",
        "lock 等待时在队列里没有节点，后来的程序会插到它前面",
      );
    await this.#program.waitUntil(hasReturned, reactionMs);
    if (this.#reply !== undefined && this.#reply !== "") return this.#reportError("lock", this.#reply);
    if (hasReturned()) trial.events.push({ en: "lock() returns.", zh: "lock 返回。" });
    return (await this.#judgeNode()) ?? (hasReturned() ? this.#judgeEntry() : refuse(await this.#explainWait()));
  }

  async #makeMove({ arrives, leaves }: Move): Promise<void> {
    const trial = this.#trial;
    this.#own ??= (await this.#listOwn())[0];
    if (arrives) {
      // The program's watch may fire before the node's name is known.
      const position = trial.events.length;
      const name = await this.#addOther(true);
      this.#others.push(name);
      trial.events.splice(position, 0, { en: `${name} joins the queue.`, zh: `${name} 加入队列。` });
    }
    if (leaves === undefined) return;
    const [name = ""] = this.#others.splice(leaves, 1);
    this.#lastLeft = { name, watchEvents: trial.watchEvents, calls: trial.calls.length };
    trial.events.push({ en: `${name} leaves the queue.`, zh: `${name} 离开。` });
    await trial.remove(name);
  }

  async #judgeNode(): Promise<StepVerdict | null> {
    const [node, second] = await this.#listOwn();
    if (node === undefined)
      return refuse(
        "no-node",
        "your program has no znode under the semaphore's path, so other clients cannot count it",
        "你的程序在 path 下没有节点，别的程序数不到它",
      );
    if (second !== undefined)
      return refuse(
        "two-nodes",
        `your program has two znodes: ${node} and ${second}`,
        `你的程序有两个节点：${node} 和 ${second}`,
      );
    if (!/\d{10}$/.test(node))
      return refuse(
        "no-sequential-node",
        `znode ${node} is not sequential, so it has no position in the queue`,
        `${node} 不是顺序节点，在队列里没有位置`,
      );
    if ((await this.#trial.findOwner(node)) === 0n)
      return refuse(
        "persistent-node",
        `znode ${node} is persistent, so a crash would leak a permit`,
        `${node} 是持久节点，程序一崩溃就会少一个名额`,
      );
    this.#own ??= node;
    if (node === this.#own) return null;
    return refuse(
      "node-replaced",
      `lock() replaced ${this.#own} with ${node} and lost its position in the queue`,
      `lock 把 ${this.#own} 换成了 ${node}，因此失去了在队列里的位置`,
    );
  }

  #judgeEntry(): StepVerdict | null {
    const { permits } = this.#schedule;
    const ahead = this.#countAhead();
    if (ahead < permits) return null;
    const names = this.#others.slice(0, ahead).join(", ");
    return refuse(
      "entered-early",
      `lock() returned too early, with ${pluralize(ahead, "znode")} ahead of yours (${names}) and only ${pluralize(permits, "permit")}`,
      `lock 返回得太早：你前面还有 ${ahead} 个节点（${names}），而名额只有 ${permits} 个`,
    );
  }

  async #explainWait(): Promise<Observation> {
    const { permits } = this.#schedule;
    const ahead = this.#countAhead();
    const { reason, en, zh } = await this.#findWaitCause();
    return {
      reason: ["keeps-waiting", reason],
      en: `lock() keeps waiting with ${pluralize(ahead, "znode")} ahead of yours and ${pluralize(permits, "permit")}${en}`,
      zh: `你前面有 ${ahead} 个节点，名额有 ${permits} 个，lock 却还在等${zh}`,
    };
  }

  async #findWaitCause(): Promise<Observation> {
    const trial = this.#trial;
    const { name, watchEvents, calls } = this.#lastLeft;
    if (name === "") return { en: "", zh: "" };
    // The same schedule has already passed without the race.
    if (this.#schedule.moves.some(({ beforeCall }) => beforeCall !== undefined))
      return {
        reason: "lost-wake-up",
        en: ". It missed a change between two of its calls and is waiting for a watch that will never fire (a lost wake-up)",
        zh: "。它错过了发生在两次调用之间的变化，在等一个不会触发的监听（丢失唤醒）",
      };
    if (trial.watchEvents === watchEvents && trial.calls.length === calls)
      return {
        reason: "missing-watch",
        en: `. None of its watches fired when ${name} left`,
        zh: `。${name} 离开时，它没有任何监听被触发`,
      };
    const events = [...trial.events];
    const behind = this.#others.slice(this.#countAhead());
    for (const other of behind) await trial.remove(other);
    const hasEntered = behind.length > 0 && (await this.#program.waitUntil(() => this.#reply === "", observeMs));
    trial.events = events;
    return hasEntered
      ? {
          reason: "counts-later-nodes",
          en: ". It also counts znodes that were created after yours. Only the sequence number at the end of a name determines the order",
          zh: "。它把比你后来的节点也算进去了。先来后到只由名字末尾的编号决定",
        }
      : {
          reason: "wake-up-ignored",
          en: `, although it was woken when ${name} left`,
          zh: `，尽管 ${name} 离开时它被唤醒过`,
        };
  }

  async #judgeUnlock(): Promise<StepVerdict | null> {
    this.#trial.events.push({ en: "unlock() is called.", zh: "调用 unlock。" });
    const reply = await this.#ask("unlock", reactionMs);
    if (reply !== "") return this.#reportError("unlock", reply);
    const names = await this.#trial.list();
    const deleted = this.#others.find((name) => !names.includes(name));
    if (deleted !== undefined)
      return refuse(
        "foreign-node-deleted",
        `your program deleted znode ${deleted}, which belongs to another program`,
        `你的程序删除了别的程序的节点 ${deleted}`,
      );
    // `unlock` need not wait for the server's reply.
    if (await this.#program.waitUntil(async () => (await this.#listOwn()).length === 0, reactionMs)) return null;
    return refuse(
      "node-not-deleted",
      `znode ${this.#own} still exists after unlock()`,
      `unlock 之后 ${this.#own} 还在`,
    );
  }

  #reportError(method: string, reply: string | null): StepVerdict {
    if (reply !== null) return refuse("throws", `${method}() threw ${reply}`, `${method} 抛出了 ${reply}`);
    if (this.#program.hasEnded()) return this.#program.reportExit();
    return refuse("hangs", `${method}() did not return`, `${method} 一直没有返回`);
  }

  #ask(method: "lock" | "unlock", limitMs: number): Promise<string | null> {
    return this.#program.ask(`${method} ${this.#trial.path} ${this.#schedule.permits}`, limitMs);
  }

  #addOther(isCurators: boolean): Promise<string> {
    return this.#trial.add(isCurators ? "_c_5f3a-lock-" : "lock-", "ephemeralSequential");
  }

  async #listOwn(): Promise<string[]> {
    return (await this.#trial.list()).filter((name) => !this.#others.includes(name));
  }

  #countAhead(): number {
    return this.#others.filter((name) => name.slice(-10) < (this.#own ?? "").slice(-10)).length;
  }
}
