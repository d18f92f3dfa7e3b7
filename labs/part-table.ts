/**
 * The exercises in which students write a part of Storm or ZooKeeper. After each save, the checker's thread loads only
 * this table instead of all labs.
 */

import type { Part } from "../src/teaching/checker/index.ts";
import { ackerPart } from "./15-acker/part.ts";
import { electionPart } from "./16-election/part.ts";
import { schedulerPart } from "./17-scheduler/part.ts";
import { groupingPart } from "./18-skew/part.ts";
import { sinkPart } from "./19-sink/part.ts";

export const partTable: readonly Part[] = [ackerPart, electionPart, schedulerPart, groupingPart, sinkPart];
