/** The entry point for scripts and tests. No other module imports this one. */
export type { CommandSpec, OptionSpec, Terminal } from "./command.ts";
export { commandTable } from "./command-table.ts";
export { doctorMessages } from "./commands/cluster/doctor/doctor-texts.ts";
export { commandTexts } from "./commands/shared/texts.ts";
export { labMessages } from "./commands/students/lab/texts.ts";
export { classMessages } from "./commands/teachers/class/texts.ts";
export { checkMessages } from "./commands/topology/check/texts.ts";
export { devTexts } from "./commands/topology/dev/texts.ts";
export { globalOptionSpecs } from "./global-options.ts";
export { parseCommandLine } from "./program.ts";
