/** The schemas of the ui daemon's responses about the cluster. Source of Storm's fields: UIHelpers of Storm 2.8. */
import * as z from "zod";
import { integer, patternString } from "./validation.ts";

export const supervisorShape = z.strictObject({
  id: z.string(),
  host: z.string(),
  uptime: z.string(),
  uptimeSeconds: integer,
  slotsTotal: integer,
  slotsUsed: integer,
  slotsFree: integer,
  totalMem: z.number(),
  totalCpu: z.number(),
  usedMem: z.number(),
  usedCpu: z.number(),
  availMem: z.number(),
  availCpu: z.number(),
  totalGenericResources: z.string(),
  usedGenericResources: z.string(),
  availGenericResources: z.string(),
  version: z.string(),
  blacklisted: z.boolean(),
  logLink: z.string(),
});

export const workerShape = z.strictObject({
  supervisorId: z.string(),
  host: z.string(),
  port: integer,
  topologyId: z.string(),
  topologyName: z.string(),
  executorsTotal: integer,
  assignedMemOnHeap: z.number(),
  assignedMemOffHeap: z.number(),
  assignedCpu: z.number(),
  componentNumTasks: z.record(z.string(), integer),
  uptime: z.string(),
  uptimeSeconds: integer,
  workerLogLink: z.string(),
  owner: z.string().nullable(),
});

const viewer = { logviewerPort: integer, logviewerScheme: z.enum(["http"]) };

export const supervisorSummaryShape = z.strictObject({
  supervisors: z.array(supervisorShape),
  schedulerDisplayResource: z.boolean(),
  ...viewer,
});

export const supervisorPageShape = z.strictObject({
  supervisors: z.array(supervisorShape),
  workers: z.array(workerShape),
  schedulerDisplayResource: z.boolean(),
  ...viewer,
});

export const topologyWorkersShape = z.strictObject({
  hostPortList: z.array(z.strictObject({ host: z.string(), port: integer })),
  ...viewer,
});

export const linksElsewhereShape = {
  "bugtracker-url": z.string().nullable(),
  "central-log-url": z.string().nullable(),
};

export const clusterSummaryShape = z.strictObject({
  user: z.string().nullable(),
  stormVersion: z.string(),
  stormVersionInfo: z.strictObject({ version: z.string() }),
  supervisors: integer,
  topologies: integer,
  slotsTotal: integer,
  slotsUsed: integer,
  slotsFree: integer,
  executorsTotal: integer,
  tasksTotal: integer,
  schedulerDisplayResource: z.boolean(),
  totalMem: z.number(),
  totalCpu: z.number(),
  availMem: z.number(),
  availCpu: z.number(),
  fragmentedMem: z.number(),
  fragmentedCpu: z.number(),
  memAssignedPercentUtil: z.string(),
  cpuAssignedPercentUtil: z.string(),
  availGenerics: z.string(),
  totalGenerics: z.string(),
  ...linksElsewhereShape,
});

const nimbusShape = z.strictObject({
  host: z.string(),
  port: z.union([integer, z.string()]),
  status: z.enum(["Leader", "Not a Leader", "Offline"]),
  nimbusUpTime: z.string(),
  nimbusUpTimeSeconds: z.union([integer, z.string()]),
  nimbusLogLink: z.string(),
  version: z.string(),
});

export const nimbusSummaryShape = z.strictObject({ nimbuses: z.array(nimbusShape) });

export const ensembleShape = z.strictObject({
  members: z.array(
    z.strictObject({
      server: z.string(),
      mode: z.string(),
      zxid: z.string().nullable(),
      connections: integer.nullable(),
    }),
  ),
});

export const nodesShape = z.strictObject({
  /** `name` is the node's name, such as `node2`. `host` is the address that identifies the node in other responses. */
  nodes: z.array(z.strictObject({ name: z.string(), host: z.string() })),
});

export const sessionsShape = z.strictObject({
  /** Null if the ZooKeeper servers do not report their sessions. */
  sessions: z
    .array(
      z.strictObject({
        id: z.string(),
        server: z.string(),
        client: z.string(),
        timeoutMs: integer,
        ephemerals: z.array(z.string()),
      }),
    )
    .nullable(),
});

/** Each event has the same form as in the event stream. */
export const eventsShape = z.strictObject({ events: z.array(z.record(z.string(), z.unknown())) });

export const logsShape = z.strictObject({
  /** The hosts whose logs are missing because they were unreachable. */
  unreachable: z.array(z.string()),
  logs: z.array(
    z.strictObject({
      host: z.string(),
      name: z.string(),
      isDaemon: z.boolean(),
      size: integer,
      modifiedMs: z.number(),
      link: z.string(),
    }),
  ),
});

export const znodeShape = z.strictObject({
  znode: z
    .strictObject({
      path: z.string(),
      children: z.array(z.string()),
      encoding: z.string(),
      data: z.unknown(),
      stat: z.record(z.string(), z.union([z.string(), integer])),
    })
    .nullable(),
});

const tupleShape = z.strictObject({
  id: z.string(),
  anchors: z.array(z.string()),
  component: z.string(),
  task: integer,
  stream: z.string(),
  toComponent: z.string(),
  toTask: integer,
  values: z.string(),
  worker: z.string().nullable(),
  emittedMs: z.number(),
  executedMs: z.number().nullable(),
  settled: z.enum(["acked", "failed"]).nullable(),
  settledMs: z.number().nullable(),
});

export const treesShape = z.strictObject({
  trees: z.array(
    z.strictObject({
      root: z.string(),
      component: z.string(),
      task: integer,
      messageId: z.string(),
      worker: z.string(),
      startMs: z.number(),
      end: z.enum(["completed", "tree-failed"]).nullable(),
      endMs: z.number().nullable(),
      tuples: z.array(tupleShape),
    }),
  ),
});

export const callShape = z.strictObject({
  functionName: patternString(/^.{1,256}$/, "the name of a function"),
  args: z.string(),
});

export const resultShape = z.strictObject({ result: z.string(), ms: z.number() });
