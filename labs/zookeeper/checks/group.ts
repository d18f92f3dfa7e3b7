/** A group whose other members the check plays, and the judge of the student's program in it. */
import {
  type Observation,
  type Reason,
  refuse,
  type StepVerdict,
  type StudentProgram,
  type ZooKeeperTrial,
} from "storm-lab/lab";

/** The oldest of the other members leaves, or one joins: if possible, the last one that has left. */
export type Change = "join" | "leave";

/** The time for a JVM to start and connect on a slow machine. */
const startMs = 60_000;
/** The time for a program to react to a change. A watch takes milliseconds. */
const reactionMs = 5000;
/** A program may sleep for a session timeout and a tick before it tries to join again. */
const rejoinMs = 8000;

export class Group implements AsyncDisposable {
  readonly trial: ZooKeeperTrial;
  /** The name of the student's program. */
  readonly own: string;
  readonly #others: string[] = [];
  readonly #absent: string[];
  readonly #startProgram: (name: string) => Promise<StudentProgram>;
  #program: StudentProgram | undefined;
  #lastChange: { readonly text: Observation; readonly list: string | null; readonly watchEvents: number } | undefined;

  constructor(
    trial: ZooKeeperTrial,
    [own = "", ...others]: readonly string[],
    startProgram: (name: string) => Promise<StudentProgram>,
  ) {
    this.trial = trial;
    this.own = own;
    this.#absent = others;
    this.#startProgram = startProgram;
  }

  /** Starts the program, and waits until it makes its first call or `isStarted` returns true. */
  async start(isStarted: () => boolean | Promise<boolean>): Promise<void> {
    this.trial.events.push({
      en: `Your program starts as member "${this.own}".`,
      zh: `你的程序以 ${this.own} 的名字启动。`,
    });
    this.#program = await this.#startProgram(this.own);
    await this.waitUntil(() => this.trial.calls.length > 0 || isStarted(), startMs);
  }

  async waitUntil(isDone: () => boolean | Promise<boolean>, limitMs: number): Promise<boolean> {
    return (await this.#program?.waitUntil(isDone, limitMs)) === true;
  }

  isRunning(): boolean {
    return this.#program?.hasEnded() !== true;
  }

  /** Returns true if the program has exited, or has printed a list without a call through the proxy. */
  hasSettled(): boolean {
    return !this.isRunning() || (this.trial.calls.length === 0 && this.#readList() !== null);
  }

  async hasJoined(): Promise<boolean> {
    return (await this.trial.findOwner(this.own)) !== null;
  }

  async change(change: Change): Promise<void> {
    const joins = change === "join";
    const name = (joins ? this.#absent : this.#others).shift();
    if (name === undefined) return;
    const text = joins
      ? { reason: "after-join", en: `${name} joined`, zh: `${name} 加入` }
      : { en: `${name} left`, zh: `${name} 离开` };
    this.#lastChange = { text, list: this.#readList(), watchEvents: this.trial.watchEvents };
    this.trial.events.push({ en: `${name} ${joins ? "joins" : "leaves"}.`, zh: `${text.zh}。` });
    if (joins) this.#others.push(name);
    else this.#absent.unshift(name);
    await (joins ? this.trial.add(name) : this.trial.remove(name));
  }

  /** Replaces the events so far, which the program has handled correctly, with their result. */
  summarizeEvents(): void {
    const list = this.#readList();
    this.trial.events = [
      { en: `Your program has correctly printed "${list}".`, zh: `你的程序已经正确地打印了“${list}”。` },
    ];
  }

  async judgeJoin(): Promise<StepVerdict | null> {
    const { own, trial } = this;
    if (await this.waitUntil(() => this.hasJoined(), rejoinMs)) return this.#judgeNode();
    const children = (await trial.list()).join(" ");
    return this.#refuse(
      "not-joined",
      `the group znode has no child named "${own}"${children && ` (children: ${children})`}`,
      `组的节点下没有名为 ${own} 的子节点${children && `，只有 ${children}`}`,
    );
  }

  /** `isRace` means that the program has already passed with the expiry at a quiet moment. */
  async judgeRejoin(oldOwner: bigint | null, isRace: boolean): Promise<StepVerdict | null> {
    const { own, trial } = this;
    const hasOwnNode = async () => ![null, oldOwner].includes(await trial.findOwner(own));
    if (await this.waitUntil(hasOwnNode, rejoinMs)) return this.#judgeNode();
    const { reason, en, zh } =
      this.#findExit()?.seen ??
      (isRace
        ? {
            reason: "missed-deletion",
            en: "the old znode was deleted between two of the program's calls, and the program is now running without a znode",
            zh: "旧节点在程序的两次调用之间被删除，程序没有察觉，于是在没有节点的情况下运行",
          }
        : {
            reason: "not-recreated",
            en: `the program has no znode: "${own}" belonged to the old session and was not recreated when that session expired`,
            zh: `程序在没有节点的情况下运行：原有的 ${own} 属于旧的会话，会话过期后程序没有重新创建它`,
          });
    return refuse(
      ["after-restart", reason],
      `after a restart under the same name, ${en}`,
      `以同一个名字重启之后，${zh}`,
    );
  }

  /** `isRace` means that the program has already followed changes that came one at a time. */
  async judgeList(isRace = false): Promise<StepVerdict | null> {
    const right = [this.own, ...this.#others].sort().join(" ");
    if (await this.waitUntil(() => this.#readList() === right, reactionMs)) return this.#findExit();
    const printed = this.#readList();
    if (printed === null)
      return this.#refuse(
        "no-list",
        'the program did not print a line starting with "members:"',
        "没有打印出以“members:”开头的行",
      );
    const { reason, en, zh } = this.#explainList(printed, isRace);
    return this.#refuse(
      ["wrong-list", reason],
      `the members are "${right}", but the program last printed "${printed}"${en}`,
      `成员应该是“${right}”，但最后打印的名单是“${printed}”${zh}`,
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#program?.[Symbol.asyncDispose]();
  }

  #explainList(printed: string, isRace: boolean): Observation {
    const change = this.#lastChange;
    if (change === undefined) return { en: "", zh: "" };
    const { reason, en, zh } = change.text;
    if (isRace)
      return {
        reason: "missed-change",
        en: `. ${en} while the program was handling the previous change, and the program did not print the new list`,
        zh: `。程序还在处理上一次变化时 ${zh}了，它没有打印出变化后的名单`,
      };
    if (this.trial.calls.length > 0 && this.trial.watchEvents === change.watchEvents)
      return {
        reason: ["missing-watch", reason],
        en: `. The program had no watch on the children when ${en}`,
        zh: `。${zh}时，它没有在监听子节点`,
      };
    return printed === change.list
      ? { reason: "list-unchanged", en: `. The printed list has not changed since ${en}`, zh: `。${zh}之后名单没有变` }
      : { en: "", zh: "" };
  }

  async #judgeNode(): Promise<StepVerdict | null> {
    const { own } = this;
    if ((await this.trial.findOwner(own)) !== 0n) return null;
    return refuse(
      "persistent-node",
      `znode "${own}" is persistent, so the program would remain a member after a crash`,
      `${own} 是持久节点，程序崩溃后它仍会留在名单里`,
    );
  }

  /** An exit explains more than its consequences do. */
  #refuse(reason: Reason, en: string, zh: string): StepVerdict {
    return this.#findExit() ?? refuse(reason, en, zh);
  }

  #findExit(): StepVerdict | null {
    return this.#program?.hasEnded() ? this.#program.reportExit() : null;
  }

  /** Returns the sorted names of the last printed list, with any separators, or null if there is none. */
  #readList(): string | null {
    const line = this.#program?.lines.findLast((each) => each.startsWith("members:"));
    return line === undefined ? null : (line.slice("members:".length).match(/\w+/g) ?? []).sort().join(" ");
  }
}
