/** The dashboard's model of a cluster at one moment: three nodes, a word count and an error. */
import { getEdgeKey } from "../../../src/storm/client/index.ts";
import { buildClassViews } from "../../../src/tui/class/class-views.ts";
import { getBoardTranslator } from "../../../src/tui/class/index.ts";
import { type ClusterModel, createEmptyModel } from "../../../src/tui/dashboard/model.ts";
import { createClass } from "./recorded-board.ts";

const counts = { emitted: 2171, transferred: 2171, acked: 2151, failed: 0 };
const atMs = Date.UTC(2026, 10, 25, 21, 36, 17);
const id = "word-count-1-1795642576";
const address = (host: string, port: number) => ({ host, port });

function createDaemon(title: string, number: number, node: number, mode: string | null = null) {
  const role = title.toLowerCase();
  return { id: `${role}${number}`, role, title, node: `node${node}`, host: `127.0.0.${node}`, mode, isUp: true };
}

/** These are three minutes of a curve, with a gap after a worker has ended. */
const timesMs = Array.from({ length: 36 }, (_, index) => atMs - (35 - index) * 5000);
const createCurve = (level: number) =>
  timesMs.map((_, index) => (index === 24 || index === 25 ? 0 : level * (0.8 + (index % 5) / 20)));

/** The responses have only the fields that the dashboard reads. */
export const recordedModel = {
  ...createEmptyModel({
    cluster: "classroom",
    url: "http://127.0.0.1:8080",
    nodes: [1, 2, 3].map((n) => ({ name: `node${n}`, host: `127.0.0.${n}` })),
  }),
  connection: "live",
  lastReceivedMs: atMs,
  nowMs: atMs + 1000,
  snapshot: {
    leader: address("127.0.0.1", 6627),
    nimbuses: [address("127.0.0.1", 6627)],
    supervisors: [
      { id: "s2", host: "127.0.0.2", slots: 4 },
      { id: "s3", host: "127.0.0.3", slots: 4 },
    ],
    topologies: [
      {
        id,
        name: "word-count",
        status: "ACTIVE",
        slots: [address("127.0.0.2", 6700), address("127.0.0.3", 6700)],
        liveWorkers: [address("127.0.0.2", 6700), address("127.0.0.3", 6700)],
      },
    ],
  },
  events: [
    { seq: 3, atMs, event: "worker-started", id, slot: address("127.0.0.3", 6700) },
    { seq: 2, atMs, event: "topology-scheduled", id, addedSlots: [address("127.0.0.3", 6700)], removedSlots: [] },
    {
      seq: 1,
      atMs: atMs - 1000,
      event: "error",
      id,
      component: "split",
      error: "no such word: \u001b[31m汉",
      slot: null,
    },
  ],
  commands: [{ id: 1, atMs, text: "storm-lab fault list", exitCode: 0, output: [{ text: "no faults", atMs }] }],
  health: {
    starting: [],
    drpcFunctions: [],
    daemons: [
      ...[1, 2, 3].map((n) => createDaemon("ZooKeeper", n, n, n === 2 ? "leader" : "follower")),
      createDaemon("nimbus", 1, 1, "leader"),
      ...[1, 2].map((n) => createDaemon("supervisor", n, n + 1)),
      createDaemon("DRPC", 1, 1),
      createDaemon("UI", 1, 1),
    ],
    problems: [],
  },
  supervisors: [2, 3].map((n) => ({
    id: `s${n}`,
    host: `127.0.0.${n}`,
    uptime: "5m 2s",
    slotsTotal: 4,
    slotsUsed: 1,
    blacklisted: false,
  })),
  topologies: [
    {
      id,
      name: "word-count",
      status: "ACTIVE",
      uptime: "2m 1s",
      uptimeSeconds: 121,
      workersTotal: 2,
      executorsTotal: 10,
      tasksTotal: 10,
      schedulerInfo: "Fully Scheduled",
    },
  ],
  loads: new Map([[id, { latencyMs: "101.9", busiest: { bolt: "split", capacity: 0.912 } }]]),
  members: [1, 2, 3].map((n) => ({
    server: `127.0.0.1:${8000 + n}`,
    mode: n === 2 ? "leader" : "follower",
    zxid: "0x100000055",
    connections: n,
  })),
  sessions: [
    { id: "0x2a284010dab0001", server: "127.0.0.1:8002", client: "127.0.0.1:60482", timeoutMs: 5000, ephemerals: [] },
    {
      id: "0x1a284010dc30001",
      server: "127.0.0.1:8001",
      client: "127.0.0.1:53568",
      timeoutMs: 5000,
      ephemerals: ["/storm/nimbuses/127.0.0.1:6627", "/storm/leader-lock/_c_1-latch-0000000000"],
    },
    {
      id: "0x3a284010d6f0001",
      server: "127.0.0.1:8003",
      client: "127.0.0.1:47486",
      timeoutMs: 30_000,
      ephemerals: ["/storm/supervisors/s2"],
    },
  ],
  topology: {
    id,
    name: "word-count",
    status: "ACTIVE",
    uptime: "2m 1s",
    uptimeSeconds: 121,
    workersTotal: 2,
    executorsTotal: 10,
    tasksTotal: 10,
    schedulerInfo: null,
    msgTimeout: 30,
    configuration: {},
    isJava: true,
    debug: false,
    topologyStats: [],
    spouts: [
      {
        ...counts,
        spoutId: "spout",
        executors: 2,
        tasks: 2,
        lastError: "",
        errorLapsedSecs: null,
        completeLatency: "101.9",
      },
    ],
    bolts: [
      {
        ...counts,
        boltId: "split",
        executors: 3,
        tasks: 3,
        lastError: "no such word",
        errorLapsedSecs: 9,
        capacity: "0.912",
        executeLatency: "1.1",
        processLatency: "1.2",
        executed: 2100,
      },
      {
        ...counts,
        boltId: "count",
        executors: 5,
        tasks: 5,
        lastError: "",
        errorLapsedSecs: null,
        capacity: "0.010",
        executeLatency: "0.1",
        processLatency: "0.2",
        executed: 9100,
      },
    ],
    workers: [],
  },
  graph: {
    count: { ":type": "bolt", ":inputs": [{ ":component": "split", ":stream": "default", ":grouping": "fields" }] },
    split: { ":type": "bolt", ":inputs": [{ ":component": "spout", ":stream": "default", ":grouping": "shuffle" }] },
    spout: { ":type": "spout", ":inputs": [] },
  },
  rates: new Map([
    [getEdgeKey("spout", "default", "split"), 378],
    [getEdgeKey("split", "default", "count"), 12_345],
  ]),
  curves: {
    stepMs: 5000,
    timesMs,
    components: ["spout", "split", "count"].map((name) => ({
      id: name,
      tuplesPerSecond: createCurve(name === "count" ? 12_345 : 378),
      latencyMs: createCurve(name === "spout" ? 101.9 : 1.1),
      capacity: createCurve(0.9),
    })),
    marks: [{ atMs: atMs - 58_000, kind: "worker-ended" }],
  },
  results: {
    id,
    tables: [
      {
        ...{ name: "counts", text: null, total: "12", size: 3, isCut: false, head: [] },
        rows: Object.entries({ the: 6, cow: 4, moon: 2 }).map(([word, count]) => ({
          cells: [word, `${count}`],
          share: count / 6,
        })),
      },
    ],
    printed: [],
    notes: [],
  },
  component: {
    id: "split",
    name: "word-count",
    componentType: "bolt",
    executors: 3,
    tasks: 3,
    topologyId: id,
    boltStats: [
      {
        ...counts,
        window: "600",
        windowPretty: "10m 0s",
        capacity: "0.912",
        executeLatency: "1.1",
        processLatency: "1.2",
        executed: 2100,
      },
    ],
    outputStats: [],
    executorStats: [
      {
        ...counts,
        id: "[2-2]",
        host: "127.0.0.2",
        port: 6700,
        uptime: "2m 1s",
        executed: 2100,
        capacity: "0.912",
        executeLatency: "1.1",
        processLatency: "1.2",
      },
    ],
    componentErrors: [
      { time: 1, error: "no such word: 汉\n at split", errorHost: "127.0.0.2", errorPort: 6700, errorLapsedSecs: 9 },
    ],
  },
  znode: {
    path: "/",
    children: ["storm", "zookeeper"],
    encoding: "utf8",
    data: "汉字",
    stat: { version: 3, numChildren: 2, dataLength: 6, ephemeralOwner: "0x0", mtime: "2026-11-25" },
  },
  logs: [{ host: "127.0.0.1", name: "nimbus.log", isDaemon: true, size: 1480, modifiedMs: 1 }],
  classViews: buildClassViews(createClass(30), getBoardTranslator("en")),
  lab: {
    labs: [
      { number: 1, title: "Five minutes", minutes: 5, state: "working", language: "typescript" },
      { number: 2, title: "The word count and its traps", minutes: 25, state: "new", language: "typescript" },
    ],
    activeLab: {
      isJava: false,
      number: 1,
      title: "Five minutes",
      folder: "lab-1-five-minutes",
      steps: [true, false, false, false, false, false],
      step: 2,
      startedMs: 0,
      editedMs: 0,
      files: ["count-bolt.ts", "topology.ts"],
      stepFiles: ["topology.ts"],
      newFile: null,
      stepStartedMs: 1000,
      answeredMs: 0,
      topologies: ["five-minutes"],
      submission: null,
      stepTitle: "Count words on it",
      checkedMs: null,
      page: {
        intro: [],
        task: [
          {
            kind: "markdown",
            text: [
              "A topology is a program for the cluster: a spout (the source) and bolts (the",
              "work). In this lab's folder one lies ready, `topology.ts`. Go into the folder,",
              "and put it onto the cluster:\n\n    storm-lab submit topology.ts",
            ].join("\n"),
          },
        ],
        diagram: [],
        hints: [],
        explanation: [],
        prediction: [],
        result: {
          verdict: "notYet",
          fields: [
            { name: "expected", text: "five-minutes runs on 2 workers and counts" },
            { name: "seen", text: "no topology five-minutes runs" },
            { name: "look", text: "storm-lab list   storm-lab open" },
          ],
        },
      },
      isDone: false,
      canAdvance: false,
      canSkip: false,
      isWatched: true,
      choices: [],
    },
  },
  logLines: ["2026-11-25 INFO one", "2026-11-25 ERROR two", "2026-11-25 WARN three"],
} as unknown as ClusterModel;
