/** Reads the errors of a topology's tasks, on either engine. This code is pure. */
import { getErrorHeadline } from "../../platform/base/index.ts";
import type { TopologyInfo } from "../../platform/wire/thrift/index.ts";

export interface TaskError {
  readonly component: string;
  readonly host: string;
  readonly atSecs: number;
  /** The headline of the task's own error. */
  readonly line: string;
}

/** The prefix that Storm's ShellBolt and ShellSpout add to an error that a subprocess reports. It need not be fatal. */
export const reportedPrefix = "java.lang.Exception: Shell Process Exception: ";

/** Returns the errors, oldest first. If a subprocess reported why it exited, Storm's broken-pipe errors are omitted. */
export function listTaskErrors({ errors }: Pick<TopologyInfo, "errors">): TaskError[] {
  const all = [...errors].flatMap(([component, own]) => own.map((error) => ({ component, ...error })));
  const reported = all.filter(({ error }) => error.startsWith(reportedPrefix));
  return (reported.length > 0 ? reported : all)
    .map(({ component, host = "", error, error_time_secs: atSecs }) => {
      return { component, host, atSecs, line: getErrorHeadline(error.replace(reportedPrefix, "")) };
    })
    .sort((a, b) => a.atSecs - b.atSecs);
}
