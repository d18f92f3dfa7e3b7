/** Checks that a single server of storm-lab satisfies the same contract as Apache ZooKeeper. */
import { loadPackageSessionAdapter, ownSessionAdapter } from "../../../src/zookeeper/index.ts";
import { accessRules } from "./access-rules.ts";
import { describeContract } from "./contract.ts";
import { lookingRules } from "./four-letter-word-rules.ts";
import { countingRules } from "./metrics-rules.ts";
import { multiRules } from "./multi-rules.ts";
import { nodeRules } from "./node-rules.ts";
import { startOurs } from "./our-servers.ts";
import { restartConfig, restartRules } from "./restart-rules.ts";
import { sessionRules } from "./session-rules.ts";
import { watchRules } from "./watch-rules.ts";
import { wireRules } from "./wire-rules.ts";

const both = [ownSessionAdapter, await loadPackageSessionAdapter()];
const rules = [...nodeRules, ...watchRules, ...multiRules, ...accessRules, ...sessionRules];
const start = () => startOurs(1);
describeContract("one server", start, rules, both);
describeContract("one server on the wire", start, wireRules, [ownSessionAdapter]);
describeContract("one server looked into", start, lookingRules, [ownSessionAdapter]);
describeContract("one server counting", start, countingRules, [ownSessionAdapter]);
describeContract("one server restarted", () => startOurs(1, { config: restartConfig }), restartRules, both);
