/** Creates the scheduler that is configured in `storm.scheduler`. */
import { defineError, exitCodes, suggest } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { Conf } from "../topology/index.ts";
import { buildSchedule } from "./build-schedule.ts";
import { buildCluster, type Cluster } from "./cluster.ts";
import { scheduleByDefault, scheduleEvenly } from "./even-scheduler.ts";
import { type Machines, scheduleIsolated } from "./isolation-scheduler.ts";
import { readResourceRules, scheduleByResources } from "./resource-aware/resource-aware-scheduler.ts";
import type { Scheduler } from "./snapshot.ts";

const defaultName = "org.apache.storm.scheduler.DefaultScheduler";

/** `conf` is the configuration of nimbus. Throws SL-SCHEDULER for a name that Storm does not have. */
export function createScheduler(conf: Conf): Scheduler {
  const name = String(conf["storm.scheduler"] ?? defaultName);
  const strategy = createStrategies(conf)[name];
  if (strategy === undefined) throw unknownSchedulerError(name);
  const minWorkerCpu = readNumber(conf, "storm.worker.min.cpu.pcore.percent", 0);
  return {
    name,
    schedule(snapshot) {
      const cluster = buildCluster(snapshot, minWorkerCpu);
      return buildSchedule(cluster, strategy(cluster));
    },
  };
}

/** Assigns slots, and returns messages by topology id. */
type Strategy = (cluster: Cluster) => ReadonlyMap<string, Text>;

function createStrategies(conf: Conf): Readonly<Record<string, Strategy>> {
  return {
    [defaultName]: withoutMessages(scheduleByDefault),
    "org.apache.storm.scheduler.EvenScheduler": withoutMessages(scheduleEvenly),
    "org.apache.storm.scheduler.IsolationScheduler": (cluster) =>
      scheduleIsolated(cluster, readIsolationMachines(conf)),
    "org.apache.storm.scheduler.resource.ResourceAwareScheduler": (cluster) =>
      scheduleByResources(cluster, readResourceRules(conf)),
  };
}

function withoutMessages(strategy: typeof scheduleByDefault): Strategy {
  return (cluster) => {
    strategy(cluster, cluster.topologies);
    return new Map();
  };
}

function readIsolationMachines(conf: Conf): Machines {
  return new Map(Object.entries((conf["isolation.scheduler.machines"] ?? {}) as Record<string, number>));
}

function readNumber(conf: Conf, key: string, missing: number): number {
  const value = conf[key];
  return typeof value === "number" ? value : missing;
}

const unknownSchedulerError = defineError({
  code: "SL-SCHEDULER",
  meaning: {
    en: "The key storm.scheduler names a scheduler that storm-lab does not have.",
    zh: "storm-lab 没有 storm.scheduler 指定的调度器。",
  },
  hint: {
    en: "Remove the key, or use one of the names in `storm-lab docs storm-yaml`.",
    zh: "去掉这个配置项，或使用 storm-lab docs storm-yaml 里的一个名字。",
  },
  exitCode: exitCodes.usage,
  describe: (name: string) => ({
    what: { en: `storm.scheduler is ${JSON.stringify(name)}`, zh: `storm.scheduler 是 ${JSON.stringify(name)}` },
    why: { en: "storm-lab has no scheduler with this name", zh: "storm-lab 没有叫这个名字的调度器" },
    hint: suggest(
      {
        en: `remove storm.scheduler, or name another, such as ${defaultName}; {0}   lists them`,
        zh: `删掉 storm.scheduler，或另选一个，比如 ${defaultName}；{0}   列出所有调度器`,
      },
      "storm-lab docs storm-yaml",
    ),
  }),
});
