/** Runs the built dashboard in a pseudo-terminal, with a folder and clusters of its own. */
import { dashboardMessages } from "../../src/tui/dashboard/index.ts";
import type { ClusterHome } from "../e2e/cluster-processes.ts";
import { getStormLabCommand, pattern, testLanguage } from "../kit/index.ts";
import { TestTerminal } from "./terminal.ts";

export const large = { columns: 160, rows: 50 };
/** Matches the header of a dashboard that is connected. */
export const live = pattern`● ${dashboardMessages.live}`;

interface TerminalOptions {
  readonly size?: typeof large;
  readonly env?: Readonly<Record<string, string>>;
  /** The command line that stands for `storm-lab`. */
  readonly program?: readonly string[];
}

export function openDashboard(lab: ClusterHome, args: readonly string[] = [], options?: TerminalOptions): TestTerminal {
  return openTerminal(lab, ["dashboard", ...args], options);
}

/** Runs any storm-lab command in the same way. */
export function openTerminal(
  lab: ClusterHome,
  args: readonly string[],
  { size = { columns: 80, rows: 24 }, env = {}, program = getStormLabCommand() }: TerminalOptions = {},
): TestTerminal {
  const commandLine = [...program, ...args];
  const own = {
    STORM_LAB_HOME: lab.home,
    HOME: lab.directory.path,
    STORM_LAB_LANG: testLanguage,
    STORM_LAB_CLUSTER: "",
    SHELL: "/bin/sh",
  };
  return new TestTerminal(commandLine, { ...own, ...env }, size, lab.directory.path);
}
