/** Patterns for what the commands print about Java programs, in the language of the test file. */
import { commandTexts, devTexts } from "../../src/cli/index.ts";
import { must } from "../../src/platform/base/index.ts";
import { textPattern } from "../kit/index.ts";

/** The line with which `dev` ends a run, whether that has succeeded or failed. */
export const devRunEnd = new RegExp(`${textPattern(devTexts.ended).source}|${textPattern(devTexts.failed).source}`);

/** The line with which a local run ends without a wait. It has the number of empty calls. */
export const exhaustedEnd = /\d\D{1,12}nextTuple/;

/** Matches the line that says that a connection to a server at `address` goes to this machine's. */
export function redirectPattern(title: string, address: string, target = "127.0.0.1"): RegExp {
  return new RegExp(`^(?=.*${title}).*${RegExp.escape(address)}\\b.* ${RegExp.escape(target)}`, "m");
}

/** Without `id`, it also matches the line of a command that does not wait for the topology's id. */
export function submittedPattern(name: string, id?: RegExp): RegExp {
  const { source } =
    id === undefined
      ? textPattern(commandTexts.submitted, { name })
      : textPattern(commandTexts.submittedAs, { name, id });
  return new RegExp(`^${source}$`, "m");
}

/** Returns the topology's id from the output of `submit`. */
export function readSubmittedId(output: string): string {
  const { source } = textPattern(commandTexts.submittedAs, { id: /(\S+)/ });
  return must(new RegExp(`^${source}$`, "m").exec(output)?.[1], `an id in ${output}`);
}
