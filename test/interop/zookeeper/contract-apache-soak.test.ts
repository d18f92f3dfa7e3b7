/** Checks that Apache ZooKeeper satisfies the same contract as storm-lab's server. */

import { test } from "node:test";
import { startApacheZooKeeper } from "../../../scripts/interop/apache-zookeeper.ts";
import { apacheZooKeeperVersion, olderApacheZooKeeperVersion } from "../../../scripts/interop/apache-zookeeper-jars.ts";
import { loadPackageSessionAdapter, ownSessionAdapter } from "../../../src/zookeeper/index.ts";
import { accessRules } from "../../contract/zookeeper/access-rules.ts";
import { describeContract, tickTimeMs } from "../../contract/zookeeper/contract.ts";
import { ensembleRules } from "../../contract/zookeeper/ensemble-rules.ts";
import { lookingRules } from "../../contract/zookeeper/four-letter-word-rules.ts";
import { countingRules } from "../../contract/zookeeper/metrics-rules.ts";
import { multiRules } from "../../contract/zookeeper/multi-rules.ts";
import { nodeRules } from "../../contract/zookeeper/node-rules.ts";
import { restartConfig, restartRules } from "../../contract/zookeeper/restart-rules.ts";
import { sessionRules } from "../../contract/zookeeper/session-rules.ts";
import { watchRules } from "../../contract/zookeeper/watch-rules.ts";
import { eventZxidRule, wireRules } from "../../contract/zookeeper/wire-rules.ts";
import { interopSkipped } from "../interop.ts";

if (interopSkipped) test("Apache ZooKeeper passes the contract tests", { skip: interopSkipped });
else await describeAll();

async function describeAll(): Promise<void> {
  const both = [ownSessionAdapter, await loadPackageSessionAdapter()];
  const rules = [...nodeRules, ...watchRules, ...multiRules, ...accessRules, ...sessionRules];
  const start = () => startApacheZooKeeper({ servers: 1, tickTimeMs });
  describeContract("Apache ZooKeeper, one server", start, rules, both);
  const onWire = wireRules.filter((rule) => rule !== eventZxidRule || !apacheZooKeeperVersion.startsWith("3.8."));
  describeContract("Apache ZooKeeper, one server, on the wire", start, onWire, [ownSessionAdapter]);
  describeContract("Apache ZooKeeper, one server, looked into", start, lookingRules, [ownSessionAdapter]);
  describeContract("Apache ZooKeeper, one server, counting", start, countingRules, [ownSessionAdapter]);
  const startWithLongSessions = () => startApacheZooKeeper({ servers: 1, tickTimeMs, config: restartConfig });
  describeContract("Apache ZooKeeper, one server, restarted", startWithLongSessions, restartRules, [ownSessionAdapter]);
  const startThree = () => startApacheZooKeeper({ servers: 3, tickTimeMs, version: olderApacheZooKeeperVersion });
  describeContract("Apache ZooKeeper, three servers", startThree, ensembleRules, both);
  describeContract("Apache ZooKeeper, three servers, counting", startThree, countingRules, [ownSessionAdapter]);
}
