/** The table of every allowed difference from Apache Storm. Any other difference fails the differential tests. */
import { ackDifferences } from "./acks.ts";
import type { Difference, DifferenceGroup } from "./difference.ts";

export const differenceGroups: readonly DifferenceGroup[] = [ackDifferences];

export const differences: readonly Difference[] = differenceGroups.flatMap(({ rows }) => rows);
