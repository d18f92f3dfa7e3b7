/**
 * The modules of the code, and which modules each may import. docs/architecture.md has the same table with the reasons, and a test compares
 * the two.
 */

export interface Module {
  /** A folder, or a file if the module has only one. */
  readonly path: string;
  /** The modules that it may import, by the last part of their path. */
  readonly mayImport: readonly string[];
  /** The files that other modules may import. */
  readonly entryPoints: readonly string[];
}

// biome-ignore format: a line for each name would make this file too long
export const modules: readonly Module[] = [
  { path: "src/platform/i18n", mayImport: [], entryPoints: ["index.ts"] },
  { path: "src/platform/base", mayImport: ["i18n"], entryPoints: ["index.ts", "paths.ts", "tar.ts", "zip.ts", "zip-archive.ts"] },
  {
    path: "src/runtime",
    mayImport: ["base", "i18n"],
    entryPoints: ["index.ts", "real/machine.ts", "real/foreign-code.ts", "simulated/index.ts"],
  },
  {
    path: "src/platform/wire",
    mayImport: ["base", "i18n"],
    entryPoints: [
      "http/index.ts", "multilang/index.ts", "thrift/index.ts", "tuple/index.ts", "zookeeper/index.ts",
      "zookeeper/quorum/index.ts",
    ],
  },
  { path: "src/network/rpc", mayImport: ["base", "runtime", "i18n", "wire"], entryPoints: ["index.ts"] },
  { path: "src/network/metrics", mayImport: ["base", "runtime"], entryPoints: ["index.ts"] },
  { path: "src/network/http", mayImport: ["base", "runtime", "wire"], entryPoints: ["index.ts"] },
  { path: "src/tools", mayImport: ["base", "runtime", "i18n"], entryPoints: ["index.ts"] },
  { path: "src/zookeeper", mayImport: ["base", "runtime", "i18n", "wire", "metrics", "http"], entryPoints: ["index.ts"] },
  { path: "src/storm/topology", mayImport: ["base", "runtime", "i18n"], entryPoints: ["index.ts", "topology-id.ts", "states.ts"] },
  { path: "src/storm/conf", mayImport: ["base", "runtime", "i18n", "topology"], entryPoints: ["index.ts", "worker-memory.ts"] },
  { path: "src/storm/cluster-state", mayImport: ["base", "runtime", "i18n", "topology", "wire", "zookeeper"], entryPoints: ["index.ts"] },
  { path: "src/storm/scheduler", mayImport: ["base", "runtime", "topology"], entryPoints: ["index.ts"] },
  {
    path: "src/storm/client",
    mayImport: ["base", "runtime", "i18n", "topology", "conf", "wire", "rpc"],
    entryPoints: ["index.ts", "ui-api/index.ts", "ui-snapshot.ts"],
  },
  {
    path: "src/storm/results",
    mayImport: ["base", "runtime", "i18n", "wire", "rpc", "client"],
    entryPoints: ["index.ts", "format.ts", "values.ts"],
  },
  {
    path: "src/storm/multilang",
    mayImport: ["base", "runtime", "i18n", "topology", "wire", "executor"],
    entryPoints: ["index.ts", "child/index.ts"],
  },
  {
    path: "src/storm/user-code",
    mayImport: ["base", "runtime", "i18n", "topology", "wire", "multilang", "flux"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/storm/nimbus",
    mayImport: ["base", "runtime", "i18n", "topology", "conf", "wire", "rpc", "cluster-state", "user-code", "scheduler", "metrics", "http"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/storm/drpc",
    mayImport: ["base", "runtime", "topology", "conf", "wire", "rpc", "metrics", "http", "coordination"],
    entryPoints: ["index.ts", "topology/index.ts"],
  },
  { path: "src/storm/transport", mayImport: ["base", "runtime", "wire"], entryPoints: ["index.ts"] },
  { path: "src/storm/savepoint", mayImport: ["base", "runtime", "topology", "conf", "wire", "client"], entryPoints: ["index.ts"] },
  { path: "src/storm/executor", mayImport: ["base", "runtime", "i18n", "topology", "savepoint"], entryPoints: ["index.ts"] },
  {
    path: "src/storm/worker",
    mayImport: [
      "base", "runtime", "i18n", "topology", "conf", "wire", "rpc", "client", "results", "cluster-state", "user-code",
      "transport", "executor", "metrics", "http",
    ],
    entryPoints: ["index.ts", "cluster/index.ts", "component-worker.ts"],
  },
  {
    path: "src/storm/local",
    mayImport: ["base", "runtime", "i18n", "topology", "user-code", "executor", "transport", "worker"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/storm/submit",
    mayImport: [
      "base", "runtime", "i18n", "topology", "conf", "wire", "client", "cluster-state", "savepoint", "user-code", "tools", "stateful",
    ],
    entryPoints: ["index.ts", "apache.ts"],
  },
  { path: "src/storm/dev", mayImport: ["base", "runtime", "conf", "client", "submit"], entryPoints: ["index.ts"] },
  {
    path: "src/storm/java",
    mayImport: [
      "base", "runtime", "i18n", "topology", "conf", "wire", "rpc", "zookeeper", "cluster-state", "client", "nimbus", "local",
      "submit", "user-code", "tools",
    ],
    entryPoints: [
      "index.ts", "local/index.ts", "program/index.ts", "sources/index.ts", "worker/index.ts", "daemon/index.ts",
      "java-exception.ts",
    ],
  },
  {
    path: "src/storm/supervisor",
    mayImport: ["base", "runtime", "i18n", "conf", "wire", "cluster-state", "rpc", "client", "results", "metrics", "http", "java"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/storm/flux",
    mayImport: ["base", "runtime", "i18n", "topology", "conf", "multilang", "stateful"],
    entryPoints: ["index.ts"],
  },
  { path: "src/storm/coordination", mayImport: ["base", "runtime", "topology"], entryPoints: ["index.ts"] },
  { path: "src/extensions/connectors", mayImport: ["base", "runtime", "i18n", "topology"], entryPoints: ["index.ts"] },
  {
    path: "src/storm/stateful",
    mayImport: ["base", "runtime", "i18n", "topology", "coordination"],
    entryPoints: ["index.ts", "identity/index.ts"],
  },
  {
    path: "src/extensions/trident",
    mayImport: ["base", "runtime", "i18n", "topology", "coordination", "drpc", "stateful", "connectors"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/index.ts",
    mayImport: [
      "base", "topology", "client", "user-code", "coordination", "drpc", "executor", "local", "multilang", "stateful",
      "connectors", "topology-check",
    ],
    entryPoints: ["index.ts"],
  },
  { path: "src/web/logviewer", mayImport: ["base", "runtime", "http"], entryPoints: ["index.ts"] },
  {
    path: "src/web/ui",
    mayImport: [
      "base", "runtime", "conf", "wire", "http", "logviewer", "metrics", "zookeeper", "cluster-state", "client", "results",
      "connectors",
    ],
    entryPoints: ["index.ts"],
  },
  { path: "src/web/page", mayImport: ["client", "i18n", "simulation"], entryPoints: [] },
  { path: "src/web/docs", mayImport: ["base", "runtime", "i18n", "http"], entryPoints: ["index.ts"] },
  { path: "src/web/plot", mayImport: ["base", "i18n", "client", "tui"], entryPoints: ["index.ts"] },
  {
    path: "provision/migrate",
    mayImport: [
      "base", "runtime", "i18n", "topology", "conf", "wire", "cluster-state", "client", "user-code", "nimbus", "savepoint",
      "submit", "java", "tools", "provision", "doctor", "stateful",
    ],
    entryPoints: ["index.ts"],
  },
  { path: "provision/bundle", mayImport: ["base", "runtime", "i18n", "tools", "provision"], entryPoints: ["index.ts"] },
  {
    path: "provision/doctor",
    mayImport: [
      "base", "runtime", "topology", "conf", "wire", "rpc", "zookeeper", "cluster-state", "client", "i18n", "tools", "provision",
      "java",
    ],
    entryPoints: ["index.ts", "preflight.ts"],
  },
  {
    path: "provision",
    mayImport: [
      "base", "runtime", "i18n", "topology", "conf", "wire", "zookeeper", "rpc", "cluster-state", "results", "tools", "stateful",
      "connectors",
    ],
    entryPoints: ["index.ts", "machine/managed-process.ts", "processes/probe-data.ts"],
  },
  {
    path: "src/teaching/simulation",
    mayImport: [
      "base", "runtime", "i18n", "topology", "conf", "wire", "zookeeper", "client", "user-code", "nimbus", "transport",
      "executor", "worker", "supervisor",
    ],
    entryPoints: ["index.ts", "playground/messages.ts"],
  },
  {
    path: "src/teaching/scenarios",
    mayImport: ["base", "runtime", "i18n", "topology", "wire", "zookeeper", "local", "coordination", "drpc", "trident", "simulation"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/teaching/lab-engine",
    mayImport: ["base", "runtime", "i18n", "conf", "client", "tools", "provision"],
    entryPoints: ["index.ts", "new-project.ts"],
  },
  { path: "src/teaching/classroom", mayImport: ["base", "runtime", "i18n", "lab-engine"], entryPoints: ["index.ts"] },
  { path: "src/teaching/checker", mayImport: ["base", "runtime", "i18n", "lab-engine"], entryPoints: ["index.ts"] },
  {
    path: "src/teaching/topology-check",
    mayImport: [
      "stateful", "base", "runtime", "i18n", "topology", "results", "user-code", "transport", "executor", "worker", "drpc",
      "local", "java", "tools", "checker",
    ],
    entryPoints: ["index.ts", "published.ts", "node/check-process.ts", "java/index.ts"],
  },
  {
    path: "src/teaching/homework",
    mayImport: ["base", "runtime", "i18n", "conf", "results", "user-code", "tools", "lab-engine", "checker", "topology-check"],
    entryPoints: ["index.ts", "grading/index.ts"],
  },
  { path: "src/lab.ts", mayImport: ["lab-engine"], entryPoints: ["lab.ts"] },
  {
    path: "labs",
    mayImport: ["index.ts", "trident", "conf", "client", "scheduler", "simulation", "zookeeper", "lab.ts", "checker"],
    entryPoints: ["lab-table.ts", "part-table.ts"],
  },
  {
    path: "src/tui",
    mayImport: ["base", "runtime", "conf", "i18n", "client", "results", "tools", "provision", "lab-engine", "classroom"],
    entryPoints: ["wizard/index.ts", "dashboard/index.ts", "class/index.ts"],
  },
  {
    path: "src/cli",
    mayImport: [
      "base", "runtime", "topology", "conf", "wire", "rpc", "http", "zookeeper", "cluster-state", "client", "results",
      "scheduler", "flux", "user-code", "nimbus", "drpc", "ui", "transport", "executor", "multilang", "worker", "local",
      "stateful", "connectors", "trident", "savepoint", "submit", "dev", "java", "supervisor", "simulation", "scenarios", "tools",
      "provision", "bundle", "migrate", "doctor", "i18n", "tui", "plot", "docs", "lab-engine", "homework", "classroom", "checker",
      "topology-check", "labs",
    ],
    entryPoints: ["index.ts"],
  },
];

/** Folders that are not modules. They may import every module. */
export const toolFolders = ["bench", "scripts", "test"] as const;

export function findModule(path: string): Module | undefined {
  return modules.find((module) => path === module.path || path.startsWith(`${module.path}/`));
}

/** Returns the name that `mayImport` uses. */
export function getModuleName(module: Module): string {
  return module.path.slice(module.path.lastIndexOf("/") + 1);
}

/**
 * Besides its entry points, each module shows its error codes. They are texts alone, so that `src/cli` can read all of them and load no
 * module.
 */
export function isEntryPoint(module: Module, path: string): boolean {
  const isShown = path === module.path || path.endsWith("/error-codes.ts");
  return isShown || module.entryPoints.some((entryPoint) => path === `${module.path}/${entryPoint}`);
}

/** Tests of one module, and benchmarks of single functions, may import its inner files. Tests of the whole program may not. */
export function canImportInternals(path: string, module: Module): boolean {
  if (path.startsWith("bench/micro/")) return true;
  const folder = module.path.replace(/^src\//, "");
  return ["unit", "contract", "sim", "scenarios"].some((kind) => path.startsWith(`test/${kind}/${folder}/`));
}
