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
    en: "storm.scheduler specifies a scheduler that storm-lab does not support.",
    zh: "storm-lab 不支持 storm.scheduler 指定的调度器。",
  },
  hint: {
    en: "Remove the key, or use one of the schedulers listed by `storm-lab docs storm-yaml`.",
    zh: "请删除该配置项，或改用 `storm-lab docs storm-yaml` 中列出的调度器。",
  },
  exitCode: exitCodes.usage,
  describe: (name: string) => ({
    what: {
      en: `storm.scheduler is set to ${JSON.stringify(name)}`,
      zh: `storm.scheduler 的值为 ${JSON.stringify(name)}`,
    },
    why: { en: "storm-lab does not support this scheduler", zh: "storm-lab 不支持该调度器" },
    hint: suggest(
      {
        en: `remove storm.scheduler or choose another scheduler, such as ${defaultName}; run \`{0}\` to list them`,
        zh: `请删除 storm.scheduler，或改用其他调度器（如 ${defaultName}）；运行 \`{0}\` 查看调度器列表`,
      },
      "storm-lab docs storm-yaml",
    ),
  }),
});
