/** The table of all commands, in the groups and the order in which `help --all` lists them. */

import type { Text } from "../platform/i18n/index.ts";
import type { CommandSpec } from "./command.ts";
import { blobstoreCommand } from "./commands/blobstore.ts";
import { bundleCommand } from "./commands/bundle.ts";
import { checkCommand, checkWorkerCommand } from "./commands/check.ts";
import { classCommand } from "./commands/class.ts";
import { allowCommand } from "./commands/cluster/allow.ts";
import { scaleCommand, upgradeCommand } from "./commands/cluster/change.ts";
import { dashboardCommand } from "./commands/cluster/dashboard.ts";
import { downCommand } from "./commands/cluster/down.ts";
import { faultCommand } from "./commands/cluster/fault.ts";
import { initCommand } from "./commands/cluster/init.ts";
import { lifecycleCommands } from "./commands/cluster/lifecycle.ts";
import { logsCommand } from "./commands/cluster/logs.ts";
import { nodeCommand } from "./commands/cluster/node.ts";
import { openCommand } from "./commands/cluster/open.ts";
import { clustersCommand, psCommand } from "./commands/cluster/ps.ts";
import { quickstartCommand } from "./commands/cluster/quickstart.ts";
import { sshCommand } from "./commands/cluster/ssh.ts";
import { statusCommand } from "./commands/cluster/status.ts";
import { upCommand } from "./commands/cluster/up.ts";
import { completeCommand, completionCommand } from "./commands/completion.ts";
import { componentCommand } from "./commands/component.ts";
import { localConfValueCommand } from "./commands/conf-value.ts";
import { devCommand, devRunCommand } from "./commands/dev.ts";
import { docsCommand } from "./commands/docs.ts";
import { doctorCommand } from "./commands/doctor.ts";
import { drpcCommand } from "./commands/drpc.ts";
import { explainCommand } from "./commands/explain.ts";
import { gradeCommand } from "./commands/grade.ts";
import { kafkaCommand } from "./commands/kafka.ts";
import { labCommand } from "./commands/lab.ts";
import { localCommand, localWorkerCommand } from "./commands/local.ts";
import { migrateCommand } from "./commands/migrate.ts";
import { newCommand } from "./commands/new.ts";
import { nimbusCommand } from "./commands/nimbus.ts";
import { pathCommand } from "./commands/path.ts";
import { playgroundCommand } from "./commands/playground.ts";
import { plotCommand } from "./commands/plot.ts";
import { prometheusCommand } from "./commands/prometheus.ts";
import { remoteConfValueCommand } from "./commands/remote-conf-value.ts";
import { resultsCommand } from "./commands/results.ts";
import { runCommand } from "./commands/run.ts";
import { savepointCommand } from "./commands/savepoint.ts";
import { serviceCommand } from "./commands/service.ts";
import { simulateCommand } from "./commands/simulate.ts";
import { submitCommand } from "./commands/submit.ts";
import { killWorkersCommand, nodeHealthCheckCommand, supervisorCommand } from "./commands/supervisor.ts";
import { activateCommand, deactivateCommand } from "./commands/topology-activation.ts";
import { getErrorsCommand } from "./commands/topology-errors.ts";
import { killCommand } from "./commands/topology-kill.ts";
import { listCommand } from "./commands/topology-list.ts";
import { setLogLevelCommand } from "./commands/topology-log-level.ts";
import { monitorCommand } from "./commands/topology-monitor.ts";
import { rebalanceCommand } from "./commands/topology-rebalance.ts";
import { uiCommand } from "./commands/ui.ts";
import { versionCommand } from "./commands/version.ts";
import { workerCommand } from "./commands/worker.ts";
import { zkCommand } from "./commands/zk.ts";
import { zookeeperCommand } from "./commands/zookeeper.ts";
import { helpGroups } from "./help-texts.ts";

export const commandTable: readonly CommandSpec[] = [
  ...assignGroup(helpGroups.students, [
    quickstartCommand,
    labCommand,
    docsCommand,
    playgroundCommand,
    simulateCommand,
    explainCommand,
  ]),
  ...assignGroup(helpGroups.topology, [
    newCommand,
    devCommand,
    devRunCommand,
    localCommand,
    localWorkerCommand,
    checkCommand,
    checkWorkerCommand,
    runCommand,
    submitCommand,
    resultsCommand,
    listCommand,
    killCommand,
    savepointCommand,
    plotCommand,
    kafkaCommand,
  ]),
  ...assignGroup(helpGroups.cluster, [
    initCommand,
    upCommand,
    downCommand,
    statusCommand,
    openCommand,
    dashboardCommand,
    logsCommand,
    faultCommand,
    doctorCommand,
    psCommand,
    clustersCommand,
    ...lifecycleCommands,
    zkCommand,
  ]),
  ...assignGroup(helpGroups.teachers, [classCommand, gradeCommand, bundleCommand]),
  ...assignGroup(helpGroups.administrators, [
    allowCommand,
    sshCommand,
    scaleCommand,
    upgradeCommand,
    migrateCommand,
    pathCommand,
    completionCommand,
    completeCommand,
    versionCommand,
  ]),
  ...assignGroup(helpGroups.storm, [
    activateCommand,
    deactivateCommand,
    rebalanceCommand,
    getErrorsCommand,
    monitorCommand,
    setLogLevelCommand,
    blobstoreCommand,
    killWorkersCommand,
    nodeHealthCheckCommand,
    localConfValueCommand,
    remoteConfValueCommand,
  ]),
  ...assignGroup(helpGroups.daemons, [
    zookeeperCommand,
    nimbusCommand,
    supervisorCommand,
    drpcCommand,
    uiCommand,
    prometheusCommand,
    serviceCommand,
    workerCommand,
    nodeCommand,
    componentCommand,
  ]),
];

function assignGroup(helpGroup: Text, commands: readonly CommandSpec[]): CommandSpec[] {
  return commands.map((command) => ({ ...command, helpGroup }));
}
