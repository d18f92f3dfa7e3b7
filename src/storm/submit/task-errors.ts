/** Reads the errors of a topology's tasks, on either engine. This code is pure. */
import type { TopologyInfo } from "../../platform/wire/thrift/index.ts";

export interface TaskError {
  readonly component: string;
  readonly host: string;
  readonly atSecs: number;
  /** The first line of the task's own error. */
  readonly line: string;
}

/** Storm's ShellBolt and ShellSpout put this before what a process reports. The process may go on. */
export const reportedPrefix = "java.lang.Exception: Shell Process Exception: ";

/**
 * Returns the oldest first. When a process has said why it ends, Storm's own errors only say that pipes are
 * broken, and are left out.
 */
export function listTaskErrors({ errors }: Pick<TopologyInfo, "errors">): TaskError[] {
  const all = [...errors].flatMap(([component, own]) => own.map((error) => ({ component, ...error })));
  const reported = all.filter(({ error }) => error.startsWith(reportedPrefix));
  return (reported.length > 0 ? reported : all)
    .map(({ component, host = "", error, error_time_secs: atSecs }) => {
      const [line = ""] = error.replace(reportedPrefix, "").split("\n", 1);
      return { component, host, atSecs, line };
    })
    .sort((a, b) => a.atSecs - b.atSecs);
}
