/**
 * The rooms of the code, and which rooms each may import. docs/architecture.md has the same table with the reasons, and a test compares the
 * two.
 */

export interface Module {
  /** A folder, or a file if the room has only one. */
  readonly path: string;
  /** The rooms that it may import, by the last part of their path. */
  readonly mayImport: readonly string[];
  /** The files that other rooms may import. */
  readonly entryPoints: readonly string[];
}

export const modules: readonly Module[] = [
  { path: "src/language", mayImport: [], entryPoints: ["index.ts"] },
  { path: "src/base", mayImport: ["language"], entryPoints: ["index.ts", "runtime/real/machine.ts"] },
  { path: "src/topology", mayImport: ["base"], entryPoints: ["index.ts", "topology-id.ts"] },
  { path: "src/conf", mayImport: ["base", "topology"], entryPoints: ["index.ts"] },
  {
    path: "src/wire",
    mayImport: ["base"],
    entryPoints: [
      "http/index.ts",
      "multilang/index.ts",
      "thrift/index.ts",
      "tuple/index.ts",
      "zookeeper/index.ts",
      "zookeeper/quorum/index.ts",
    ],
  },
  { path: "src/rpc", mayImport: ["base", "wire"], entryPoints: ["index.ts"] },
  { path: "src/zookeeper", mayImport: ["base", "wire", "metrics", "http"], entryPoints: ["index.ts"] },
  { path: "src/state", mayImport: ["base", "topology", "wire", "zookeeper"], entryPoints: ["index.ts"] },
  { path: "src/schedule", mayImport: ["base", "topology"], entryPoints: ["index.ts"] },
  {
    path: "src/client",
    mayImport: ["base", "topology", "conf", "wire", "rpc"],
    entryPoints: ["index.ts", "ui-api/index.ts", "ui-picture.ts"],
  },
  {
    path: "src/multilang",
    mayImport: ["base", "topology", "wire", "executor"],
    entryPoints: ["index.ts", "child/index.ts"],
  },
  {
    path: "src/flux",
    mayImport: ["base", "language", "topology", "conf", "multilang", "stateful"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/code",
    mayImport: ["base", "language", "topology", "wire", "multilang", "flux"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/nimbus",
    mayImport: ["base", "topology", "conf", "wire", "rpc", "state", "code", "schedule", "metrics", "http"],
    entryPoints: ["index.ts"],
  },
  { path: "src/metrics", mayImport: ["base"], entryPoints: ["index.ts"] },
  { path: "src/http", mayImport: ["base", "wire"], entryPoints: ["index.ts"] },
  { path: "src/coordination", mayImport: ["base", "topology"], entryPoints: ["index.ts"] },
  { path: "src/connectors", mayImport: ["base", "topology"], entryPoints: ["index.ts"] },
  { path: "src/stateful", mayImport: ["base", "topology", "coordination"], entryPoints: ["index.ts"] },
  {
    path: "src/trident",
    mayImport: ["base", "topology", "coordination", "drpc", "stateful", "connectors"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/drpc",
    mayImport: ["base", "topology", "conf", "wire", "rpc", "metrics", "http", "coordination"],
    entryPoints: ["index.ts", "topology/index.ts"],
  },
  { path: "src/transport", mayImport: ["base", "wire"], entryPoints: ["index.ts"] },
  { path: "src/executor", mayImport: ["base", "topology"], entryPoints: ["index.ts"] },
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
    entryPoints: ["index.ts", "cluster/index.ts"],
  },
  {
    path: "src/local",
    mayImport: ["base", "topology", "code", "executor", "transport", "worker"],
    entryPoints: ["index.ts"],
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
    entryPoints: ["index.ts"],
  },
  {
    path: "src/submit",
    mayImport: ["base", "language", "topology", "conf", "wire", "client", "code", "provision"],
    entryPoints: ["index.ts", "apache.ts"],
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
    entryPoints: ["index.ts", "local/index.ts", "worker/index.ts", "daemon/index.ts", "java-exception.ts"],
  },
  {
    path: "src/supervisor",
    mayImport: ["base", "conf", "wire", "state", "rpc", "client", "metrics", "http", "java"],
    entryPoints: ["index.ts"],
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
    entryPoints: ["index.ts", "playground/messages.ts"],
  },
  { path: "src/logviewer", mayImport: ["base", "http"], entryPoints: ["index.ts"] },
  {
    path: "src/ui",
    mayImport: ["base", "conf", "wire", "http", "logviewer", "metrics", "zookeeper", "state", "client", "connectors"],
    entryPoints: ["index.ts"],
  },
  { path: "src/page", mayImport: ["client", "language", "simulate"], entryPoints: [] },
  {
    path: "src/tui",
    mayImport: ["base", "conf", "language", "client", "provision", "engine", "class"],
    entryPoints: ["wizard/index.ts", "dashboard/index.ts", "class/index.ts"],
  },
  { path: "src/plot", mayImport: ["base", "language", "client", "tui"], entryPoints: ["index.ts"] },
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
    entryPoints: ["index.ts"],
  },
  { path: "provision/bundle", mayImport: ["base", "language", "provision"], entryPoints: ["index.ts"] },
  {
    path: "provision",
    mayImport: ["base", "language", "conf", "wire", "zookeeper", "rpc", "state"],
    entryPoints: ["index.ts"],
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
    entryPoints: ["index.ts", "preflight.ts"],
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
    entryPoints: ["index.ts"],
  },
  {
    path: "labs/engine",
    mayImport: ["base", "language", "conf", "client", "provision"],
    entryPoints: ["index.ts", "new-project.ts"],
  },
  { path: "labs/class", mayImport: ["base", "language", "engine"], entryPoints: ["index.ts"] },
  { path: "labs/checker", mayImport: ["base", "language", "engine"], entryPoints: ["index.ts"] },
  {
    path: "labs",
    mayImport: ["index.ts", "trident", "conf", "client", "schedule", "simulate", "zookeeper", "engine", "checker"],
    entryPoints: ["lab-table.ts", "part-table.ts"],
  },
];

/** Folders that are not rooms. They may import every room. */
export const outbuildings = ["bench", "scripts", "test"] as const;

export function findModule(path: string): Module | undefined {
  return modules.find((module) => path === module.path || path.startsWith(`${module.path}/`));
}

/** Returns the name that `mayImport` uses. */
export function getModuleName(module: Module): string {
  return module.path.slice(module.path.lastIndexOf("/") + 1);
}

/** Besides its doors, each room shows its error codes. They are texts alone, so that `src/cli` can read all of them and load no room. */
export function isEntryPoint(module: Module, path: string): boolean {
  const isShown = path === module.path || path.endsWith("/error-codes.ts");
  return isShown || module.entryPoints.some((entryPoint) => path === `${module.path}/${entryPoint}`);
}

/** Tests of one room, and benchmarks of single functions, may import its inner files. Tests of the whole program may not. */
export function canImportInternals(path: string, module: Module): boolean {
  if (path.startsWith("bench/micro/")) return true;
  return ["unit", "contract", "sim", "scenarios"].some((kind) =>
    path.startsWith(`test/${kind}/${getModuleName(module)}/`),
  );
}
