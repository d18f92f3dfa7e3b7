/**
 * Calls the lab engine for the lab view: it reads the progress, checks the step, and carries out the student's actions.
 * Checks run the student's code only in other processes or threads, so that code cannot end or block the dashboard.
 */

import { SerialQueue } from "../../../platform/base/index.ts";
import { sharedPhases, type Text } from "../../../platform/i18n/index.ts";
import { type Runtime, waitForAbort, withTimeout } from "../../../runtime/index.ts";
import type { DeliveryStatus } from "../../../teaching/classroom/index.ts";
import { CheckPace, findLastEditMs, type LabSession, SaveWatcher } from "../../../teaching/lab-engine/index.ts";
import { formatFailure } from "../error-line.ts";
import type { LabAction } from "../key-result.ts";
import type { DashboardTranslator } from "../messages.ts";
import { dashboardMessages } from "../messages.ts";
import { startPolling } from "../polling.ts";
import { type FinishedCheck, type LabSnapshot, type LabSource, type LabWait, readLabSnapshot } from "./snapshot.ts";

export interface LabControllerOptions {
  readonly runtime: Runtime;
  readonly t: DashboardTranslator;
  readonly openLabs: () => Promise<LabSource>;
  readonly onSnapshot: (snapshot: LabSnapshot) => void;
  /** Called with a one-line message for the student. */
  readonly onMessage: (message: string) => void;
}

/** How often the progress is read. */
const pollMs = 2000;
/** How often the files of an open step with code are polled, in case a save causes no event. */
const saveMs = 500;
const classMs = 5000;
/** The maximum time that `next` waits for a check, which may take minutes while key presses queue up. */
const checkWaitMs = 2000;
/** The maximum wait for the last action on exit, because starting a step may query an unreachable host. */
const lastActionMs = 3000;
const teacherNotesMax = 2;

export class LabController {
  readonly #options: LabControllerOptions;
  /** Serializes reads, so that an older snapshot cannot replace a newer one. */
  readonly #reads = new SerialQueue();
  readonly #pollers;
  readonly #checks;
  readonly #pace = new CheckPace();
  readonly #saves: SaveWatcher;
  /** Null until the first refresh. From then on, the step is also checked while another view is open. */
  #source: LabSource | null = null;
  #acting = Promise.resolve();
  #checking: Promise<void> | null = null;
  /** `editMs` is the last save that the check has seen. */
  #newest: (FinishedCheck & { readonly stepId: string; readonly editMs: number }) | null = null;
  /** The session of an open step in which the student writes code. */
  #edited: LabSession | null = null;
  #wait: LabWait | null = null;
  /** The number of commands that are replacing a topology. */
  #replacing = 0;
  #classStatus: DeliveryStatus | null = null;
  #teacherNotes: readonly string[] = [];

  constructor(options: LabControllerOptions) {
    this.#options = options;
    const poll = (everyMs: number | (() => number), work: (source: LabSource) => Promise<void>) =>
      startPolling(options.runtime.timers, everyMs, async () => {
        if (this.#source !== null) await work(this.#source).catch((error: unknown) => this.#report(error));
      });
    this.#checks = poll(
      () => this.#pace.pauseMs,
      (source) => this.#check(source),
    );
    const saves = poll(saveMs, async () => {
      if (await this.#hasUncheckedSave()) this.#checks.now();
    });
    this.#saves = new SaveWatcher(options.runtime, saves.now);
    this.#pollers = [
      poll(pollMs, () => this.#read()),
      this.#checks,
      saves,
      poll(classMs, async (source) => {
        const { notes, status } = await source.syncWithClass().catch((error: unknown) => ({
          notes: [],
          status: { text: formatFailure(error, options.t.language), isComplete: false },
        }));
        this.#classStatus = status;
        this.#teacherNotes = [...this.#teacherNotes, ...notes].slice(-teacherNotesMax);
        if (status !== null) await this.#read();
      }),
    ];
  }

  /** Runs until `signal` is aborted and the last action is saved. It does not wait for a check. */
  async run(signal: AbortSignal): Promise<void> {
    for (const poller of this.#pollers) void poller.run(signal);
    await waitForAbort(signal);
    this.#saves[Symbol.dispose]();
    await withTimeout(this.#options.runtime.timers, lastActionMs, this.#acting, () => {});
  }

  /** Resolves when the view shows the current progress, and then triggers a check. */
  async refresh(): Promise<void> {
    await this.#read().catch((error: unknown) => this.#report(error));
    for (const poller of this.#pollers) poller.now();
  }

  /** Resolves when the view shows the action's result. Errors are displayed as messages. */
  async act(action: LabAction): Promise<void> {
    if (this.#source === null) return;
    this.#acting = this.#act(this.#source, action).catch((error: unknown) => this.#report(error));
    await this.#acting;
    await this.refresh();
  }

  /** Pauses the checks during a `submit --replace`. They would judge the old topology, or its absence. */
  async pauseDuring<T>(replacement: Promise<T>): Promise<T> {
    this.#replacing++;
    try {
      this.#newest = null;
      this.#wait = null;
      this.#showPhase(dashboardMessages.replacing);
      return await replacement;
    } finally {
      this.#replacing--;
      this.#pace.restart();
      this.#checks.now();
    }
  }

  async #act(source: LabSource, action: LabAction): Promise<void> {
    const { current } = await source.read();
    if (current === null) return;
    if (action.name === "hint") await current.takeHint();
    else if (action.name === "predict") await current.predict(action.answer);
    else await this.#advance(source, current, action.name === "skip");
  }

  async #advance(source: LabSource, session: LabSession, skip: boolean): Promise<void> {
    const { runtime, t, onMessage } = this.#options;
    let result = await session.advance({ skip });
    if (result === "needs-check") {
      await withTimeout(runtime.timers, checkWaitMs, this.#check(source), () => {});
      result = await (await source.read()).getSession(session.lab).advance();
    }
    if (result === "needs-check") onMessage(t("stepOpen"));
    else if (result === "needs-prediction") onMessage(t("predictFirst"));
    else this.#teacherNotes = [];
    if (result === "finished")
      onMessage(t(session.state === "skipped" ? "labSkipped" : "labFinished", { number: session.lab.number }));
  }

  /** Starts a check, or waits for the one in progress. */
  #check(source: LabSource): Promise<void> {
    const check = async (): Promise<void> => {
      const { current } = await source.read();
      this.#edited = current?.isWatched === true && current.lab.in !== undefined ? current : null;
      await this.#saves.follow(this.#edited?.progress?.folder);
      const { clock } = this.#options.runtime;
      const startedMs = clock.monotonicMs();
      if (this.#replacing > 0 || current?.isWatched !== true) this.#pace.restart();
      if (this.#replacing > 0) return;
      if (current === null || !current.isWatched) return this.#setPhase(undefined);
      if (this.#wait === null) this.#setPhase(sharedPhases.checking);
      const evidence = await current
        .check((phase) => this.#showPhase(phase))
        .catch((error: unknown) => {
          this.#newest = null;
          this.#wait = null;
          this.#pace.restart();
          throw error;
        });
      if (this.#replacing > 0) return this.#showPhase(dashboardMessages.replacing);
      this.#setPhase(evidence?.waitsFor);
      this.#pace.record(evidence, startedMs, clock.monotonicMs());
      const endedMs = clock.nowMs();
      this.#newest = { stepId: getStepId(current), evidence, endedMs, editMs: await this.#findEditMs(current) };
      await this.#read();
    };
    this.#checking ??= check().finally(() => {
      this.#checking = null;
    });
    return this.#checking;
  }

  /** The clock keeps running from one phase to the next. Undefined ends the wait. */
  #setPhase(phase: Text | undefined): void {
    const { runtime, t } = this.#options;
    const sinceMs = this.#wait?.sinceMs ?? runtime.clock.nowMs();
    this.#wait = phase === undefined ? null : { phase: phase[t.language], sinceMs };
  }

  #showPhase(phase: Text): void {
    this.#setPhase(phase);
    this.#read().catch((error: unknown) => this.#report(error));
  }

  #read(): Promise<void> {
    const { runtime, t, openLabs, onSnapshot } = this.#options;
    return this.#reads.run(async () => {
      this.#source ??= await openLabs();
      const labs = await this.#source.read();
      const check = labs.current === null ? null : await this.#findCurrentCheck(labs.current);
      onSnapshot({
        ...(await readLabSnapshot(runtime, labs, check, t.language)),
        wait: this.#wait,
        teacherNotes: this.#teacherNotes,
        classStatus: this.#classStatus,
      });
    });
  }

  /** Returns the newest check, unless it has judged another step or older code. */
  async #findCurrentCheck(session: LabSession): Promise<FinishedCheck | null> {
    const check = this.#newest;
    if (check?.stepId !== getStepId(session)) return null;
    // Hide an old failure if the step is no longer checked, because a command may have completed it since.
    if (!session.isWatched) return check.evidence?.met === true ? check : null;
    return check.editMs === (await this.#findEditMs(session)) ? check : null;
  }

  async #hasUncheckedSave(): Promise<boolean> {
    if (this.#edited === null || this.#newest === null || this.#checking !== null) return false;
    return this.#newest.editMs !== (await this.#findEditMs(this.#edited));
  }

  #findEditMs({ progress }: LabSession): Promise<number> {
    return findLastEditMs(this.#options.runtime, progress?.folder ?? "");
  }

  #report(error: unknown): void {
    this.#options.onMessage(formatFailure(error, this.#options.t.language));
  }
}

function getStepId({ lab, step, stepProgress }: LabSession): string {
  return `${lab.id} ${step.id} ${stepProgress?.startedMs}`;
}
