/** Lists the suites of the differential tests. */
import { acksSuite } from "./acks/suite.ts";
import type { AnySuite } from "./suite.ts";
import { tridentSuite } from "./trident/suite.ts";
import { windowsSuite } from "./windows/suite.ts";

export const suites: readonly AnySuite[] = [acksSuite, windowsSuite, tridentSuite];
