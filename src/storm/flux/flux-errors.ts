/** Makes the errors for a Flux file. Each names the line. */
import { exitCodes, StormLabError } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";

export interface Problem {
  /** A file and a line, such as `topology.yaml:12`. */
  readonly location: string;
  readonly what: Text;
  readonly why: Text;
}

const othersShown = 8;

const correctIt: Text = { en: "correct the line", zh: "改正这一行" };

/** The first fault is the error's message. The others are listed below it. */
export function fluxFileError(
  [first, ...others]: readonly [Problem, ...Problem[]],
  hint: Text = correctIt,
): StormLabError {
  return new StormLabError({
    code: "SL-FLUX-FILE",
    what: withLocation(first.location, first.what),
    why: first.why,
    hint,
    exitCode: exitCodes.usage,
    trace: others.slice(0, othersShown).map(({ location, what }) => `${location} ${what.en}`),
  });
}

/** The error for a class that does not exist, or that cannot be used in this way. */
export function fluxClassError({ location, what, why }: Problem, hint: Text): StormLabError {
  return new StormLabError({
    code: "SL-FLUX-CLASS",
    what: withLocation(location, what),
    why,
    hint,
    exitCode: exitCodes.usage,
  });
}

/** Adds the place in the file to an error from other code. */
export function locateError(location: string, error: StormLabError): StormLabError {
  const { what, why, hint } = error.messages;
  const { code, exitCode, trace, cause } = error;
  const message = withLocation(location, what);
  return new StormLabError({ code, what: message, why, hint, exitCode, trace, cause });
}

function withLocation(location: string, what: Text): Text {
  return { en: `${location} ${what.en}`, zh: `${location} ${what.zh}` };
}
