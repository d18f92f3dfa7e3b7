/** Stores the state for resuming an interrupted `ci:full` or `ci:release`, and writes the result to docs/soak.md. */
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { appendResults, readResults } from "../test/results.ts";

export interface FullRunState {
  /** The commits on which the run was started or resumed, in order. */
  readonly commits: readonly string[];
  /** The total running time so far, including the time before interruptions. */
  readonly elapsedMs: number;
  /** The test files and steps that failed, and ran again when the run resumed. */
  readonly repeated: readonly string[];
}

export class FullRun {
  readonly resultsFile: string;
  readonly #folder: string;
  readonly #state: FullRunState;
  readonly #startMs = performance.now();

  /**
   * Resumes the run in `folder`, keeping only passed results, if the sources are unchanged or `resume` is set.
   * Otherwise starts a new run.
   */
  constructor(folder: string, commit: string, resume: boolean) {
    this.#folder = folder;
    this.resultsFile = join(folder, "results.jsonl");
    const stateFile = join(folder, "state.json");
    const stopped = existsSync(stateFile) ? (JSON.parse(readFileSync(stateFile, "utf8")) as FullRunState) : undefined;
    const isSameCommit = stopped?.commits.at(-1) === commit && /^[0-9a-f]+$/.test(commit);
    const earlier = resume || isSameCommit ? stopped : undefined;
    const results = earlier === undefined ? [] : readResults(this.resultsFile);
    const failed = results.filter((result) => result.failed > 0).map(({ name }) => name);
    this.#state = {
      commits: [...new Set([...(earlier?.commits ?? []), commit])],
      elapsedMs: earlier?.elapsedMs ?? 0,
      repeated: [...new Set([...(earlier?.repeated ?? []), ...failed])],
    };
    mkdirSync(folder, { recursive: true });
    writeFileSync(this.resultsFile, "");
    appendResults(
      this.resultsFile,
      results.filter((result) => result.failed === 0),
    );
    this.save();
  }

  /** Writes the state with the time up to now, and returns it. */
  save(): FullRunState {
    const state = { ...this.#state, elapsedMs: this.#state.elapsedMs + performance.now() - this.#startMs };
    writeFileSync(join(this.#folder, "state.new"), JSON.stringify(state));
    renameSync(join(this.#folder, "state.new"), join(this.#folder, "state.json"));
    return state;
  }

  /** Deletes the state, so that the next run starts from scratch. */
  remove(): void {
    rmSync(this.#folder, { recursive: true, force: true });
  }
}

export interface FullRunResult extends FullRunState {
  /** YYYY-MM-DD. */
  readonly date: string;
  readonly machine: string;
  readonly passed: number;
  readonly failed: number;
  /** How many test files did not run. */
  readonly leftOut: number;
}

/** Returns docs/soak.md with `result` in the last two cells of the row of `ci:full`. Throws if there is no such row. */
export function recordResult(page: string, result: FullRunResult): string {
  const { date, commits, machine, passed, failed, leftOut, elapsedMs, repeated } = result;
  const tried = `${date}, commit ${commits.join(", then ")}, ${machine}`;
  const counts = `${passed} passed, ${failed} failed, ${leftOut} files left out, ${(elapsedMs / 60_000).toFixed(1)} minutes`;
  const again = repeated.length === 0 ? "" : `; ran again after a failure: ${repeated.join(", ")}`;
  const row = /^(\| `npm run ci:full` \|[^|]+\|).*$/m;
  if (!row.test(page)) throw new Error("docs/soak.md has no row for npm run ci:full");
  return page.replace(row, (_, start: string) => `${start} ${tried} | ${counts}${again} |`);
}
