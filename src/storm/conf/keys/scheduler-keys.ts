/** The keys of the schedulers and of the blacklist. Source: Storm's defaults.yaml, Config and DaemonConfig, 2.8. */
import type { ConfRule as Rule } from "../../topology/index.ts";
import {
  atLeastOne,
  boolean,
  count,
  ignored,
  type Keys,
  mapping,
  notNegative,
  nullable,
  oneOf,
  positive,
  supported,
  text,
  texts,
  unsupported,
} from "../key.ts";
import { findSchedulerFile } from "../scheduler-file.ts";

const machines: Rule = {
  wants: "a mapping of names to whole numbers, 1 or more",
  isValid: (value) => mapping.isValid(value) && Object.values(value as object).every((one) => atLeastOne.isValid(one)),
};
const amounts: Rule = {
  wants: "a mapping of names to numbers, 0 or more",
  isValid: (value) => mapping.isValid(value) && Object.values(value as object).every((one) => notNegative.isValid(one)),
};
const pools: Rule = {
  wants: "a mapping of users to { cpu: …, memory: … }",
  isValid: (value) => mapping.isValid(value) && Object.values(value as object).every((one) => amounts.isValid(one)),
};

const stormsOwn = oneOf(
  "org.apache.storm.scheduler.DefaultScheduler",
  "org.apache.storm.scheduler.EvenScheduler",
  "org.apache.storm.scheduler.IsolationScheduler",
  "org.apache.storm.scheduler.resource.ResourceAwareScheduler",
);

const byResources = "resource-aware scheduler: ";

export const schedulerKeys: Keys = {
  "storm.scheduler": supported(
    "org.apache.storm.scheduler.DefaultScheduler",
    {
      wants: `${stormsOwn.wants}, or the path of a .ts or .js file`,
      isValid: (value) => stormsOwn.isValid(value) || findSchedulerFile({ "storm.scheduler": value }) !== null,
    },
    "class that assigns executors to slots, or a file with [a scheduler of your own](cluster.md#a-scheduler-of-your-own)",
  ),
  "isolation.scheduler.machines": supported(
    {},
    machines,
    "isolation scheduler: topology name → how many machines it has for itself",
  ),
  "multitenant.scheduler.user.pools": unsupported(
    {},
    machines,
    "how many machines each user has",
    "storm-lab has no multitenant scheduler",
  ),
  "blacklist.scheduler.tolerance.time.secs": supported(
    300,
    positive,
    "time over which the blacklist counts a supervisor's failures",
  ),
  "blacklist.scheduler.tolerance.count": supported(
    3,
    atLeastOne,
    "a supervisor that failed in this many rounds of scheduling is blacklisted",
  ),
  "blacklist.scheduler.resume.time.secs": supported(
    1800,
    positive,
    "how long a supervisor stays blacklisted, unless its slots are needed",
  ),
  "blacklist.scheduler.assume.supervisor.bad.based.on.bad.slot": supported(
    true,
    boolean,
    "a dead worker counts as a failure of its supervisor",
  ),
  "blacklist.scheduler.strategy": unsupported(
    "org.apache.storm.scheduler.blacklist.strategies.DefaultBlacklistStrategy",
    text,
    "class that decides which supervisors are blacklisted",
    "storm-lab has only the default",
  ),
  "blacklist.scheduler.reporter": ignored(
    "org.apache.storm.scheduler.blacklist.reporters.LogReporter",
    text,
    "class that reports blacklisted supervisors",
    "nimbus writes them to its log",
  ),
  "blacklist.scheduler.enable.send.assignment.failures": ignored(
    undefined,
    boolean,
    "a failure to send assignments counts as a failure of the supervisor",
    "storm-lab counts only missing znodes and heartbeats",
  ),
  "resource.aware.scheduler.user.pools": supported(
    undefined,
    pools,
    `${byResources}CPU and memory that each user is guaranteed`,
  ),
  "resource.aware.scheduler.priority.strategy": unsupported(
    "org.apache.storm.scheduler.resource.strategies.priority.DefaultSchedulingPriorityStrategy",
    text,
    `${byResources}class that decides which topology comes first`,
    "storm-lab has only the default",
  ),
  "resource.aware.scheduler.max.topology.scheduling.attempts": supported(
    undefined,
    atLeastOne,
    `${byResources}how often it tries to place a topology; each time it evicts topologies of lower priority; default 5`,
  ),
  "resource.aware.scheduler.constraint.max.state.search": supported(
    100_000,
    atLeastOne,
    `${byResources}how many placements it tries for one topology at most, for all topologies`,
  ),
  "topology.ras.constraint.max.state.search": supported(
    10_000,
    atLeastOne,
    `${byResources}how many placements it tries for this topology at most`,
  ),
  "scheduling.timeout.seconds.per.topology": ignored(
    undefined,
    positive,
    "how long the scheduler may search for one topology",
    "storm-lab limits the number of placements, not the time",
  ),
  "topology.ras.constraint.max.time.secs": ignored(
    undefined,
    positive,
    "how long the scheduler may search for this topology",
    "storm-lab limits the number of placements, not the time",
  ),
  "storm.worker.min.cpu.pcore.percent": supported(
    0,
    notNegative,
    "least CPU that a worker is counted with; 100 is one core",
  ),
  "topology.ras.acker.executors.per.worker": supported(1, count, `${byResources}ackers for each worker`),
  "topology.ras.one.executor.per.worker": supported(
    false,
    boolean,
    `${byResources}each executor gets a worker of its own`,
  ),
  "topology.ras.one.component.per.worker": supported(
    false,
    boolean,
    `${byResources}a worker runs executors of one component only`,
  ),
  "topology.ras.order.executors.by.proximity.needs": supported(
    undefined,
    boolean,
    `${byResources}it places components in order from the spouts on`,
  ),
  "topology.ras.constraints": unsupported(
    undefined,
    mapping,
    "components that must not share a worker or node",
    "storm-lab has no constraint solver",
  ),
  "topology.spread.components": unsupported(
    undefined,
    texts,
    "components whose executors must run on different nodes",
    "storm-lab has no constraint solver",
  ),
  "topology.scheduler.favored.nodes": supported(undefined, texts, `${byResources}hosts to use first`),
  "topology.scheduler.unfavored.nodes": supported(undefined, texts, `${byResources}hosts to use last`),
  "topology.isolate.machines": ignored(
    undefined,
    atLeastOne,
    "how many machines the topology has for itself",
    "set isolation.scheduler.machines instead",
  ),
  "topology.component.resources.map": supported(
    undefined,
    amounts,
    `${byResources}other resources that an executor needs: name → amount`,
  ),
  "topology.component.resources.onheap.memory.mb": supported(
    128,
    notNegative,
    `${byResources}heap memory that an executor needs, in MB`,
  ),
  "topology.component.resources.offheap.memory.mb": supported(
    0,
    notNegative,
    `${byResources}memory outside the heap that an executor needs, in MB`,
  ),
  "topology.component.cpu.pcore.percent": supported(
    10,
    notNegative,
    `${byResources}CPU that an executor needs; 100 is one core`,
  ),
  "topology.acker.resources.onheap.memory.mb": supported(undefined, notNegative, "heap memory of an acker, in MB"),
  "topology.acker.resources.offheap.memory.mb": supported(
    undefined,
    notNegative,
    "memory of an acker outside the heap, in MB",
  ),
  "topology.acker.cpu.pcore.percent": supported(undefined, notNegative, "CPU of an acker; 100 is one core"),
  "topology.metrics.consumer.resources.onheap.memory.mb": supported(
    undefined,
    notNegative,
    "heap memory of a metrics consumer, in MB",
  ),
  "topology.metrics.consumer.resources.offheap.memory.mb": supported(
    undefined,
    notNegative,
    "memory of a metrics consumer outside the heap, in MB",
  ),
  "topology.metrics.consumer.cpu.pcore.percent": supported(
    undefined,
    notNegative,
    "CPU of a metrics consumer; 100 is one core",
  ),
  "topology.worker.max.heap.size.mb": supported(
    768,
    positive,
    `${byResources}most memory for all executors of a worker, in MB`,
  ),
  "topology.priority": supported(29, count, `${byResources}priority among the topologies of a user; 0 comes first`),
  "topology.scheduler.strategy": supported(
    "org.apache.storm.scheduler.resource.strategies.scheduling.DefaultResourceAwareStrategy",
    text,
    `${byResources}class that places executors; GenericResourceAwareStrategy does the same`,
  ),
  "nimbus.scheduler.strategy.class.whitelist": ignored(
    undefined,
    nullable(texts),
    "scheduling strategies that a topology may choose",
    "storm-lab has only one",
  ),
  "storm.network.topography.plugin": unsupported(
    "org.apache.storm.networktopography.DefaultRackDNSToSwitchMapping",
    text,
    "class that tells which rack a host is in",
    "storm-lab treats all hosts as one rack",
  ),
  "scheduler.display.resource": supported(
    false,
    boolean,
    "the UI shows resources also when the scheduler ignores them",
  ),
};
