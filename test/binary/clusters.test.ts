/**
 * Tests a cluster in which every daemon and worker runs from the executable. test/hosts covers the other cluster
 * commands with the executable.
 */
import { rerunWithBinary } from "./built.ts";

await rerunWithBinary(["quickstart"]);
