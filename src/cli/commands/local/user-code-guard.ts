/**
 * User code runs in this process. This class catches its uncaught errors, its attempts to end the process,
 * and what it prints. So these are shown as the user's, and do not damage the screen or the result.
 */
import { exitCodes, type StormLabError } from "../../../platform/base/index.ts";
import { userCodeExitError } from "../../../storm/user-code/index.ts";
import { uncaughtError } from "../../../storm/worker/index.ts";
import type { CommandContext } from "../../command.ts";
import { renderError } from "../../render-error.ts";

export class UserCodeGuard<Run extends { fail(error: StormLabError): void }> {
  /** Rejects with an error that came before there was a `run`. */
  readonly failed: Promise<never>;
  /** Once it is set, it gets the errors. */
  run: Run | null = null;
  /**
   * True means that the run has failed and is being closed.
   * An error of storm-lab's own must not replace the first one then.
   */
  hasFailed = false;
  /** Ends the catching of what is printed. */
  releasePrints: () => void = () => {};
  readonly #context: CommandContext;

  /** `ending` is called when the code calls `process.exit`. */
  constructor(context: CommandContext, ending: (error: StormLabError) => void) {
    this.#context = context;
    const { promise, reject } = Promise.withResolvers<never>();
    this.failed = promise;
    promise.catch(() => {});
    context.claimErrors((thrown) => {
      const error = uncaughtError(thrown);
      if (error === null) return this.hasFailed;
      if (this.run === null) reject(error);
      else this.run.fail(error);
      return true;
    });
    context.claimExit((exitCode) => {
      this.releasePrints();
      const error = userCodeExitError(exitCode);
      ending(error);
      context.stderr.write(renderError(error, context.globals, context.stderr));
      return exitCodes.refused;
    });
  }

  release(): void {
    this.#context.claimExit(null);
    this.releasePrints();
  }
}
