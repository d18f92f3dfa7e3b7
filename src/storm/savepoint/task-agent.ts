/** Handles savepoint requests for one task, and restores a savepoint when the task opens. See protocol.ts. */
import { getErrorMessage, verbatim } from "../../platform/base/index.ts";
import { Scope, withTimeout } from "../../runtime/index.ts";
import {
  forgetfulMark,
  getComponentsPath,
  isWindowed,
  type RestoredContent,
  resolveStatePath,
  type SavepointPart,
  type SystemContext,
  type TaskSavepoints,
} from "../topology/index.ts";
import {
  getReportsPath,
  getRequestPath,
  getTopologyPath,
  leaseMs,
  type SavepointRequest,
  type StoredSection,
  type TaskReport,
  takesPart,
  toBlobKey,
} from "./protocol.ts";
import { TaskRestore } from "./task-restore.ts";
import { saveSection } from "./task-sections.ts";

/** The ZooKeeper poll intervals while idle and during a request. */
const idlePollMs = 1000;
const busyPollMs = 100;
/** How long a task waits for ZooKeeper when its lease has expired. */
const lastPollMs = 5000;

/** The task's work on one request. */
interface Session {
  readonly id: string;
  /** Distinguishes this session from an earlier one for the same request. */
  readonly nonce: number;
  round: number;
  renewedAtMs: number;
  readonly blobKeys: string[];
  upload: Promise<void> | null;
  progress: Pick<TaskReport, "entries" | "sections" | "hasForeignState" | "error">;
}

export class TaskAgent implements TaskSavepoints {
  phase: TaskSavepoints["phase"] = "none";
  isDrained = false;
  #isActive = true;
  /** True if the spout's `nextTuple` must not be called. */
  isPaused = false;
  /** True if the task runs on a cluster, and takes part in savepoints. */
  readonly isEnabled: boolean;
  readonly #context: SystemContext;
  readonly #parts: SavepointPart[] = [];
  #restore: TaskRestore | null = null;
  #session: Session | null = null;
  readonly #scope: Scope;

  readonly #hasProgress: boolean;
  #isNoted: boolean;

  /** `hasProgress` is true if the task runs on a cluster, in a topology with states or positions. */
  constructor(context: SystemContext, isSpout: boolean, hasProgress: boolean) {
    this.#context = context;
    this.#hasProgress = hasProgress;
    this.#isNoted = takesPart(false, context.conf) || context.thisComponentId.startsWith("$");
    this.isEnabled = hasProgress && takesPart(isSpout, context.conf);
    this.#scope = new Scope(context.runtime);
  }

  add(part: SavepointPart): void {
    this.#parts.push(part);
  }

  findRestored(kind: "bolt" | "trident" | "window" | "kafka" | "files", name?: string): RestoredContent | null {
    return this.#restore?.find(kind, name) ?? null;
  }

  isRestoring(kind: "bolt" | "trident", name?: string): boolean {
    return (this.#restore?.listUnclaimed(kind, name).length ?? 0) > 0;
  }

  /**
   * Calls `openComponent`, which loads the data from `findRestored`, and then starts polling for requests. `spout`
   * represents a spout's pending tuples. Rejects if `openComponent` does, and with SL-SAVEPOINT-RESTORE.
   */
  open(openComponent: () => void | Promise<void>, spout?: SavepointPart): void | Promise<void> {
    return this.isEnabled ? this.#openEnabled(openComponent, spout) : openComponent();
  }

  noteActivation(isActive: boolean): void {
    this.#isActive = isActive;
    this.#setPhase(this.phase);
  }

  /** Records that the task keeps progress of its own, which the next run of the topology will lack. */
  noteForgetful(): void {
    if (!this.#hasProgress || this.#isNoted) return;
    this.#isNoted = true;
    // Best effort: without the mark, the next run continues.
    this.#noteComponent(forgetfulMark).catch(() => {});
  }

  #noteComponent(text: string): Promise<void> {
    const { transactional, topologyName, thisComponentId } = this.#context;
    const path = `${getComponentsPath(topologyName)}/${encodeURIComponent(thisComponentId)}`;
    return transactional.set(resolveStatePath(this.#context, path), text);
  }

  /** Stops polling ZooKeeper. */
  stop(): void {
    void this.#scope.close();
  }

  async #openEnabled(openComponent: () => void | Promise<void>, spout: SavepointPart | undefined): Promise<void> {
    this.#restore = await TaskRestore.open(this.#context);
    if (isWindowed(this.#context.conf)) await this.#noteComponent("");
    await openComponent();
    await this.#restore?.finish();
    this.#restore = null;
    if (spout !== undefined && !this.#keepsRunning) this.add(spout);
    this.#context.addFailureCleanup(async () => this.stop());
    this.#schedulePoll();
  }

  get #keepsRunning(): boolean {
    return this.#parts.some(({ keepsRunning }) => keepsRunning === true);
  }

  get #reportPath(): string {
    return `${getReportsPath(this.#context.topologyId)}/${this.#context.thisTaskId}`;
  }

  #schedulePoll(): void {
    const { runtime } = this.#context;
    this.#scope.after(this.#session === null ? idlePollMs : busyPollMs, async () => {
      await this.#poll().catch((error: unknown) =>
        runtime.log.debug(`could not respond to a savepoint request: ${getErrorMessage(error)}`),
      );
      this.#schedulePoll();
    });
  }

  async #poll(): Promise<void> {
    const { transactional, topologyId, runtime } = this.#context;
    if (this.#session !== null && (await this.#hasExpired(this.#session))) {
      runtime.log.warn("The savepoint command stopped renewing its request. Resuming the topology.");
      await this.#endSession();
      return transactional.remove(getTopologyPath(topologyId));
    }
    const text = await transactional.get(getRequestPath(topologyId));
    const request = text ? (JSON.parse(text) as SavepointRequest) : null;
    if (request?.phase === "stopped") {
      this.stop();
      this.#setPhase("writing");
      return transactional.remove(this.#reportPath);
    }
    if (this.#session !== null && this.#session.id !== request?.id) await this.#endSession();
    if (request !== null) await this.#respond(request, request.phase);
  }

  /** Polls once more, because a frozen worker may have missed renewals. If that fails, the lease counts as expired. */
  async #hasExpired({ id, round, renewedAtMs }: Session): Promise<boolean> {
    const { transactional, topologyId, runtime } = this.#context;
    if (runtime.clock.monotonicMs() - renewedAtMs <= leaseMs) return false;
    const reading = transactional.get(getRequestPath(topologyId)).catch(() => null);
    const text = await withTimeout(runtime.timers, lastPollMs, reading, () => null);
    const request = text ? (JSON.parse(text) as SavepointRequest) : null;
    return request === null || (request.id === id && request.round === round);
  }

  async #respond({ id, round, isDrain = false }: SavepointRequest, phase: "pausing" | "writing"): Promise<void> {
    const { transactional, runtime } = this.#context;
    const renewedAtMs = runtime.clock.monotonicMs();
    const nonce = this.#session?.nonce ?? runtime.random.uint32();
    this.#session ??= { id, nonce, round: -1, renewedAtMs, blobKeys: [], upload: null, progress: { entries: 0 } };
    const session = this.#session;
    if (round === session.round) return;
    session.round = round;
    session.renewedAtMs = renewedAtMs;
    this.#setPhase(phase);
    if (phase === "writing") session.upload ??= this.#upload(session, isDrain);
    const isAtRest = this.#parts.every((part) => part.isAtRest?.() !== false);
    const version = [nonce, ...this.#parts.map((part) => part.countChanges?.() ?? 0)].join();
    const pending = this.#parts.reduce((sum, part) => sum + (part.countPending?.() ?? 0), 0);
    if (isDrain && isAtRest) for (const part of this.#parts) await part.noteDrained?.();
    const report: TaskReport = { id, round, isAtRest, version, pending, ...session.progress };
    await transactional.set(this.#reportPath, JSON.stringify(report));
  }

  /** Never rejects. An error is written to the task's report instead. */
  async #upload(session: Session, isDrain: boolean): Promise<void> {
    const onEntries = (count: number): void => {
      if (this.#session !== session || this.#scope.signal.aborted) throw new Error("the savepoint was aborted");
      session.progress = { entries: session.progress.entries + count };
    };
    try {
      const sections: StoredSection[] = [];
      let hasForeignState = false;
      for (const part of this.#parts) {
        if (isDrain && part.isInMemory !== true) continue;
        const content = (await part.save?.()) ?? null;
        if (content?.kind === "refused") {
          session.progress = { ...session.progress, error: content.why };
          return;
        }
        if (content?.kind === "foreign") hasForeignState = true;
        if (content === null || content.kind === "foreign") continue;
        const blobKey = toBlobKey(this.#context.topologyName, "save", session.id, session.nonce, sections.length);
        session.blobKeys.push(blobKey);
        sections.push(await saveSection(this.#context, content, blobKey, onEntries));
      }
      session.progress = { ...session.progress, sections, hasForeignState };
    } catch (error) {
      session.progress = { ...session.progress, error: verbatim(getErrorMessage(error)) };
    }
  }

  /** Resumes the task first, so that a failed cleanup cannot leave it paused. */
  async #endSession(): Promise<void> {
    const session = this.#session;
    this.#session = null;
    this.#setPhase("none");
    this.#context.wakeUp();
    await session?.upload;
    if (session !== null && session.blobKeys.length > 0)
      await (await import("./blobs.ts")).deleteSections(this.#context, session.blobKeys);
    await this.#context.transactional.remove(this.#reportPath);
  }

  #setPhase(phase: TaskSavepoints["phase"]): void {
    this.phase = phase;
    this.isDrained = !this.#isActive && (this.isDrained || phase !== "none");
    this.isPaused = phase !== "none" && !this.#keepsRunning;
  }
}
