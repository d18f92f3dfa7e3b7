/**
 * Intercepts the uncaught errors, `process.exit` calls and output of user code that runs in this process, so that they
 * are attributed to the user and do not corrupt the screen or the result.
 */
import { exitCodes, type StormLabError } from "../../../../platform/base/index.ts";
import { userCodeExitError } from "../../../../storm/user-code/index.ts";
import { uncaughtError } from "../../../../storm/worker/index.ts";
import type { CommandContext } from "../../../command.ts";
import { renderError } from "../../../render-error.ts";

export class UserCodeGuard<Run extends { fail(error: StormLabError): void }> {
  /** Rejects with any error that occurs before `run` is set. */
  readonly failed: Promise<never>;
  /** Once set, the run receives the uncaught errors. */
  run: Run | null = null;
  /** True while a failed run is closing. An internal error must not replace the original error at that point. */
  hasFailed = false;
  /** Stops intercepting the output. */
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
