/** Checks that the executable behaves like the command that npm installs. */
import { rerunWithBinary } from "./built.ts";

await rerunWithBinary(["cli", "run-program", "threads"]);
