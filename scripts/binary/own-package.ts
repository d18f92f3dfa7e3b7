/** Makes `import … from "storm-lab"` in a student's file resolve to the code embedded in the executable. */
import { resolvePackageToThisProgram } from "../../src/storm/user-code/index.ts";

resolvePackageToThisProgram();
