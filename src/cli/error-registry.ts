/** The error codes of every room in one table: for `explain`, for errors in Chinese, and for docs/errors.md, which is made from it. */
import { classErrorCodes } from "../../labs/class/error-codes.ts";
import { labErrorCodes } from "../../labs/engine/error-codes.ts";
import { bundleErrorCodes } from "../../provision/bundle/error-codes.ts";
import { provisionErrorCodes } from "../../provision/error-codes.ts";
import { migrateErrorCodes } from "../../provision/migrate/error-codes.ts";
import { baseErrorCodes } from "../base/error-codes.ts";
import type { ErrorCodes, Explanation } from "../base/index.ts";
import { clientErrorCodes } from "../client/error-codes.ts";
import { codeErrorCodes } from "../code/error-codes.ts";
import { confErrorCodes } from "../conf/error-codes.ts";
import { connectorsErrorCodes } from "../connectors/error-codes.ts";
import { doctorErrorCodes } from "../doctor/error-codes.ts";
import { drpcErrorCodes } from "../drpc/error-codes.ts";
import { executorErrorCodes } from "../executor/error-codes.ts";
import { fluxErrorCodes } from "../flux/error-codes.ts";
import { httpErrorCodes } from "../http/error-codes.ts";
import { javaErrorCodes } from "../java/error-codes.ts";
import type { Language } from "../language/index.ts";
import { localErrorCodes } from "../local/error-codes.ts";
import { childErrorCodes } from "../multilang/child/error-codes.ts";
import { multilangErrorCodes } from "../multilang/error-codes.ts";
import { nimbusErrorCodes } from "../nimbus/error-codes.ts";
import { plotErrorCodes } from "../plot/error-codes.ts";
import { rpcErrorCodes } from "../rpc/error-codes.ts";
import { scheduleErrorCodes } from "../schedule/error-codes.ts";
import { simulateErrorCodes } from "../simulate/error-codes.ts";
import { stateErrorCodes } from "../state/error-codes.ts";
import { statefulErrorCodes } from "../stateful/error-codes.ts";
import { submitErrorCodes } from "../submit/error-codes.ts";
import { supervisorErrorCodes } from "../supervisor/error-codes.ts";
import { topologyErrorCodes } from "../topology/error-codes.ts";
import { transportErrorCodes } from "../transport/error-codes.ts";
import { tridentErrorCodes } from "../trident/error-codes.ts";
import { uiErrorCodes } from "../ui/error-codes.ts";
import { thriftErrorCodes } from "../wire/thrift/error-codes.ts";
import { tupleErrorCodes } from "../wire/tuple/error-codes.ts";
import { workerErrorCodes } from "../worker/error-codes.ts";
import { zooKeeperClientErrorCodes } from "../zookeeper/client/error-codes.ts";
import { zooKeeperServerErrorCodes } from "../zookeeper/server/error-codes.ts";
import { cliErrorCodes } from "./error-codes.ts";

export const allErrorCodes: ErrorCodes = Object.fromEntries(
  [
    cliErrorCodes,
    baseErrorCodes,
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
    multilangErrorCodes,
    transportErrorCodes,
    uiErrorCodes,
    thriftErrorCodes,
    rpcErrorCodes,
    tupleErrorCodes,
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
    bundleErrorCodes,
    migrateErrorCodes,
    labErrorCodes,
    classErrorCodes,
    plotErrorCodes,
  ]
    .flatMap((codes) => Object.entries(codes))
    .sort(([a], [b]) => (a < b ? -1 : 1)),
);

export function getErrorExplanations(language: Language): Readonly<Record<string, Explanation>> {
  const localize = ({ zh, meaning, hint }: ErrorCodes[string]) => (language === "zh" ? zh : { meaning, hint });
  return Object.fromEntries(Object.entries(allErrorCodes).map(([code, explained]) => [code, localize(explained)]));
}
