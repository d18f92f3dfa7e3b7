/**
 * Tests a cluster whose daemons and workers are all the executable.
 * The other commands for clusters run with it in test/hosts.
 */
import { rerunWithBinary } from "./built.ts";

await rerunWithBinary(["quickstart"]);
