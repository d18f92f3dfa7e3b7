/** Checks that three of storm-lab's servers satisfy the same contract as three of Apache's. */
import { ownSessionAdapter } from "../../../src/zookeeper/index.ts";
import { describeContract } from "./contract.ts";
import { ensembleRules } from "./ensemble-rules.ts";
import { countingRules } from "./metrics-rules.ts";
import { startOurs } from "./our-servers.ts";

const start = () => startOurs(3);
describeContract("three servers", start, ensembleRules, [ownSessionAdapter]);
describeContract("three servers counting", start, countingRules, [ownSessionAdapter]);
