/**
 * The half-right answers of the pipeline lab. Each wrong topology is submitted with a different number, because its
 * offsets and totals outlive it.
 */
import type { Mistake, Mistakes } from "storm-lab/lab";
import {
  addServices,
  editExact,
  editSales,
  killWorker,
  sendMonday,
  submit,
  writeExact,
  writeSales,
} from "./actions.ts";

export const sendsWithoutKill: Mistake = {
  name: "sends orders without killing a worker",
  actions: [sendMonday],
  fails: "no-new-worker",
};

export const mistakes: Mistakes = {
  send: [
    {
      name: "starts only Redis",
      actions: [["up", "--with", "redis", "--yes"]],
      fails: { reason: "missing-service", values: ["kafka"] },
    },
    {
      name: "sends the orders to another topic",
      actions: [addServices, ["kafka", "send", "order", "monday.txt"]],
      fails: "no-orders",
    },
  ],
  count: [
    {
      name: "shuffles the orders",
      actions: [
        ...writeSales,
        editSales('fieldsGrouping("parse", ["city"])', 'shuffleGrouping("parse")'),
        submit("sales.ts", "11"),
      ],
      fails: { reason: "wrong-total", values: ["sales-11"] },
    },
    {
      name: "counts orders instead of cups",
      actions: [...writeSales, editSales('tuple.getNumberByField("cups")', "1"), submit("sales.ts", "12")],
      fails: { reason: "wrong-total", values: ["sales-12"] },
    },
  ],
  kill: [sendsWithoutKill],
  exact: [
    {
      name: "uses a non-transactional state",
      actions: [writeExact, editExact('"opaque"', '"none"'), submit("exact.ts", "11")],
      fails: "not-opaque",
    },
    {
      name: "counts orders instead of cups",
      actions: [writeExact, editExact("Sum()", "Count()"), submit("exact.ts", "12")],
      fails: { reason: "wrong-total", values: ["exact-12"] },
    },
  ],
  "kill-again": [{ name: "kills the worker without sending orders", actions: [killWorker], fails: "no-new-worker" }],
  chart: [{ name: "opens the chart without sending orders", actions: [["results", "exact"]], fails: "no-new-orders" }],
  exercise: [
    {
      name: "keeps the maximum in memory",
      actions: [
        editSales('name: "sales"', 'name: "slowest"'),
        editSales("...parts.kafka,", '...parts.kafka, topics: ["deliveries"],'),
        editSales(
          '(this.totals.get(city) ?? 0) + tuple.getNumberByField("cups")',
          'Math.max(this.totals.get(city) ?? 0, tuple.getNumberByField("cups"))',
        ),
        submit("sales.ts", "13"),
      ],
      fails: { reason: ["after-kill", "state-lost"] },
    },
  ],
};
