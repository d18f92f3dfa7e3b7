/**
 * `storm-lab rebalance NAME` changes the numbers of workers and executors, the resources and the conf,
 * with Storm's options.
 */

import { getErrorMessage, isRecord, readJson, verbatim, writeJson } from "../../../platform/base/index.ts";
import type { RebalanceOptions } from "../../../platform/wire/thrift/index.ts";
import type { NimbusCalls } from "../../../storm/client/index.ts";
import { type CommandInput, defineCommand } from "../../define-command.ts";
import { acceptStateLossOption } from "../cluster/provision-context.ts";
import { checkNames, withNimbus } from "../shared/nimbus-call.ts";
import { badOptionError, integer } from "../shared/option-values.ts";
import { clientOptions } from "../shared/storm-conf.ts";
import { printResult } from "../shared/texts.ts";

export const rebalanceCommand = defineCommand({
  name: "rebalance",
  examples: [
    ["rebalance word-count -n 3", { en: "use three workers", zh: "使用三个 worker" }],
    ["rebalance word-count -e split=4", { en: 'use four executors for "split"', zh: "split 用四个 executor" }],
  ],
  summary: {
    en: "redistribute a topology, or change its number of workers and executors",
    zh: "在集群上重新分配 topology，或改变它的 worker 数和 executor 数",
  },
  description: {
    en: `The topology finishes its pending tuples, and is then rescheduled. One with states or stored positions is \
watched until it's at rest; any other gets the wait time. Like --topology-conf, -c sets keys in the topology configuration.`,
    zh: `topology 会先处理完剩余的 tuple，再重新调度。带有状态或读取位置的 topology 会等到静止为止；\
其他 topology 则等待设定的时间。-c 用于设置 topology 的配置项，与 --topology-conf 相同。`,
  },
  args: [{ name: "<name>", summary: { en: "topology name", zh: "topology 名称" }, completes: "topology" }],
  options: [
    ...clientOptions,
    {
      flags: "-w, --wait-time-secs <seconds>",
      type: integer(0),
      summary: { en: "how long nimbus waits after the spouts have stopped", zh: "从 spout 停止到重新分配的秒数" },
    },
    {
      flags: "-n, --num-workers <count>",
      type: integer(1),
      summary: { en: "the new number of workers", zh: "worker 进程数" },
    },
    {
      flags: "-e, --executor <component=count>",
      type: { parse: parseExecutorCount },
      summary: {
        en: "number of executors for a component (repeatable)",
        zh: "某个组件的 executor 数；可以多次使用",
      },
      repeatable: true,
    },
    {
      flags: "-r, --resources <json>",
      type: { parse: parseResources },
      summary: {
        en: 'component resources, such as {"split": {"cpu.pcore.percent": 50}}',
        zh: '组件的资源，例如 {"split": {"cpu.pcore.percent": 50}}',
      },
    },
    {
      flags: "-t, --topology-conf <json>",
      type: { parse: parseJsonOption },
      summary: { en: "topology configuration overrides", zh: "topology 的配置项" },
    },
    acceptStateLossOption,
  ],
  run: async (context, input): Promise<void> => {
    const name = input.args.name;
    await checkNames([name]);
    const options = await parseRebalanceOptions(input);
    await withNimbus(context, input, "rebalance", async (calls, runtime, client, opened) => {
      const { checkRebalance } = await import("../../../storm/submit/index.ts");
      const { waitForMoves } = await import("../../../storm/drain/index.ts");
      const { createConsent } = await import("../cluster/confirm.ts");
      const { withDrainOnApache } = await import("./apache-drain.ts");
      const conf = parseJsonOption(options.topology_conf_overrides ?? "{}", "--topology-conf");
      // With `-c`, the address of nimbus becomes part of the conf, but the user does not mean to change the topology.
      if (options.topology_resources_overrides || Object.keys(conf).some((key) => !key.startsWith("nimbus.")))
        await client.require(changingSettings);
      await checkRebalance(calls, name, conf, createConsent(context, input.options.acceptStateLoss));
      const resolved = await resolveComponentNames(calls, name, options);
      await withDrainOnApache(context, opened, client, name, async (lease) => {
        if (lease === null) return calls.rebalance({ name, options: resolved });
        try {
          await calls.rebalance({ name, options: { ...resolved, wait_secs: 0 } });
          await waitForMoves({ runtime, client, signal: context.interrupted }, lease.topology);
        } finally {
          await lease.release();
        }
      });
    });
    const text = { en: `Topology ${name} is rebalancing\n`, zh: `topology ${name} 正在 rebalance\n` };
    printResult(context, { rebalance: name }, text[context.globals.language]);
  },
});

const changingSettings = {
  feature: "rebalanceOverrides",
  purpose: { en: "change a running topology's configuration or resources", zh: "修改运行中 topology 的配置或资源" },
  hint: {
    en: "kill the topology and resubmit it with the new settings",
    zh: "终止这个 topology，再用新的设置重新提交",
  },
} as const;

/** Converts readable component names to the ids that nimbus expects. */
async function resolveComponentNames(
  calls: NimbusCalls,
  name: string,
  options: RebalanceOptions,
): Promise<RebalanceOptions> {
  const { num_executors: executors, topology_resources_overrides: resources } = options;
  if (executors === undefined && resources === undefined) return options;
  const { fetchComponentNames } = await import("../../../storm/client/index.ts");
  const { id } = await calls.getTopologyInfoByNameWithOpts({ name, options: { num_err_choice: "NONE" } });
  const names = await fetchComponentNames(calls, id);
  const toIds = <T>(byName?: ReadonlyMap<string, T>) =>
    byName && new Map([...byName].map(([typed, value]) => [names.getId(typed), value]));
  return { ...options, num_executors: toIds(executors), topology_resources_overrides: toIds(resources) };
}

async function parseRebalanceOptions({ options }: CommandInput<typeof rebalanceCommand>): Promise<RebalanceOptions> {
  const { parseOverrides } = await import("../../../storm/conf/index.ts");
  const executors = options.executor;
  const own = parseOverrides(options.conf);
  const conf = {
    ...options.topologyConf,
    ...own,
  };
  return {
    wait_secs: options.waitTimeSecs,
    num_workers: options.numWorkers,
    num_executors: executors.length === 0 ? undefined : new Map(executors),
    topology_resources_overrides: options.resources,
    topology_conf_overrides: Object.keys(conf).length === 0 ? undefined : writeJson(conf),
  };
}

/** Splits at the last equals sign, as Storm does, because a component id may contain one. */
function parseExecutorCount(arg: string): readonly [string, number] {
  const at = arg.lastIndexOf("=");

  if (at <= 0) throw badOptionError("--executor", arg, verbatim("COMPONENT=COUNT"));
  return [arg.slice(0, at), integer(1).parse(arg.slice(at + 1), "--executor")];
}

function parseResources(text: string): Map<string, Map<string, number>> {
  return new Map(
    Object.entries(parseJsonOption(text, "--resources")).map(([component, amounts]) => {
      const entries = Object.entries((amounts ?? {}) as Record<string, unknown>);
      if (entries.some(([, amount]) => typeof amount !== "number"))
        throw badOptionError("--resources", text, {
          en: 'of the form {"split": {"cpu.pcore.percent": 50}}',
          zh: '这样的形式：{"split": {"cpu.pcore.percent": 50}}',
        });
      return [component, new Map(entries as [string, number][])];
    }),
  );
}

function parseJsonOption(text: string, option: string): Record<string, unknown> {
  let value: unknown;
  try {
    value = readJson(text);
  } catch (error) {
    throw badOptionError(option, text, {
      en: `a JSON object (${getErrorMessage(error)})`,
      zh: `一个 JSON 对象（${getErrorMessage(error)}）`,
    });
  }
  if (isRecord(value)) return value;
  throw badOptionError(option, text, { en: "a JSON object", zh: "一个 JSON 对象" });
}
