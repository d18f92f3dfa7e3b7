/**
 * The schemas of the ui daemon's responses about a component and about loggers. Source of every field: UIHelpers of
 * Storm 2.8.
 */
import * as z from "zod";
import { integer } from "./validation.ts";

const counts = { emitted: integer, transferred: integer, acked: integer, failed: integer };

const boltFields = { capacity: z.string(), executeLatency: z.string(), executed: integer, processLatency: z.string() };

const windowFields = { window: z.string(), windowPretty: z.string(), ...counts };

const executorFields = {
  id: z.string(),
  encodedId: z.string(),
  uptime: z.string(),
  uptimeSeconds: integer,
  host: z.string(),
  port: integer,
  ...counts,
  workerLogLink: z.string(),
};

export const componentPageShape = z.strictObject({
  user: z.string().nullable(),
  id: z.string(),
  encodedId: z.string(),
  name: z.string(),
  componentType: z.enum(["spout", "bolt"]),
  executors: integer,
  tasks: integer,
  requestedMemOnHeap: z.number().optional(),
  requestedMemOffHeap: z.number().optional(),
  requestedCpu: z.number().optional(),
  requestedGenericResources: z.string(),
  schedulerDisplayResource: z.boolean(),
  topologyId: z.string(),
  topologyStatus: z.string(),
  encodedTopologyId: z.string(),
  window: z.string(),
  windowHint: z.string(),
  spoutSummary: z
    .array(z.strictObject({ ...windowFields, completeLatency: z.number(), lastError: z.string() }))
    .optional(),
  boltStats: z.array(z.strictObject({ ...windowFields, ...boltFields })).optional(),
  inputStats: z
    .array(
      z.strictObject({
        component: z.string(),
        encodedComponentId: z.string(),
        stream: z.string(),
        executeLatency: z.string(),
        processLatency: z.string(),
        executed: integer,
        acked: integer,
        failed: integer,
      }),
    )
    .optional(),
  outputStats: z.array(
    z.strictObject({
      stream: z.string(),
      emitted: integer,
      transferred: integer,
      completeLatency: z.string().optional(),
      acked: integer.optional(),
      failed: integer.optional(),
    }),
  ),
  executorStats: z.array(
    z.strictObject({
      ...executorFields,
      completeLatency: z.string().optional(),
      capacity: z.string().optional(),
      executeLatency: z.string().optional(),
      executed: integer.optional(),
      processLatency: z.string().optional(),
    }),
  ),
  componentErrors: z.array(
    z.strictObject({
      time: integer,
      error: z.string(),
      errorHost: z.string(),
      errorPort: integer.nullable(),
      errorLapsedSecs: integer,
      errorWorkerLogLink: z.string(),
    }),
  ),
  debug: z.boolean(),
  samplingPct: z.number(),
  eventLogLink: z.string().optional(),
  profilingAndDebuggingCapable: z.boolean(),
  profileActionEnabled: z.boolean(),
  profilerActive: z.array(
    z.strictObject({ host: z.string(), port: z.string(), dumplink: z.string(), timestamp: integer }),
  ),
});

const level = z.strictObject({
  target_level: z.string().nullable(),
  reset_level: z.string().nullable(),
  timeout: integer.nullable(),
  timeout_epoch: integer.nullable(),
});

export const logConfigShape = z.strictObject({ namedLoggerLevels: z.record(z.string(), level) });

const levelName = z.enum(["ALL", "TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL", "OFF"]);

/**
 * A null `target_level` restores the logger's previous level. `timeout` is in seconds; if it is 0 or absent, the level
 * never expires. A client may also send back the other fields of a response.
 */
export const logConfigWantedShape = z.strictObject({
  namedLoggerLevels: z.record(
    z.string(),
    z.strictObject({
      target_level: levelName.nullable().optional(),
      timeout: integer.nullable().optional(),
      reset_level: z.string().nullable().optional(),
      timeout_epoch: integer.nullable().optional(),
    }),
  ),
});
