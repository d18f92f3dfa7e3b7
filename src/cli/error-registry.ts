/** The error codes of every module in one table: for `explain`, and for docs/errors.md, which is made from it. */

import { bundleErrorCodes } from "../../provision/bundle/error-codes.ts";
import { doctorErrorCodes } from "../../provision/doctor/error-codes.ts";
import { provisionErrorCodes } from "../../provision/error-codes.ts";
import { migrateErrorCodes } from "../../provision/migrate/error-codes.ts";
import { connectorsErrorCodes } from "../extensions/connectors/error-codes.ts";
import { tridentErrorCodes } from "../extensions/trident/error-codes.ts";
import { httpErrorCodes } from "../network/http/error-codes.ts";
import { rpcErrorCodes } from "../network/rpc/error-codes.ts";
import type { ErrorCodes, Explanation } from "../platform/base/index.ts";
import type { Language } from "../platform/i18n/index.ts";
import { thriftErrorCodes } from "../platform/wire/thrift/error-codes.ts";
import { tupleErrorCodes } from "../platform/wire/tuple/error-codes.ts";
import { runtimeErrorCodes } from "../runtime/error-codes.ts";
import { clientErrorCodes } from "../storm/client/error-codes.ts";
import { stateErrorCodes } from "../storm/cluster-state/error-codes.ts";
import { confErrorCodes } from "../storm/conf/error-codes.ts";
import { drpcErrorCodes } from "../storm/drpc/error-codes.ts";
import { executorErrorCodes } from "../storm/executor/error-codes.ts";
import { fluxErrorCodes } from "../storm/flux/error-codes.ts";
import { javaErrorCodes } from "../storm/java/error-codes.ts";
import { localErrorCodes } from "../storm/local/error-codes.ts";
import { childErrorCodes } from "../storm/multilang/child/error-codes.ts";
import { multilangErrorCodes } from "../storm/multilang/error-codes.ts";
import { nimbusErrorCodes } from "../storm/nimbus/error-codes.ts";
import { resultsErrorCodes } from "../storm/results/error-codes.ts";
import { savepointErrorCodes } from "../storm/savepoint/error-codes.ts";
import { scheduleErrorCodes } from "../storm/scheduler/error-codes.ts";
import { statefulErrorCodes } from "../storm/stateful/error-codes.ts";
import { submitErrorCodes } from "../storm/submit/error-codes.ts";
import { supervisorErrorCodes } from "../storm/supervisor/error-codes.ts";
import { topologyErrorCodes } from "../storm/topology/error-codes.ts";
import { transportErrorCodes } from "../storm/transport/error-codes.ts";
import { codeErrorCodes } from "../storm/user-code/error-codes.ts";
import { workerErrorCodes } from "../storm/worker/error-codes.ts";
import { classErrorCodes } from "../teaching/classroom/error-codes.ts";
import { homeworkErrorCodes } from "../teaching/homework/error-codes.ts";
import { labErrorCodes } from "../teaching/lab-engine/error-codes.ts";
import { simulateErrorCodes } from "../teaching/simulation/error-codes.ts";
import { checkErrorCodes } from "../teaching/topology-check/error-codes.ts";
import { toolsErrorCodes } from "../tools/error-codes.ts";
import { docsErrorCodes } from "../web/docs/error-codes.ts";
import { plotErrorCodes } from "../web/plot/error-codes.ts";
import { uiErrorCodes } from "../web/ui/error-codes.ts";
import { zooKeeperClientErrorCodes } from "../zookeeper/client/error-codes.ts";
import { zooKeeperServerErrorCodes } from "../zookeeper/server/error-codes.ts";
import { cliErrorCodes } from "./error-codes.ts";

export const allErrorCodes: ErrorCodes = Object.fromEntries(
  [
    cliErrorCodes,
    runtimeErrorCodes,
    topologyErrorCodes,
    clientErrorCodes,
    codeErrorCodes,
    confErrorCodes,
    connectorsErrorCodes,
    doctorErrorCodes,
    drpcErrorCodes,
    executorErrorCodes,
    fluxErrorCodes,
    httpErrorCodes,
    javaErrorCodes,
    submitErrorCodes,
    savepointErrorCodes,
    multilangErrorCodes,
    transportErrorCodes,
    uiErrorCodes,
    thriftErrorCodes,
    rpcErrorCodes,
    tupleErrorCodes,
    resultsErrorCodes,
    workerErrorCodes,
    childErrorCodes,
    statefulErrorCodes,
    tridentErrorCodes,
    supervisorErrorCodes,
    localErrorCodes,
    zooKeeperClientErrorCodes,
    zooKeeperServerErrorCodes,
    stateErrorCodes,
    nimbusErrorCodes,
    scheduleErrorCodes,
    simulateErrorCodes,
    provisionErrorCodes,
    toolsErrorCodes,
    bundleErrorCodes,
    migrateErrorCodes,
    labErrorCodes,
    classErrorCodes,
    homeworkErrorCodes,
    checkErrorCodes,
    plotErrorCodes,
    docsErrorCodes,
  ]
    .flatMap((codes) => Object.entries(codes))
    .sort(([a], [b]) => (a < b ? -1 : 1)),
);

export function getErrorExplanations(language: Language): Readonly<Record<string, Explanation>> {
  const localize = ({ zh, meaning, hint }: ErrorCodes[string]) => (language === "zh" ? zh : { meaning, hint });
  return Object.fromEntries(Object.entries(allErrorCodes).map(([code, explained]) => [code, localize(explained)]));
}
