/**
 * Runs in the executable before a student's file:
 * it lets `import … from "storm-lab"` mean the code inside the executable.
 */
import { resolvePackageToThisProgram } from "../../src/storm/user-code/index.ts";

resolvePackageToThisProgram();
