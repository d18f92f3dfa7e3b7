/**
 * Runs an election in which the student's function handles each vote. This is a model of ZooKeeper's election and of
 * the new epoch that follows it: a final vote stands for a follower's promise.
 */
import { inspect } from "node:util";
import type { Label, Observation, RunEvent, Violation } from "storm-lab/lab";
import type { Server, Vote } from "../solution/election.ts";
import {
  checkStaleLeader,
  createViolation,
  describeWorseChoice,
  explainNoLeader,
  explainTwoLeaders,
  findBest,
  type Leadership,
  listVoters,
  type Member,
} from "./judge.ts";
import type { Scenario, Step } from "./scenario.ts";

export type OnVote = (me: Server, vote: Vote) => unknown;

/** A correct server changes its vote at most five times in an epoch. */
const changesMax = 12;

export class ElectionRun {
  readonly #onVote: OnVote;
  readonly #scenario: Scenario;
  readonly #onEvent: (event: RunEvent) => void;
  readonly #members: readonly Member[];
  readonly #reigns = new Map<number, Leadership>();
  #inFlight: { readonly to: number; readonly vote: Vote; readonly sent: number }[] = [];
  #eventCount = 0;
  #worseChoice: Observation | null = null;
  #violated: Violation | null = null;

  constructor(
    onVote: OnVote,
    scenario: Scenario,
    onEvent: (event: RunEvent) => void,
    show: (state: () => readonly Label[]) => void,
  ) {
    this.#onVote = onVote;
    this.#scenario = scenario;
    this.#members = scenario.zxids.map((zxid, index) => {
      const own = { id: index + 1, zxid };
      const me = { ...own, servers: scenario.zxids.length, choice: own, isFinal: false, epoch: 1, votes: new Map() };
      return { ...own, me, isUp: scenario.down?.includes(own.id) !== true, received: [], changes: 0 };
    });
    const getState = () => this.#members.filter(({ isUp }) => isUp).map(({ me }) => describeState(me));
    // Update the state before each event too, so that the previous event is shown with all its effects.
    this.#onEvent = (event) => {
      show(getState);
      this.#eventCount++;
      onEvent(event);
      show(getState);
    };
  }

  run(): Violation | null {
    const { steps, isolated, hasEpochs } = this.#scenario;
    for (const member of this.#members) {
      const { id, zxid, isUp } = member;
      const { en, zh } = isolated.includes(id) ? { en: ", partitioned", zh: "，在断网的另一侧" } : { en: "", zh: "" };
      if (isUp) this.#addNote("start", id, { en: `zxid ${zxid}${en}`, zh: `zxid ${zxid}${zh}` });
      else this.#addNote("death", id, { en: `zxid ${zxid}, down`, zh: `zxid ${zxid}，已宕机` });
    }
    for (const member of this.#members) if (member.isUp) this.#begin(member, 1);
    for (const step of steps) if (this.#violated === null) this.#take(step);
    if (this.#scenario.isCut === true) return this.#violated;
    this.#drain();
    const up = this.#members.filter(({ isUp }) => isUp);
    const sides = [true, false].map((side) => up.filter(({ id }) => isolated.includes(id) === side));
    const majority = sides.find(({ length }) => length > this.#members.length / 2);
    if (this.#violated !== null || majority === undefined) return this.#violated;
    // Without epochs, late votes can deadlock more than three servers, so a missing leader is no mistake.
    if (!hasEpochs && steps.length > 0 && majority.length > 3) return null;
    const getNewestEpoch = () => Math.max(...majority.map(({ me }) => me.epoch));
    const isLed = () => majority.some(({ id }) => this.#reigns.get(getNewestEpoch())?.leader === id);
    // Real servers retry until they succeed. Model the ideal retry: the best server starts, and no vote is late.
    if (hasEpochs && !isLed()) {
      this.#handleTimeout(findBest(majority), getNewestEpoch() + 1);
      this.#drain();
    }
    return this.#violated ?? (isLed() ? null : explainNoLeader(majority, this.#members.length));
  }

  #take(step: Step): void {
    const member = this.#members[step[1] - 1];
    if (step.length === 3) {
      const index = this.#inFlight.findIndex(({ vote, to }) => vote.from === step[1] && to === step[2]);
      if (index >= 0) this.#deliver(index, step[0]);
    } else if (member?.isUp === false && step[0] === "start") {
      // The epoch is persistent, so a restarted server never votes again in the same epoch.
      const epoch = member.me.epoch + 1;
      member.isUp = true;
      this.#addNote("start", member.id, { en: `restarts in epoch ${epoch}`, zh: `重新启动，进入 epoch ${epoch}` });
      this.#begin(member, epoch);
    } else if (member?.isUp === true && step[0] === "death") {
      member.isUp = false;
      this.#inFlight = this.#inFlight.filter(({ to }) => to !== member.id);
      this.#addNote("death", member.id, { en: "crashes", zh: "宕机" });
    } else if (member?.isUp === true && step[0] === "timeout") this.#handleTimeout(member, member.me.epoch + 1);
  }

  #drain(): void {
    while (this.#violated === null && this.#inFlight.length > 0) this.#deliver(0, "message");
  }

  #handleTimeout(member: Member, epoch: number): void {
    this.#addNote("note", member.id, { en: `times out and starts epoch ${epoch}`, zh: `超时：开始 epoch ${epoch}` });
    this.#begin(member, epoch);
  }

  #begin(member: Member, epoch: number): void {
    const { id, zxid, me } = member;
    Object.assign(me, { epoch, choice: { id, zxid }, isFinal: false }).votes.clear();
    member.changes = 0;
    if (this.#violated === null) this.#handle(member, getVote(member), true);
  }

  #deliver(index: number, kind: "message" | "lost"): void {
    const [post] = this.#inFlight.splice(index, 1);
    if (post === undefined) return;
    const { to, vote, sent } = post;
    this.#onEvent({
      kind,
      from: `zk${vote.from}`,
      to: `zk${to}`,
      sent,
      text: this.#describeVote(vote, { en: "vote: ", zh: "投 " }),
    });
    if (kind === "message") this.#handle(this.#members[to - 1] as Member, vote, false);
  }

  /** Handles a vote. A server receives its own vote immediately, and broadcasts it once it is stable. */
  #handle(member: Member, first: Vote, isNew: boolean): void {
    const { id, me } = member;
    let hasChanged = false;
    let leads = false;
    for (let vote = first, before = getVote(member); ; before = vote) {
      member.received.push(vote);
      leads = this.#onVote(me, { ...vote, choice: { ...vote.choice } }) === true || leads;
      this.#violated = this.#checkMisuse(member, before);
      if (this.#violated !== null) return;
      vote = getVote(member);
      this.#worseChoice ??= describeWorseChoice(before, vote);
      if (vote.epoch === before.epoch && vote.choice.id === before.choice.id && vote.isFinal === before.isFinal) break;
      member.changes = vote.epoch > before.epoch ? 0 : member.changes + 1;
      hasChanged = true;
    }
    const vote = getVote(member);
    if (hasChanged)
      this.#onEvent({
        kind: "note",
        at: `zk${id}`,
        text: this.#describeVote(vote, { en: "new vote: ", zh: "现在投 " }),
      });
    const { isolated } = this.#scenario;
    for (const { id: to, isUp } of hasChanged || isNew ? this.#members : [])
      if (to !== id && isUp && isolated.includes(to) === isolated.includes(id))
        this.#inFlight.push({ to, vote, sent: this.#eventCount });
    const other = this.#reigns.get(vote.epoch);
    if (!leads || other?.leader === id) return;
    const reign = { leader: id, vote, received: [...member.received] };
    const voters = listVoters(reign, ({ epoch }) => epoch === vote.epoch)
      .map((voter) => `zk${voter}`)
      .join(" ");
    this.#addNote("note", id, {
      en: `LEADER in epoch ${vote.epoch} (votes: ${voters})`,
      zh: `成为 epoch ${vote.epoch} 的 LEADER（得票：${voters}）`,
    });
    this.#reigns.set(vote.epoch, reign);
    this.#violated =
      other === undefined
        ? checkStaleLeader(reign, this.#scenario.zxids)
        : explainTwoLeaders(other, reign, me.servers, this.#worseChoice);
  }

  #checkMisuse({ id, me, received, changes }: Member, before: Vote): Violation | null {
    const { choice, epoch } = me as Partial<Server>;
    if (choice?.zxid === undefined || this.#scenario.zxids[choice.id - 1] !== choice.zxid) {
      const got = inspect(choice, { breakLength: Number.POSITIVE_INFINITY });
      const en = `zk${id} chose ${got}, but a choice must be the ID and zxid of the same server.`;
      return createViolation("honest", id, {
        reason: "invalid-choice",
        en,
        zh: `zk${id} 选了 ${got}，但 choice 应该是同一个服务器的 id 和 zxid。`,
      });
    }
    if (epoch !== before.epoch && !(epoch === received.at(-1)?.epoch && me.epoch > before.epoch)) {
      const en = `zk${id} moved from epoch ${before.epoch} to ${epoch}, but a server may only adopt a newer epoch from a vote.`;
      return createViolation("honest", id, {
        reason: "invalid-epoch",
        en,
        zh: `zk${id} 从 epoch ${before.epoch} 变到了 ${epoch}，但它只能采用选票里更新的 epoch。`,
      });
    }
    if (changes <= changesMax) return null;
    const en = `zk${id} keeps changing its vote. Adopt a choice only if it is better than the current one.`;
    return createViolation("elected", id, {
      reason: "endless-changes",
      en,
      zh: `zk${id} 不停地改票：只有更好的候选人才值得改投。`,
    });
  }

  #describeVote({ choice, isFinal, epoch }: Vote, { en, zh }: Observation): Label {
    const name = `zk${choice.id}`;
    const more = this.#scenario.hasEpochs ? `epoch ${epoch}` : `zxid ${choice.zxid}`;
    return {
      en: `${en}${name}, ${more}${isFinal ? ", final" : ""}`,
      zh: `${zh}${name}，${more}${isFinal ? "，最终票" : ""}`,
    };
  }

  #addNote(kind: "note" | "death" | "start", id: number, text: Observation): void {
    this.#onEvent({ kind, at: `zk${id}`, text });
  }
}

function getVote({ id, me: { choice, isFinal, epoch } }: Member): Vote {
  return { from: id, choice: { id: choice.id, zxid: choice.zxid }, isFinal, epoch };
}

function describeState({ id, epoch, choice, isFinal, votes }: Server): string {
  const known = [...votes].map(([from, vote]) => `${from}: zk${vote?.choice?.id}${vote?.isFinal ? " final" : ""}`);
  return `zk${id}: epoch ${epoch}, choice zk${choice?.id}${isFinal ? " final" : ""}, votes { ${known.join(", ")} }`;
}
