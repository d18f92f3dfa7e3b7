/**
 * The modules of the code, and which modules each may import.
 * `npm run docs` writes this table into docs/design/modules.md.
 */
import type { Module } from "./module.ts";
import { teachingModules } from "./teaching-modules.ts";

export type { Module };

// biome-ignore format: a line for each name would make this file too long
export const modules: readonly Module[] = [
  {
    path: "src/platform/i18n",
    job: "English and Chinese message catalogues, and the display width of text on a terminal",
    mayImport: [],
    entryPoints: ["index.ts", "language.ts", "storm-texts.ts"],
  },
  {
    path: "src/platform/base",
    job: "shared utilities: errors, assertions, collections, lossless JSON, paths, shell quoting, tar, zip",
    mayImport: ["i18n"],
    entryPoints: ["index.ts", "highlight.ts", "hint.ts", "paths.ts", "tar.ts", "tar-stream.ts", "wildcards.ts", "yaml.ts", "zip.ts",
      "zip-archive.ts"],
  },
  {
    path: "src/runtime",
    job: "the Runtime: time, network, disks, databases and processes, either real (`real/`) or simulated from a seed (`simulated/`)",
    mayImport: ["base", "i18n"],
    entryPoints: [
      "index.ts", "real/machine.ts", "real/foreign-code.ts", "real/conda-channel.ts", "real/launcher.ts", "real/payload.ts",
      "shared-install-paths.ts", "simulated/index.ts",
    ],
  },
  {
    path: "src/platform/wire",
    job: "codecs, one folder for each protocol: Thrift, ZooKeeper, tuples, multilang, HTTP",
    mayImport: ["base", "i18n"],
    entryPoints: [
      "http/index.ts", "multilang/index.ts", "thrift/index.ts", "tuple/index.ts", "zookeeper/index.ts", "zookeeper/quorum/index.ts",
    ],
  },
  {
    path: "src/network/rpc",
    job: "RPC between daemons: servers and clients for Storm's services over framed Thrift",
    mayImport: ["base", "runtime", "i18n", "wire"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/network/metrics",
    job: "daemon and worker metrics in Prometheus format",
    mayImport: ["base", "runtime"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/network/debugger",
    job: "the ports of Java's and Node's debuggers, behind the Runtime's account check",
    mayImport: ["runtime", "wire", "http"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/network/http",
    job: "an HTTP server on the Runtime's sockets",
    mayImport: ["base", "runtime", "wire"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/software",
    job: "third-party programs on this machine: runs tools, finds Java, downloads from Maven, installs Apache's software (`apache/`) " +
      "and pinned packages (`conda/`)",
    mayImport: ["base", "runtime", "i18n"],
    entryPoints: [
      "index.ts", "apache/given-options.ts", "apache/java-versions.ts", "apache/log-files.ts", "conda/index.ts", "conda/package-archive.ts",
      "executable-format.ts", "javac/index.ts", "lab-folders.ts", "local-runs.ts", "shared-install/index.ts", "standby/index.ts",
    ],
  },
  {
    path: "src/zookeeper",
    job: "a ZooKeeper server (`server/`), and a client that recovers from session expiry (`client/`)",
    mayImport: ["base", "runtime", "i18n", "wire", "metrics", "http"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/services",
    job: "Kafka, Redis and MySQL, one folder each; finds their programs (`programs/`), starts them (`start/`), reads data (`tables/`)",
    mayImport: ["base", "runtime", "i18n", "software", "zookeeper"],
    entryPoints: ["index.ts", "servers.ts", "routes.ts", "loaders.ts", "programs/index.ts", "tables/index.ts", "kafka/client/index.ts",
      "mysql/query.ts", "mysql/session.ts", "start/forward-service.ts"],
  },
  {
    path: "src/java",
    job: "Java support for all commands: compiles a program (`build/`), adapts it to the Storm version (`bridge/`), detects the " +
      "services that it needs (`needs/`), and explains its failures (`diagnose/`)",
    mayImport: ["base", "runtime", "i18n", "software", "services"],
    entryPoints: ["index.ts", "toolchain.ts", "build/index.ts", "diagnose/java-exception.ts", "diagnose/mistakes.ts"],
  },
  {
    path: "src/storm/topology",
    job: "the API for writing topologies: fields, tuples, streams, groupings, spouts, bolts, builder, conf, validation",
    mayImport: ["base", "runtime", "i18n"],
    entryPoints: ["index.ts", "topology-id.ts", "component-names.ts", "states.ts", "watermark-status.ts", "task-evidence.ts"],
  },
  {
    path: "src/storm/conf",
    job: "Storm's configuration keys with their defaults and validation rules; loads storm.yaml",
    mayImport: ["base", "runtime", "i18n", "topology"],
    entryPoints: ["index.ts", "nimbus-addresses.ts", "worker-memory.ts"],
  },
  {
    path: "src/storm/cluster-state",
    job: "typed access to Storm's state in ZooKeeper; the only owner of its paths, the leader latch and the leader's fenced writes",
    mayImport: ["base", "runtime", "i18n", "topology", "wire", "zookeeper"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/storm/scheduler",
    job: "assigns executors to slots, as a pure function of supervisors, topologies and current assignments",
    mayImport: ["base", "runtime", "i18n", "topology"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/storm/client",
    job: "clients of nimbus, of DRPC servers and of the ui daemon, ours or Apache Storm's; `ui-snapshot.ts` runs in a browser too",
    mayImport: ["base", "runtime", "i18n", "topology", "conf", "wire", "rpc"],
    entryPoints: ["index.ts", "ui-api/index.ts", "ui-snapshot.ts", "versions.ts", "slot-names.ts", "drpc-client.ts"],
  },
  {
    path: "src/storm/results",
    job: "transfers the published values and printed lines of running tasks from workers to a client, and formats them as tables; reads " +
      "states, Redis and MySQL (`stored/`); arranges results as a board (`board/`)",
    mayImport: ["base", "runtime", "i18n", "wire", "rpc", "client", "topology", "conf", "stateful", "services"],
    entryPoints: ["index.ts", "format.ts", "values.ts", "open-stored.ts", "board/build-board.ts", "board/find-board-file.ts"],
  },
  {
    path: "src/storm/health",
    job: "the cluster diagnosis that all views share: finds problems in the daemons' facts; its reports load in a browser too",
    mayImport: ["base", "runtime", "i18n", "wire", "rpc", "zookeeper", "services", "topology", "conf", "cluster-state", "client", "java"],
    entryPoints: ["index.ts", "report.ts", "slot-states.ts", "mistake-rules.ts"],
  },
  {
    path: "src/storm/multilang",
    job: "spouts and bolts in any language, as subprocesses that use Storm's multilang protocol; runs our own components as such " +
      "subprocesses (`child/`)",
    mayImport: ["base", "runtime", "i18n", "topology", "wire", "executor"],
    entryPoints: ["index.ts", "child/index.ts"],
  },
  {
    path: "src/storm/user-code",
    job: "loads a topology from the user's file, packs it into an archive, and loads it again on a worker; converts topologies to and " +
      "from Storm's Thrift structures",
    mayImport: ["base", "runtime", "i18n", "topology", "wire", "multilang", "flux"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/storm/nimbus",
    job: "the daemon that accepts and schedules topologies, stores their code and serves Storm's clients",
    mayImport: [
      "base", "runtime", "i18n", "topology", "conf", "wire", "rpc", "cluster-state", "user-code", "scheduler", "metrics", "http", "results",
      "client", "drain",
    ],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/storm/drpc",
    job: "distributed RPC: the server that accepts calls and returns their results, and the components that handle calls in a topology " +
      "(`topology/`)",
    mayImport: ["base", "runtime", "topology", "conf", "wire", "rpc", "metrics", "http", "coordination"],
    entryPoints: ["index.ts", "topology/index.ts"],
  },
  {
    path: "src/storm/transport",
    job: "moves tuples between workers: the interface, and implementations for one process, ZeroMQ and ring buffers between threads",
    mayImport: ["base", "runtime", "wire"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/storm/savepoint",
    job: "the task side of savepoints, the protocol between tasks and the command, and the file format",
    mayImport: ["base", "runtime", "i18n", "topology", "conf", "wire", "client"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/storm/executor",
    job: "runs tasks: spout loop, bolt loop, groupings, acker, metrics; does no network I/O",
    mayImport: ["base", "runtime", "i18n", "topology", "savepoint"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/storm/worker",
    job: "one process of a topology: executors wired to a transport, with back-pressure; on a cluster (`cluster/`) also heartbeats, " +
      "logs and metrics",
    mayImport: [
      "base", "runtime", "i18n", "topology", "conf", "wire", "rpc", "client", "results", "cluster-state", "user-code", "transport",
      "executor", "metrics", "http",
    ],
    entryPoints: ["index.ts", "cluster/index.ts", "component-worker.ts"],
  },
  {
    path: "src/storm/local",
    job: "runs a topology to completion without a cluster; LocalCluster for programs and tests",
    mayImport: ["base", "runtime", "i18n", "topology", "user-code", "executor", "transport", "worker"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/storm/drain",
    job: "brings a running topology to rest and saves its states in memory, for nimbus and for the commands that end workers",
    mayImport: [
      "base", "runtime", "i18n", "topology", "conf", "wire", "client", "cluster-state", "savepoint", "user-code", "software", "stateful",
    ],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/storm/submit",
    job: "submits a topology file to a cluster of either engine, with extra steps for Apache Storm (`apache.ts`); checks the topology's " +
      "states first (`states/`); takes and restores savepoints (`savepoint/`)",
    mayImport: [
      "base", "runtime", "i18n", "topology", "conf", "wire", "client", "cluster-state", "savepoint", "user-code", "software", "stateful",
      "health", "nimbus", "drain",
    ],
    entryPoints: ["index.ts", "apache.ts"],
  },
  {
    path: "src/storm/dev",
    job: "reruns a topology on each save: watches its sources, and starts a process for each run",
    mayImport: ["base", "runtime", "conf", "client", "submit", "software", "java"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/storm/java",
    name: "storm/java",
    job: "Java topologies: submits a jar (`submit/`), runs it in local mode (`local/`), and builds the command lines of Java workers " +
      "(`worker/`) and of Apache's daemons (`daemon/`)",
    mayImport: [
      "base", "runtime", "i18n", "topology", "conf", "wire", "rpc", "zookeeper", "cluster-state", "client", "nimbus", "local", "submit",
      "drain", "user-code", "software", "services", "java", "stateful",
    ],
    entryPoints: ["index.ts", "local/index.ts", "worker/index.ts", "daemon/index.ts"],
  },
  {
    path: "src/storm/supervisor",
    job: "keeps a node's slots in sync with the assignment: downloads code, and starts, monitors and stops workers",
    mayImport: [
      "base", "runtime", "i18n", "conf", "wire", "cluster-state", "rpc", "client", "results", "metrics", "http", "java",
      "storm/java", "topology", "software", "debugger",
    ],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/storm/flux",
    job: "YAML topologies in Storm's Flux format: parses a file into a definition, and builds the topology",
    mayImport: ["base", "runtime", "i18n", "topology", "conf", "multilang", "stateful"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/storm/coordination",
    job: "bolts that detect when they have received every tuple of a finite set",
    mayImport: ["base", "runtime", "topology"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/connectors",
    job: "spouts and bolts for files, Kafka, Redis and SQLite",
    mayImport: ["base", "runtime", "i18n", "topology", "services"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/storm/stateful",
    job: "states that outlive their worker, their changelogs (`changelog/`), their identities (`identity/`), checkpoints, and " +
      "windows (`windowing/`)",
    mayImport: ["base", "runtime", "i18n", "topology", "coordination"],
    entryPoints: ["index.ts", "identity/index.ts"],
  },
  {
    path: "src/trident",
    job: "exactly-once micro-batches: streams, states, and the planner that turns them into components; the published package " +
      "`storm-lab/trident`",
    mayImport: ["base", "runtime", "i18n", "topology", "coordination", "drpc", "stateful", "connectors"],
    entryPoints: ["index.ts", "components.ts"],
  },
  {
    path: "src/index.ts",
    job: "the published package `storm-lab`, which topology files import",
    mayImport: [
      "base", "topology", "client", "user-code", "coordination", "drpc", "executor", "local", "multilang", "stateful", "connectors",
      "topology-check",
    ],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/web/logviewer",
    job: "lists, pages, searches and serves the logs of workers and daemons",
    mayImport: ["base", "runtime", "http"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/web/ui",
    job: "the ui daemon: serves Storm's REST API and the event stream",
    mayImport: [
      "base", "runtime", "i18n", "conf", "wire", "http", "logviewer", "metrics", "zookeeper", "cluster-state", "client", "results",
      "rpc", "connectors", "topology", "services", "health",
    ],
    entryPoints: ["index.ts", "log-service.ts"],
  },
  {
    path: "src/web/page",
    job: "the web page's browser code; talks to the ui daemon by HTTP only; the playground (`playground/`) uses a simulated world instead",
    mayImport: ["base", "client", "i18n", "simulation", "health"],
    entryPoints: [
      ...["graph-layout.ts", "leader-terms.ts", "overdue-workers.ts", "route.ts"],
      ...["messages.ts", "board/messages.ts", "playground/messages.ts"],
    ],
  },
  {
    path: "src/web/lab-report",
    job: "the report that a student hands in after a lab or a project, as one printable HTML file",
    mayImport: ["base", "runtime", "i18n", "client", "page", "plot", "lab-engine", "homework", "classroom", "topology-check"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/web/docs",
    job: "serves the documentation as a web site, with navigation and search",
    mayImport: ["base", "runtime", "i18n", "http"],
    entryPoints: ["index.ts"],
  },
  {
    path: "src/web/plot",
    job: "plots a topology's metrics as SVG or PNG; the font for PNGs comes from the terminal UI library",
    mayImport: ["base", "i18n", "client", "tui"],
    entryPoints: ["index.ts"],
  },
  {
    path: "provision/migrate",
    job: "migrates a cluster to the other engine: saves its topologies, replaces the daemons, and resubmits the topologies",
    mayImport: [
      "base", "runtime", "i18n", "topology", "conf", "wire", "cluster-state", "client", "user-code", "nimbus", "savepoint", "submit",
      "drain", "java", "storm/java", "software", "provision", "doctor", "stateful", "services",
    ],
    entryPoints: ["index.ts"],
  },
  {
    path: "provision/bundle",
    job: "offline installation of storm-lab: writes, verifies and unpacks a single archive",
    mayImport: ["base", "runtime", "i18n", "software", "provision", "services", "java", "storm/java"],
    entryPoints: ["index.ts", "student-files.ts"],
  },
  {
    path: "provision/doctor",
    job: "diagnoses a machine, a cluster or configuration files: collects facts, runs checks, and reports findings",
    mayImport: [
      "base", "runtime", "topology", "conf", "wire", "rpc", "zookeeper", "cluster-state", "client", "i18n", "software", "provision",
      "java", "health",
    ],
    entryPoints: ["index.ts", "preflight.ts"],
  },
  {
    path: "provision",
    job: "sets up clusters on machines: plans and applies changes to their folders and processes",
    mayImport: [
      "base", "runtime", "i18n", "topology", "conf", "wire", "zookeeper", "rpc", "cluster-state", "results", "software", "stateful",
      "client", "connectors", "services", "health", "http", "java", "storm/java",
    ],
    entryPoints: [
      "index.ts", "access/access-daemon.ts", "access/service-proxy.ts", "access/run-prometheus.ts",
      "forwarder/run-forwarder.ts", "operations/prepare-java.ts", "operations/node-reports.ts",
      "data-loss/watch-services.ts", "idle/track-use.ts", "machine/managed-process.ts", "processes/probe-data.ts",
    ],
  },
  ...teachingModules,
  {
    path: "src/lab.ts",
    job: "the published package `storm-lab/lab`, which a lab's `lab.ts` imports",
    mayImport: ["base", "lab-engine", "scheduler", "simulation"],
    entryPoints: ["lab.ts"],
  },
  {
    path: "src/templates",
    job: "the projects and labs that `new` copies, and the Maven files of a lab in Java",
    mayImport: ["index.ts"],
    entryPoints: [],
  },
  {
    path: "src/examples",
    job: "the word count that `quickstart` runs",
    mayImport: ["index.ts"],
    entryPoints: ["topology", "file-spout", "split-bolt", "count-bolt"].map((name) => `word-count/${name}.ts`),
  },
  {
    path: "labs",
    job: "labs for students: texts, checks, and topologies that import the published package and nothing else of ours",
    mayImport: ["index.ts", "trident", "lab.ts"],
    entryPoints: ["course.ts", "acker/checks/part.ts", "election/checks/part.ts"],
  },
  {
    path: "src/tui",
    job: "terminal user interfaces: the cluster setup wizard, the dashboard and the class board",
    mayImport: [
      "base", "runtime", "conf", "i18n", "client", "results", "software", "provision", "doctor", "lab-engine", "classroom", "services",
      "health",
    ],
    entryPoints: ["wizard/index.ts", "dashboard/index.ts", "class/index.ts"],
  },
  {
    path: "src/cli",
    job: "the command line: parses arguments, calls one function of a module, and prints; the only module that exits the process",
    mayImport: [
      "base", "runtime", "topology", "conf", "wire", "rpc", "http", "zookeeper", "cluster-state", "client", "results", "scheduler",
      "flux", "user-code", "nimbus", "drpc", "ui", "transport", "executor", "multilang", "worker", "local", "stateful", "connectors",
      "trident", "savepoint", "submit", "drain", "dev", "java", "supervisor", "simulation", "scenarios", "software", "provision", "bundle",
      "services", "migrate", "doctor", "i18n", "tui", "plot", "docs", "lab-engine", "homework", "classroom", "topology-check",
      "labs", "lab-report", "health", "storm/java", "debugger",
    ],
    entryPoints: ["index.ts", "keep-window-open.ts"],
  },
];
