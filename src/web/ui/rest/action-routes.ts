/**
 * The routes that change something. They always use POST. Source of the paths:
 * Storm 2.8, StormApiResource, where profiling uses GET.
 */
import * as z from "zod";
import type { RebalanceOptions } from "../../../platform/wire/thrift/index.ts";
import { integer, logConfigShape, logConfigWantedShape, type ShapeType } from "../../../storm/client/ui-api/index.ts";
import type { ApiContext } from "./api-context.ts";
import { logConfig, toLogConfig } from "./responses/log-config.ts";
import { type ApiCall, post, type Route } from "./route.ts";

const done = z.strictObject({ topologyOperation: z.string(), topologyId: z.string(), status: z.enum(["success"]) });

const rebalanceBody = z
  .strictObject({
    rebalanceOptions: z
      .strictObject({ numWorkers: integer.optional(), executors: z.record(z.string(), integer).optional() })
      .optional(),
  })
  .optional();

/** The response to JVM profiling requests, since a storm-lab worker is not a Java process. */
const disabled = z.strictObject({ status: z.enum(["disabled"]), message: z.string() });

export const actionRoutes: readonly Route[] = [
  post(
    "topology/{id}/activate",
    "activate a topology's spouts",
    { answer: done },
    async ({ nimbus }, { params: { id = "" } }) => {
      await nimbus.activate({ name: await fetchName(nimbus, id) });
      return toSuccess("activate", id);
    },
  ),
  post(
    "topology/{id}/deactivate",
    "deactivate a topology's spouts",
    { answer: done },
    async ({ nimbus }, { params: { id = "" } }) => {
      await nimbus.deactivate({ name: await fetchName(nimbus, id) });
      return toSuccess("deactivate", id);
    },
  ),
  post(
    "topology/{id}/rebalance/{wait}",
    "rebalance a topology after the wait time, with new numbers of workers and executors",
    { body: rebalanceBody, answer: done },
    rebalance,
  ),
  post("topology/{id}/kill/{wait}", "kill a topology after the wait time", { answer: done }, kill),
  post("topology/{id}/debug/{action}/{pct}", "log a percentage of a topology's tuples", { answer: done }, setDebug),
  post(
    "topology/{id}/component/{component}/debug/{action}/{pct}",
    "log a percentage of a component's tuples",
    { answer: done },
    setDebug,
  ),
  post(
    "topology/{id}/logconfig",
    "set a topology's log levels",
    { body: logConfigWantedShape, answer: logConfigShape },
    async ({ nimbus }, { params: { id = "" }, body }) => {
      await nimbus.setLogConfig({ name: id, config: toLogConfig(body) });
      return logConfig(await nimbus.getLogConfig({ name: id }));
    },
  ),
  ...[
    "start/{host-port}/{minutes}",
    "stop/{host-port}",
    "dumpprofile/{host-port}",
    "dumpjstack/{host-port}",
    "dumpheap/{host-port}",
    "restartworker/{host-port}",
  ].map((path) =>
    post(
      `topology/{id}/profiling/${path}`,
      "Java's profiler: disabled",
      { answer: disabled },
      async ({ nimbus }, call) => {
        await fetchName(nimbus, call.params.id ?? "");
        return { status: "disabled" as const, message: "Profiling is not enabled on this server" };
      },
    ),
  ),
];

/** A part of the path is invalid. The message is for the client. */
export class BadPathError extends Error {}

async function rebalance(
  { nimbus }: ApiContext,
  { params: { id = "", wait = "" }, body }: ApiCall<ShapeType<typeof rebalanceBody>>,
) {
  const { numWorkers, executors } = body?.rebalanceOptions ?? {};
  const options: RebalanceOptions = {
    wait_secs: parseInteger("the wait time in seconds", wait),
    num_workers: numWorkers,
    num_executors: executors === undefined ? undefined : new Map(Object.entries(executors)),
  };
  await nimbus.rebalance({ name: await fetchName(nimbus, id), options });
  return toSuccess("rebalance", id);
}

async function kill({ nimbus }: ApiContext, { params: { id = "", wait = "" } }: ApiCall<unknown>) {
  const options = { wait_secs: parseInteger("the wait time in seconds", wait) };
  await nimbus.killTopologyWithOpts({ name: await fetchName(nimbus, id), options });
  return toSuccess("kill", id);
}

async function setDebug({ nimbus }: ApiContext, { params }: ApiCall<unknown>) {
  const { id = "", component = "", action = "", pct = "" } = params;
  if (action !== "enable" && action !== "disable")
    throw new BadPathError(`the debug action must be enable or disable, not ${action}`);
  const samplingPercentage = parseInteger("the percentage", pct);
  if (samplingPercentage > 100) throw new BadPathError(`the percentage must be at most 100, not ${pct}`);
  await nimbus.debug({ name: await fetchName(nimbus, id), component, enable: action === "enable", samplingPercentage });
  return toSuccess(`debug/${action}`, id);
}

function parseInteger(what: string, part: string): number {
  if (!/^\d{1,9}$/.test(part)) throw new BadPathError(`${what} must be an integer, not ${part}`);
  return Number(part);
}

async function fetchName(nimbus: ApiContext["nimbus"], id: string): Promise<string> {
  return (await nimbus.getTopologySummary({ id })).name;
}

function toSuccess(topologyOperation: string, topologyId: string) {
  return { topologyOperation, topologyId, status: "success" as const };
}
