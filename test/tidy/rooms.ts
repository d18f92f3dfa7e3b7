/**
 * The rooms of the code, and which rooms each may import. docs/architecture.md has the same table with the reasons, and a test compares the
 * two.
 */

export interface Room {
  /** A folder, or a file if the room has only one. */
  readonly path: string;
  /** The rooms that it may import, by the last part of their path. */
  readonly mayImport: readonly string[];
  /** The files that other rooms may import. */
  readonly doors: readonly string[];
}

export const rooms: readonly Room[] = [
  { path: "src/language", mayImport: [], doors: ["index.ts"] },
  { path: "src/base", mayImport: ["language"], doors: ["index.ts", "runtime/real/machine.ts"] },
  { path: "src/topology", mayImport: ["base"], doors: ["index.ts", "topology-id.ts"] },
  { path: "src/conf", mayImport: ["base", "topology"], doors: ["index.ts"] },
  {
    path: "src/wire",
    mayImport: ["base"],
    doors: [
      "http/index.ts",
      "multilang/index.ts",
      "thrift/index.ts",
      "tuple/index.ts",
      "zookeeper/index.ts",
      "zookeeper/quorum/index.ts",
    ],
  },
  { path: "src/rpc", mayImport: ["base", "wire"], doors: ["index.ts"] },
  { path: "src/zookeeper", mayImport: ["base", "wire", "metrics", "http"], doors: ["index.ts"] },
  { path: "src/state", mayImport: ["base", "topology", "wire", "zookeeper"], doors: ["index.ts"] },
  { path: "src/schedule", mayImport: ["base", "topology"], doors: ["index.ts"] },
  {
    path: "src/client",
    mayImport: ["base", "topology", "conf", "wire", "rpc"],
    doors: ["index.ts", "ui-api/index.ts", "ui-picture.ts"],
  },
  {
    path: "src/multilang",
    mayImport: ["base", "topology", "wire", "executor"],
    doors: ["index.ts", "child/index.ts"],
  },
  {
    path: "src/flux",
    mayImport: ["base", "language", "topology", "conf", "multilang", "stateful"],
    doors: ["index.ts"],
  },
  {
    path: "src/code",
    mayImport: ["base", "language", "topology", "wire", "multilang", "flux"],
    doors: ["index.ts"],
  },
  {
    path: "src/nimbus",
    mayImport: ["base", "topology", "conf", "wire", "rpc", "state", "code", "schedule", "metrics", "http"],
    doors: ["index.ts"],
  },
  { path: "src/metrics", mayImport: ["base"], doors: ["index.ts"] },
  { path: "src/http", mayImport: ["base", "wire"], doors: ["index.ts"] },
  { path: "src/coordination", mayImport: ["base", "topology"], doors: ["index.ts"] },
  { path: "src/connectors", mayImport: ["base", "topology"], doors: ["index.ts"] },
  { path: "src/stateful", mayImport: ["base", "topology", "coordination"], doors: ["index.ts"] },
  {
    path: "src/trident",
    mayImport: ["base", "topology", "coordination", "drpc", "stateful", "connectors"],
    doors: ["index.ts"],
  },
  {
    path: "src/drpc",
    mayImport: ["base", "topology", "conf", "wire", "rpc", "metrics", "http", "coordination"],
    doors: ["index.ts", "topology/index.ts"],
  },
  { path: "src/transport", mayImport: ["base", "wire"], doors: ["index.ts"] },
  { path: "src/executor", mayImport: ["base", "topology"], doors: ["index.ts"] },
  {
    path: "src/worker",
    mayImport: [
      "base",
      "topology",
      "conf",
      "wire",
      "rpc",
      "client",
      "state",
      "code",
      "transport",
      "executor",
      "metrics",
      "http",
    ],
    doors: ["index.ts", "cluster/index.ts"],
  },
  {
    path: "src/local",
    mayImport: ["base", "topology", "code", "executor", "transport", "worker"],
    doors: ["index.ts"],
  },
  {
    path: "src/index.ts",
    mayImport: [
      "base",
      "topology",
      "client",
      "code",
      "coordination",
      "drpc",
      "executor",
      "local",
      "multilang",
      "stateful",
      "connectors",
    ],
    doors: ["index.ts"],
  },
  {
    path: "src/submit",
    mayImport: ["base", "language", "topology", "conf", "wire", "client", "code", "provision"],
    doors: ["index.ts", "apache.ts"],
  },
  {
    path: "src/java",
    mayImport: [
      "base",
      "language",
      "topology",
      "conf",
      "wire",
      "rpc",
      "zookeeper",
      "state",
      "client",
      "nimbus",
      "local",
      "submit",
      "provision",
    ],
    doors: ["index.ts", "local/index.ts", "worker/index.ts", "daemon/index.ts", "java-exception.ts"],
  },
  {
    path: "src/supervisor",
    mayImport: ["base", "conf", "wire", "state", "rpc", "client", "metrics", "http", "java"],
    doors: ["index.ts"],
  },
  {
    path: "src/simulate",
    mayImport: [
      "base",
      "language",
      "topology",
      "conf",
      "wire",
      "zookeeper",
      "client",
      "code",
      "nimbus",
      "transport",
      "executor",
      "worker",
      "supervisor",
    ],
    doors: ["index.ts", "playground/messages.ts"],
  },
  { path: "src/logviewer", mayImport: ["base", "http"], doors: ["index.ts"] },
  {
    path: "src/ui",
    mayImport: ["base", "conf", "wire", "http", "logviewer", "metrics", "zookeeper", "state", "client", "connectors"],
    doors: ["index.ts"],
  },
  { path: "src/page", mayImport: ["client", "language", "simulate"], doors: [] },
  {
    path: "src/tui",
    mayImport: ["base", "conf", "language", "client", "provision", "engine", "class"],
    doors: ["wizard/index.ts", "dashboard/index.ts", "class/index.ts"],
  },
  { path: "src/plot", mayImport: ["base", "language", "client", "tui"], doors: ["index.ts"] },
  {
    path: "provision/migrate",
    mayImport: [
      "base",
      "language",
      "topology",
      "conf",
      "wire",
      "state",
      "client",
      "code",
      "nimbus",
      "submit",
      "java",
      "provision",
      "doctor",
    ],
    doors: ["index.ts"],
  },
  { path: "provision/bundle", mayImport: ["base", "language", "provision"], doors: ["index.ts"] },
  {
    path: "provision",
    mayImport: ["base", "language", "conf", "wire", "zookeeper", "rpc", "state"],
    doors: ["index.ts"],
  },
  {
    path: "src/doctor",
    mayImport: [
      "base",
      "topology",
      "conf",
      "wire",
      "rpc",
      "zookeeper",
      "state",
      "client",
      "language",
      "provision",
      "java",
    ],
    doors: ["index.ts", "preflight.ts"],
  },
  {
    path: "src/cli",
    mayImport: [
      "base",
      "topology",
      "conf",
      "wire",
      "rpc",
      "http",
      "zookeeper",
      "state",
      "client",
      "schedule",
      "flux",
      "code",
      "nimbus",
      "drpc",
      "ui",
      "transport",
      "executor",
      "multilang",
      "worker",
      "local",
      "stateful",
      "connectors",
      "trident",
      "submit",
      "java",
      "supervisor",
      "simulate",
      "provision",
      "bundle",
      "migrate",
      "doctor",
      "language",
      "tui",
      "plot",
      "engine",
      "class",
      "checker",
      "labs",
    ],
    doors: ["index.ts"],
  },
  {
    path: "labs/engine",
    mayImport: ["base", "language", "conf", "client", "provision"],
    doors: ["index.ts", "new-project.ts"],
  },
  { path: "labs/class", mayImport: ["base", "language", "engine"], doors: ["index.ts"] },
  { path: "labs/checker", mayImport: ["base", "language", "engine"], doors: ["index.ts"] },
  {
    path: "labs",
    mayImport: ["index.ts", "trident", "conf", "client", "schedule", "simulate", "zookeeper", "engine", "checker"],
    doors: ["lab-table.ts", "part-table.ts"],
  },
];

/** Folders that are not rooms. They may import every room. */
export const outbuildings = ["bench", "scripts", "test"] as const;

export function roomOf(path: string): Room | undefined {
  return rooms.find((room) => path === room.path || path.startsWith(`${room.path}/`));
}

/** Returns the name that `mayImport` uses. */
export function nameOf(room: Room): string {
  return room.path.slice(room.path.lastIndexOf("/") + 1);
}

/** Besides its doors, each room shows its error codes. They are texts alone, so that `src/cli` can read all of them and load no room. */
export function isDoor(room: Room, path: string): boolean {
  const isShown = path === room.path || path.endsWith("/error-codes.ts");
  return isShown || room.doors.some((door) => path === `${room.path}/${door}`);
}

/** Tests of one room, and benchmarks of single functions, may import its inner files. Tests of the whole program may not. */
export function looksInside(path: string, room: Room): boolean {
  if (path.startsWith("bench/micro/")) return true;
  return ["unit", "contract", "sim", "scenarios"].some((kind) => path.startsWith(`test/${kind}/${nameOf(room)}/`));
}
