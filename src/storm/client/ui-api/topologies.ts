/** The schemas of the ui daemon's responses about topologies. Source of every field: UIHelpers of Storm 2.8. */

import * as z from "zod";
import { linksElsewhereShape, workerShape } from "./cluster.ts";
import { integer } from "./validation.ts";

/** The fields that the summary and the page of a topology share. */
const topologyFields = {
  id: z.string(),
  encodedId: z.string(),
  owner: z.string().nullable(),
  name: z.string(),
  status: z.string(),
  uptime: z.string(),
  uptimeSeconds: integer,
  tasksTotal: integer,
  workersTotal: integer,
  executorsTotal: integer,
  replicationCount: integer,
  schedulerInfo: z.string().nullable(),
  // storm-lab only: a structured and localized form of `schedulerInfo`.
  schedulerDetail: z
    .strictObject({
      en: z.string(),
      zh: z.string(),
      lacksSlots: z.boolean(),
      isWithheld: z.boolean(),
      failure: z.string().optional(),
    })
    .optional(),
  requestedMemOnHeap: z.number(),
  requestedMemOffHeap: z.number(),
  requestedTotalMem: z.number(),
  requestedCpu: z.number(),
  requestedGenericResources: z.string(),
  assignedMemOnHeap: z.number(),
  assignedMemOffHeap: z.number(),
  assignedTotalMem: z.number(),
  assignedCpu: z.number(),
  assignedGenericResources: z.string(),
  topologyVersion: z.string().nullable(),
  stormVersion: z.string().nullable(),
};

export const topologyShape = z.strictObject(topologyFields);

export const topologiesShape = z.strictObject({
  topologies: z.array(topologyShape),
  schedulerDisplayResource: z.boolean(),
});

const ownerFields = {
  owner: z.string(),
  totalTopologies: integer,
  totalExecutors: integer,
  totalWorkers: integer,
  totalTasks: integer,
  totalMemoryUsage: z.number(),
  totalCpuUsage: z.number(),
  memoryGuarantee: z.union([z.number(), z.enum(["N/A"])]),
  cpuGuarantee: z.union([z.number(), z.enum(["N/A"])]),
  isolatedNodes: integer,
  memoryGuaranteeRemaining: z.union([z.number(), z.enum(["N/A"])]),
  cpuGuaranteeRemaining: z.union([z.number(), z.enum(["N/A"])]),
  totalReqOnHeapMem: z.number(),
  totalReqOffHeapMem: z.number(),
  totalReqMem: z.number(),
  totalReqCpu: z.number(),
  totalAssignedOnHeapMem: z.number(),
  totalAssignedOffHeapMem: z.number(),
};

export const ownersShape = z.strictObject({
  owners: z.array(z.strictObject(ownerFields)),
  schedulerDisplayResource: z.boolean(),
});

export const ownerShape = z.strictObject({
  ...ownerFields,
  topologies: z.array(topologyShape).optional(),
  schedulerDisplayResource: z.boolean().optional(),
});

export const historyShape = z.strictObject({ "topo-history": z.array(z.string()) });

const componentFields = {
  executors: integer,
  tasks: integer,
  emitted: integer,
  transferred: integer,
  acked: integer,
  failed: integer,
  requestedMemOnHeap: z.number().optional(),
  requestedMemOffHeap: z.number().optional(),
  requestedCpu: z.number().optional(),
  requestedGenericResourcesComp: z.string(),
  lastError: z.string(),
  errorHost: z.string(),
  errorPort: integer.nullable(),
  errorTime: integer.nullable(),
  errorLapsedSecs: integer.nullable(),
  errorWorkerLogLink: z.string(),
};

const windowFields = {
  window: z.string(),
  windowPretty: z.string(),
  emitted: integer,
  transferred: integer,
  acked: integer,
  failed: integer,
};

export const topologyPageShape = z.strictObject({
  ...topologyFields,
  user: z.string().nullable(),
  schedulerDisplayResource: z.boolean(),
  requestedRegularOnHeapMem: z.number(),
  requestedSharedOnHeapMem: z.number(),
  requestedRegularOffHeapMem: z.number(),
  requestedSharedOffHeapMem: z.number(),
  assignedRegularOnHeapMem: z.number(),
  assignedSharedOnHeapMem: z.number(),
  assignedRegularOffHeapMem: z.number(),
  assignedSharedOffHeapMem: z.number(),
  window: z.string(),
  windowHint: z.string(),
  msgTimeout: z.number(),
  topologyStats: z.array(z.strictObject({ ...windowFields, completeLatency: z.string() })),
  spouts: z.array(
    z.strictObject({
      ...componentFields,
      spoutId: z.string(),
      encodedSpoutId: z.string(),
      completeLatency: z.string(),
    }),
  ),
  bolts: z.array(
    z.strictObject({
      ...componentFields,
      boltId: z.string(),
      encodedBoltId: z.string(),
      capacity: z.string(),
      executeLatency: z.string(),
      executed: integer,
      processLatency: z.string(),
    }),
  ),
  workers: z.array(workerShape),
  // True if the workers are Java processes.
  isJava: z.boolean(),
  configuration: z.record(z.string(), z.unknown()),
  debug: z.boolean(),
  samplingPct: z.number(),
  visualizationTable: z.array(z.unknown()),
  ...linksElsewhereShape,
});

const partitionLag = z.strictObject({ consumerCommittedOffset: integer, logHeadOffset: integer, lag: integer });

/** The lag of each spout, keyed by topic and then by partition. */
export const lagShape = z.record(
  z.string(),
  z.strictObject({
    spoutId: z.string(),
    spoutType: z.enum(["KAFKA"]),
    spoutLagResult: z.record(z.string(), z.record(z.string(), partitionLag)).optional(),
    errorInfo: z.string().optional(),
  }),
);

const byStream = <T extends z.ZodType>(value: T) => z.array(z.strictObject({ stream_id: z.string(), value }));

const byInput = <T extends z.ZodType>(value: T) =>
  z.array(z.strictObject({ component_id: z.string(), stream_id: z.string(), value }));

export const topologyMetricsShape = z.strictObject({
  window: z.string(),
  windowHint: z.string(),
  spouts: z.array(
    z.strictObject({
      id: z.string(),
      emitted: byStream(integer),
      transferred: byStream(integer),
      acked: byStream(integer),
      failed: byStream(integer),
      complete_ms_avg: byStream(z.string()),
    }),
  ),
  bolts: z.array(
    z.strictObject({
      id: z.string(),
      emitted: byStream(integer),
      transferred: byStream(integer),
      acked: byInput(integer),
      failed: byInput(integer),
      process_ms_avg: byInput(z.string()),
      executed: byInput(integer),
      executed_ms_avg: byInput(z.string()),
      /** The uptimes of the bolt's executors when they reported these counts. Null if one has not reported. */
      uptimesMs: z.array(integer).nullable(),
    }),
  ),
  /** `executors` is the number of executors of each component. */
  threads: z.array(
    z.strictObject({
      host: z.string(),
      port: integer,
      thread: integer,
      busyPercent: integer,
      executors: z.record(z.string(), integer),
    }),
  ),
  /**
   * The bolts whose throughput is limited by one CPU core. `command` is a command line that removes the limit, or null
   * if the bolt first needs more tasks.
   */
  bottlenecks: z.array(z.strictObject({ component: z.string(), command: z.string().nullable() })),
});

const componentShape = z.strictObject({
  ":type": z.enum(["spout", "bolt"]),
  ":capacity": z.number(),
  /**
   * The latency in milliseconds: until the tuple tree completes for a spout, or until the input is acked for a bolt.
   */
  ":latency": z.number(),
  ":transferred": integer,
  ":stats": z.array(
    z.strictObject({
      ":host": z.string(),
      ":port": integer,
      ":uptime_secs": integer,
      ":transferred": z.record(z.string(), z.record(z.string(), z.number())).nullable(),
    }),
  ),
  ":link": z.string(),
  ":inputs": z.array(
    z.strictObject({
      ":component": z.string(),
      ":stream": z.string(),
      ":sani-stream": z.string(),
      ":grouping": z.string(),
    }),
  ),
});

export const visualizationShape = z.record(z.string(), componentShape);

const stream = z.strictObject({ ":stream": z.string(), ":sani-stream": z.string(), ":checked": z.boolean() });

export const visualizationInitShape = z.strictObject({
  visualizationTable: z.array(z.strictObject({ ":row": z.array(stream) })),
});

/** One value for each of `timesMs`. A value is null if nimbus did not respond or there was nothing to measure. */
const curve = z.array(z.number().nullable());

/** A topology's chart data. `curves` is null if the topology has not run within the last hour. */
export const curvesShape = z.strictObject({
  curves: z
    .strictObject({
      id: z.string(),
      name: z.string(),
      stepMs: integer,
      /** Milliseconds since 1970, oldest first. */
      timesMs: z.array(z.number()),
      components: z.array(
        z.strictObject({
          id: z.string(),
          /** The component's readable name. Default: the id. */
          label: z.string().optional(),
          type: z.enum(["spout", "bolt"]),
          /** Counts emitted tuples for a spout, and executed tuples for a bolt. */
          tuplesPerSecond: curve,
          /** The complete latency of a spout, or the execute latency of a bolt. */
          latencyMs: curve,
          /** The share of time that the busiest executor of a bolt spent in `execute`. */
          capacity: curve,
        }),
      ),
      marks: z.array(
        z.strictObject({
          atMs: z.number(),
          kind: z.enum(["worker-ended", "rebalance", "kill", "error"]),
          text: z.string(),
          /** Set if `text` has a translation. */
          textZh: z.string().exactOptional(),
        }),
      ),
    })
    .nullable(),
});
