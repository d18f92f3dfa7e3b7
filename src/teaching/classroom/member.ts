/**
 * A student's side of a class. It sends the class new events from the labs, and receives the teacher's notes.
 * The events also stay in the student's own file, so nothing is lost when nobody answers.
 */
import { createHash } from "node:crypto";
import { defineError, exitCodes, isRecord, pushAll, type StormLabError, suggest } from "../../platform/base/index.ts";
import { FsError, type RequestLink, type Runtime } from "../../runtime/index.ts";
import { LineFile } from "../lab-engine/index.ts";
import { generateId } from "./class-store.ts";
import { downloadOffer, type LabOffer } from "./handout.ts";
import type { ClassAddress } from "./join-code.ts";
import {
  type ClassRequest,
  encodeMessage,
  messageBytes,
  parseReply,
  type RefusalReason,
  type Reply,
} from "./messages.ts";
import type { SentNote } from "./note.ts";
import { readRecord, writeRecord } from "./record-file.ts";
import { parseCount, parseToken, type SharedProblem, toSharedEvent, toSharedProblem } from "./shared-event.ts";
import { parseJson } from "./student.ts";

/** The student's identity in every class. */
interface Identity {
  readonly id: string;
  /** The student's secret. Whoever has it may write in the student's row. */
  readonly key: string;
}

export interface Membership extends Identity {
  readonly meeting: ClassAddress;
  readonly name: string;
  readonly takesFaults: boolean;
  /** The number of the last note that was shown. */
  readonly note: number;
}

export interface MemberContext {
  readonly runtime: Runtime;
  /** The folder that stores the membership. */
  readonly folder: string;
  /** The file of this student's lab events. */
  readonly eventsPath: string;
  /** The student's home folder, whose name is not sent. */
  readonly home: string;
}

export type SyncResult =
  /** `waiting`: the number of events that the class does not have yet. */
  | { readonly kind: "heard"; readonly notes: readonly SentNote[]; readonly waiting: number }
  | { readonly kind: "away"; readonly waiting: number }
  /** Another command has left the class meanwhile. */
  | { readonly kind: "left" }
  | { readonly kind: "refused"; readonly why: RefusalReason };

type RequestBody = ClassRequest extends infer Q
  ? Q extends ClassRequest
    ? Omit<Q, "v" | "id" | "key">
    : never
  : never;

const membershipFile = "joined.json";
/** A student who has left keeps this, so that they can still see and delete their data. */
const formerFile = "left.json";
const keyBytes = 16;
const joinMs = 5_000;
const batchEvents = 200;
const batchBytes = 40 * 1024;

export class ClassMember implements AsyncDisposable {
  readonly #context: MemberContext;
  readonly #events: LineFile;
  readonly #lines: string[] = [];
  #membership: Membership;
  #link: RequestLink | null = null;
  /** The number of the event that the class wants next. It is null before the first question. */
  #next: number | null = null;
  /** The last note that this process has received. The student's other processes continue at `Membership.note`. */
  #note: number;

  private constructor(context: MemberContext, membership: Membership) {
    this.#context = context;
    this.#membership = membership;
    this.#note = membership.note;
    this.#events = new LineFile(context.runtime, context.eventsPath);
  }

  /** Returns null when no class was joined. */
  static async open(context: MemberContext): Promise<ClassMember | null> {
    const membership = await readMembership(context);
    return membership === null ? null : new ClassMember(context, membership);
  }

  /**
   * Opens the class that the student is in, or else the one that they have left. Returns null when there is neither.
   */
  static async openLast(context: MemberContext): Promise<ClassMember | null> {
    const membership = (await readMembership(context)) ?? (await readMembership(context, formerFile));
    return membership === null ? null : new ClassMember(context, membership);
  }

  /** A student who was in the class before gets the same row again. Throws SL-CLASS-AWAY and SL-CLASS-REFUSED. */
  static async join(
    context: MemberContext,
    requested: Pick<Membership, "meeting" | "name" | "takesFaults">,
  ): Promise<ClassMember> {
    const { meeting, name, takesFaults } = requested;
    const identity = await loadIdentity(context);
    const member = new ClassMember(context, { meeting, name, takesFaults, ...identity, note: 0 });
    const reply = await member.#request({ ask: "join", name, takesFaults }, joinMs);
    if (reply?.said === "welcome") {
      await forgetClaims(context);
      await member.#keep({ name: reply.name ?? name, note: reply.note });
      member.#note = reply.note;
      return member;
    }
    await member[Symbol.asyncDispose]();
    if (reply?.said !== "refused") throw unreachableError(meeting);
    if (reply.why !== "unknown") throw refusedError(reply.why);
    // The teacher has removed this student's row, so joining begins a new one.
    await context.runtime.fs.remove(context.folder);
    return ClassMember.join(context, requested);
  }

  get membership(): Membership {
    return this.#membership;
  }

  /**
   * Sends all new events, and receives new notes.
   * Other commands of the student may show the same notes again until `keepNotes`.
   * `problem`: the worst one of the cluster, or null. By default the class keeps what it knows.
   */
  async sync(timeoutMs: number, problem?: SharedProblem | null): Promise<SyncResult> {
    const { clock } = this.#context.runtime;
    const endMs = clock.monotonicMs() + timeoutMs;
    if (!(await this.#isStillIn())) return { kind: "left" };
    const lines = await this.#events.read();
    // An event must not be sent before it is on stable storage:
    // after a power failure, the next event would get its number.
    if (lines.length > 0) await this.#events.sync();
    pushAll(this.#lines, lines);
    const notes: SentNote[] = [];
    for (;;) {
      const before = this.#next;
      const note = this.#note;
      const reply = await this.#request(this.#buildEventsRequest(problem), endMs - clock.monotonicMs());
      if (reply?.said === "refused") return { kind: "refused", why: reply.why };
      if (reply?.said !== "heard")
        return notes.length > 0 ? this.#toSyncResult(notes) : { kind: "away", waiting: this.#waiting };
      this.#next = reply.next;
      this.#note = reply.note;
      pushAll(notes, reply.notes);
      const hasMore = this.#waiting > 0 && before !== reply.next;
      if (!hasMore && reply.note <= note) return this.#toSyncResult(notes);
    }
  }

  /** Marks the received notes as shown. */
  async keepNotes(): Promise<void> {
    if (this.#note > this.#membership.note && (await this.#isStillIn())) await this.#keep({ note: this.#note });
  }

  /**
   * Returns everything that the class stores of this student, line by line. Throws SL-CLASS-AWAY and SL-CLASS-REFUSED.
   */
  async fetchData(): Promise<string[]> {
    const lines: string[] = [];
    for (let from: number | null = 0; from !== null; ) {
      const reply: Reply | null = await this.#request({ ask: "data", from }, joinMs);
      if (reply?.said !== "data") throw this.#toError(reply);
      pushAll(lines, reply.lines);
      from = reply.next;
    }
    return lines;
  }

  /** Returns the lab that the class hands out, or null. Throws SL-CLASS-AWAY and SL-CLASS-REFUSED. */
  async fetchOffer(): Promise<LabOffer | null> {
    const reply = await this.#request({ ask: "offer" }, joinMs);
    if (reply?.said === "offer") return reply.offer;
    throw this.#toError(reply);
  }

  /** Returns the zip of the offered lab. Throws SL-CLASS-AWAY, SL-CLASS-REFUSED and SL-CLASS-LAB. */
  fetchLab(offer: LabOffer): Promise<Uint8Array> {
    return downloadOffer(offer, async (from) => {
      const reply = await this.#request({ ask: "lab", from }, joinMs);
      if (reply?.said !== "lab") throw this.#toError(reply);
      return Buffer.from(reply.piece, "base64");
    });
  }

  /**
   * Stops sending. `forget`: the class deletes everything that it stores of the student.
   * If it cannot, this throws SL-CLASS-AWAY or SL-CLASS-REFUSED, and nothing changes.
   */
  async leave(forget: boolean): Promise<void> {
    const reply = await this.#request({ ask: "leave", forget }, joinMs);
    if (forget && reply?.said !== "bye") throw this.#toError(reply);
    if (forget) return this.end();
    const { runtime, folder } = this.#context;
    await writeRecord(runtime, folder, formerFile, this.#membership);
    await runtime.fs.remove(`${folder}/${membershipFile}`);
  }

  /** Removes the membership on this side. */
  async end(): Promise<void> {
    await this.#context.runtime.fs.remove(this.#context.folder);
  }

  /** Returns true for one caller only, in whichever process, so that a fault happens only once. */
  async claim(note: number): Promise<boolean> {
    const { fs } = this.#context.runtime;
    try {
      await (await fs.open(`${this.#context.folder}/fault-${note}`, "create-new")).close();
      return true;
    } catch (error) {
      if (error instanceof FsError && error.code === "EEXIST") return false;
      throw error;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#link?.close();
    this.#link = null;
  }

  get #waiting(): number {
    return Math.max(0, this.#lines.length - (this.#next ?? 0));
  }

  /** Another command may have left the class, or joined it again. */
  async #isStillIn(): Promise<boolean> {
    const kept = await readMembership(this.#context);
    if (kept === null) return false;
    const isSame = JSON.stringify({ ...kept, note: 0 }) === JSON.stringify({ ...this.#membership, note: 0 });
    this.#membership = kept;
    if (isSame) return true;
    this.#note = kept.note;
    this.#next = null;
    await this[Symbol.asyncDispose]();
    return true;
  }

  #toSyncResult(notes: readonly SentNote[]): SyncResult {
    return { kind: "heard", notes, waiting: this.#waiting };
  }

  /** Sends no events the first time; the answer says which are wanted. */
  #buildEventsRequest(worst: SharedProblem | null | undefined): RequestBody {
    const { runtime, home } = this.#context;
    const from = this.#next ?? 0;
    const events: unknown[] = [];
    let bytes = 0;
    for (const line of this.#next === null ? [] : this.#lines.slice(from, from + batchEvents)) {
      const event = toSharedEvent(parseJson(line), home);
      bytes += Buffer.byteLength(JSON.stringify(event));
      if (bytes > batchBytes) break;
      events.push(event);
    }
    const [first = ""] = this.#lines;
    const log = first === "" ? "" : createHash("sha256").update(first).digest("hex").slice(0, 16);
    const problem = worst && toSharedProblem(worst, home);
    return { ask: "events", nowMs: runtime.clock.nowMs(), log, from, events, note: this.#note, problem };
  }

  async #request(question: RequestBody, timeoutMs: number): Promise<Reply | null> {
    if (timeoutMs <= 0) return null;
    const { meeting, id, key } = this.#membership;
    this.#link ??= this.#context.runtime.links.request(`tcp://${meeting.host}:${meeting.port}`, messageBytes);
    const answer = await this.#link.call(encodeMessage({ v: 1, id, key, ...question } as ClassRequest), timeoutMs);
    return answer === null ? null : parseReply(answer);
  }

  async #keep(change: Partial<Membership>): Promise<void> {
    this.#membership = { ...this.#membership, ...change };
    const { runtime, folder } = this.#context;
    await writeRecord(runtime, folder, membershipFile, this.#membership);
  }

  #toError(reply: Reply | null): StormLabError {
    const { meeting } = this.#membership;
    return reply?.said === "refused" ? refusedError(reply.why) : unreachableError(meeting);
  }
}

/**
 * The identity is stored before it is first sent.
 * Otherwise, after a lost answer, students would find their own rows taken by somebody else.
 */
async function loadIdentity(context: MemberContext): Promise<Identity> {
  const { runtime, folder } = context;
  const value = await readRecord(runtime, `${folder}/identity.json`);
  const known = parseToken(value?.id);
  const secret = parseToken(value?.key);
  if (known !== null && secret !== null) return { id: known, key: secret };
  const identity = { id: generateId(runtime), key: Buffer.from(runtime.random.bytes(keyBytes)).toString("hex") };
  await writeRecord(runtime, folder, "identity.json", identity);
  return identity;
}

async function forgetClaims({ runtime, folder }: MemberContext): Promise<void> {
  for (const name of await runtime.fs.list(folder))
    if (name.startsWith("fault-")) await runtime.fs.remove(`${folder}/${name}`);
}

async function readMembership({ runtime, folder }: MemberContext, file = membershipFile): Promise<Membership | null> {
  const value = await readRecord(runtime, `${folder}/${file}`);
  if (value === null || !isRecord(value.meeting)) return null;
  const [host, name, id, key] = [value.meeting.host, value.name, value.id, value.key].map(parseToken);
  const port = parseCount(value.meeting.port);
  const note = parseCount(value.note);
  if (host == null || name == null || id == null || key == null || port === null || note === null) return null;
  return { meeting: { host, port }, name, takesFaults: value.takesFaults === true, id, key, note };
}

const unreachableError = defineError({
  code: "SL-CLASS-AWAY",
  meaning: {
    en: "The teacher's machine does not answer. What you do in the labs is kept, and sent once it does.",
    zh: "老师的电脑没有应答。你的实验进度已保存，等它应答后会补发。",
  },
  hint: {
    en: "ask your teacher whether class serve runs and shows the same join code; you can do your labs without it",
    zh: "问问老师 class serve 是否在运行、口令是否相同；没有它实验也照常进行",
  },
  exitCode: exitCodes.noCluster,
  retriable: true,
  describe: ({ host, port }: ClassAddress) => ({
    what: { en: `no class answers at ${host}:${port}`, zh: `${host}:${port} 没有课堂应答` },
    why: {
      en: "storm-lab class serve does not run there, this machine is in another network, or a firewall blocks the connection",
      zh: "那里没有运行 storm-lab class serve，或本机在另一个网络，或被防火墙挡住",
    },
  }),
});

const refusedError = defineError({
  code: "SL-CLASS-REFUSED",
  meaning: {
    en: "The class refused the request: the name is empty, the class is full, or it does not know you.",
    zh: "课堂拒绝了请求：名字为空、人数已满，或课堂里没有你的记录。",
  },
  hint: { en: "storm-lab class join CODE --name NAME", zh: "storm-lab class join CODE --name NAME" },
  exitCode: exitCodes.refused,
  describe: (why: RefusalReason) => ({
    what: {
      name: { en: "the name is empty", zh: "名字为空" },
      full: { en: "the class is full", zh: "课堂人数已满" },
      address: { en: "too many students have joined from your address", zh: "从你的地址加入的学生太多了" },
      unknown: { en: "the class does not know you", zh: "课堂里没有你的记录" },
      unreadable: { en: "the class does not understand this storm-lab", zh: "课堂不支持这个版本的 storm-lab" },
    }[why],
    why: {
      name: { en: "the board shows each student by a name", zh: "看板上每名学生都要有名字" },
      full: { en: "the class has a limit on its number of students", zh: "名额有限" },
      address: { en: "one machine may not fill the whole board", zh: "一台电脑不能占满整个看板" },
      unknown: { en: "the class is a new one, or your row was removed", zh: "这是新的课堂，或你的记录已被移除" },
      unreadable: { en: "your teacher has another version", zh: "老师用的是另一个版本" },
    }[why],
    hint: {
      name: { en: "join again, and add --name with your name", zh: "重新加入，并用 --name 写上你的名字" },
      full: { en: "ask your teacher to remove a row from the board", zh: "请老师从看板上移除一条记录" },
      address: suggest(
        { en: "ask your teacher to start the class again with   {0}", zh: "请老师重新运行   {0}" },
        "storm-lab class serve --per-address 120",
      ),
      unknown: suggest(
        { en: "join again with the code on the teacher's screen: {0}", zh: "用老师屏幕上的口令重新加入：{0}" },
        "storm-lab class join CODE",
      ),
      unreadable: { en: "install the version that your teacher has", zh: "安装和老师相同的版本" },
    }[why],
  }),
});
