/**
 * Connects commands to implementations that live in files of their own. Each file is loaded only when its command runs,
 * and takes the type of its input from the command's declaration, so the declaration cannot import it.
 */
import { allowCommand } from "./commands/administrators/allow.ts";
import { migrateCommand } from "./commands/administrators/migrate.ts";
import { doctorCommand } from "./commands/cluster/doctor.ts";
import { initCommand } from "./commands/cluster/init.ts";
import { logsCommand } from "./commands/cluster/logs.ts";
import { ensembleCommand } from "./commands/daemons/zookeeper-ensemble.ts";
import { blobstoreCommand } from "./commands/storm/blobstore.ts";
import { quickstartCommand } from "./commands/students/quickstart.ts";
import { bundleCommand } from "./commands/teachers/bundle.ts";
import { classCommand } from "./commands/teachers/class.ts";
import { gradeCommand } from "./commands/teachers/grade.ts";
import { checkCommand } from "./commands/topology/check.ts";
import { devCommand, devRunCommand } from "./commands/topology/dev.ts";
import { kafkaCommand } from "./commands/topology/kafka.ts";
import { plotCommand } from "./commands/topology/plot.ts";
import { resultsCommand } from "./commands/topology/results.ts";
import { savepointCommand } from "./commands/topology/savepoint.ts";
import { submitCommand } from "./commands/topology/submit.ts";
import { withRun, withSubcommandRuns } from "./define-command.ts";

export const lazyCommands = {
  allow: withRun(allowCommand, async () => (await import("./commands/administrators/allow-run.ts")).runAllow),
  migrate: withRun(migrateCommand, async () => (await import("./commands/administrators/migrate-run.ts")).runMigrate),
  doctor: withRun(
    withSubcommandRuns(doctorCommand, {
      multilang: async () => (await import("./commands/cluster/doctor/multilang-run.ts")).runDoctorMultilang,
    }),
    async () => (await import("./commands/cluster/doctor/doctor-run.ts")).runDoctor,
  ),
  logs: withRun(logsCommand, async () => (await import("./commands/cluster/logs-run.ts")).runLogs),
  init: withRun(initCommand, async () => (await import("./commands/cluster/init-run.ts")).runInit),
  ensemble: withRun(
    withSubcommandRuns(ensembleCommand, {
      start: async () => (await import("./commands/daemons/zookeeper-ensemble-run.ts")).runEnsembleStart,
      stop: async () => (await import("./commands/daemons/zookeeper-ensemble-run.ts")).runEnsembleStop,
      status: async () => (await import("./commands/daemons/zookeeper-ensemble-run.ts")).runEnsembleStatus,
    }),
    async () => (await import("./commands/daemons/zookeeper-ensemble-run.ts")).runEnsemble,
  ),
  blobstore: withSubcommandRuns(blobstoreCommand, {
    list: async () => (await import("./commands/storm/blobstore-run.ts")).runList,
    cat: async () => (await import("./commands/storm/blobstore-run.ts")).runCat,
    create: async () => (await import("./commands/storm/blobstore-run.ts")).runCreate,
    update: async () => (await import("./commands/storm/blobstore-run.ts")).runUpdate,
    delete: async () => (await import("./commands/storm/blobstore-run.ts")).runDelete,
    "set-acl": async () => (await import("./commands/storm/blobstore-run.ts")).runSetAcl,
    replication: async () => (await import("./commands/storm/blobstore-run.ts")).runReplication,
  }),
  bundle: withSubcommandRuns(bundleCommand, {
    export: async () => (await import("./commands/teachers/bundle-run.ts")).runExport,
    import: async () => (await import("./commands/teachers/bundle-run.ts")).runImport,
  }),
  class: withSubcommandRuns(classCommand, {
    serve: async () => (await import("./commands/teachers/class/serve.ts")).runServe,
    join: async () => (await import("./commands/teachers/class/join.ts")).runJoin,
    fetch: async () => (await import("./commands/teachers/class/fetch-lab.ts")).runFetch,
    leave: async () => (await import("./commands/teachers/class/membership.ts")).runLeave,
    data: async () => (await import("./commands/teachers/class/membership.ts")).runData,
    board: async () => (await import("./commands/teachers/class/board.ts")).runBoard,
    broadcast: async () => (await import("./commands/teachers/class/broadcast.ts")).runBroadcast,
    export: async () => (await import("./commands/teachers/class/export.ts")).runExport,
    forget: async () => (await import("./commands/teachers/class/forget.ts")).runForget,
  }),
  grade: withRun(gradeCommand, async () => (await import("./commands/teachers/grade-run.ts")).runGrade),
  check: withRun(checkCommand, async () => (await import("./commands/topology/check/run-check.ts")).runCheckCommand),
  results: withRun(resultsCommand, async () => (await import("./commands/topology/results-run.ts")).runResults),
  submit: withRun(submitCommand, async () => (await import("./commands/topology/submit/submit-run.ts")).runSubmit),
  dev: withRun(devCommand, async () => (await import("./commands/topology/dev/run-dev.ts")).runDev),
  devRun: withRun(devRunCommand, async () => (await import("./commands/topology/dev/run-once.ts")).runOnce),
  kafka: withSubcommandRuns(kafkaCommand, {
    send: async () => (await import("./commands/topology/kafka-run.ts")).runSend,
    read: async () => (await import("./commands/topology/kafka-run.ts")).runRead,
    topics: async () => (await import("./commands/topology/kafka-run.ts")).runTopics,
  }),
  plot: withRun(plotCommand, async () => (await import("./commands/topology/plot-run.ts")).runPlot),
  savepoint: withRun(savepointCommand, async () => (await import("./commands/topology/savepoint-run.ts")).runSavepoint),
  quickstart: withRun(
    quickstartCommand,
    async () => (await import("./commands/students/quickstart-run.ts")).runQuickstart,
  ),
};
