/** Identifies a Java program the way the user named it on the command line. */
import type { JarCommand } from "../jar-errors.ts";

export interface ProgramName {
  /** The command to show in hints. */
  readonly command: JarCommand;
  /** A `.java` file or a folder, as the user typed it. */
  readonly path: string;
  /** The program's arguments. The first may name the main class. */
  readonly argv: readonly string[];
  /** Options to include in the commands shown in hints. Default: none. */
  readonly options?: readonly string[];
}
