/**
 * Keeps the errors that may have changed a topology's results. They belong to the topology's name, as its state does,
 * and stay until the user acknowledges them or resets the state (docs/design/views.md).
 */
import { getErrorMessage, isStormLabError, type StormLabError } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { type Runtime, waitFor } from "../../runtime/index.ts";
import type { Loss, LossKind, LossStore } from "./loss-store.ts";
import { describeLoss, lossCodes } from "./loss-texts.ts";
import { parseSubmitSecs, parseTopologyName } from "./topology-id.ts";
import type { TransactionalState } from "./transactional-state.ts";

export interface LastingError {
  /** The id of the topology that reported the error. A later submission with the same name has a different id. */
  readonly topologyId: string;
  /** Absent for an error of a service. */
  readonly component?: string;
  /** The service that has lost data, such as `kafka`. Every later submission inherits such an error. */
  readonly service?: string;
  readonly code: string;
  readonly what: Text;
  /** The input file that the error is about. */
  readonly file?: string | undefined;
  /** Present if the error is a count of lost data, which nimbus adds up for as long as that topology runs. */
  readonly loss?: { readonly kind: LossKind; readonly count: number };
}

/** The lasting errors and the acknowledgement that are stored under a topology's name. */
export interface LastingRecords {
  /** The errors by the names of their znodes. */
  readonly errors: Readonly<Record<string, LastingError>>;
  /** Null if the user has acknowledged nothing. */
  readonly acknowledged: Acknowledgement | null;
}

/** A snapshot of a topology's errors and losses at the time the user last acknowledged them. */
interface Acknowledgement {
  readonly topologyId: string;
  readonly losses: readonly Loss[];
  /** The time of the newest error, in seconds since the epoch. */
  readonly errorTimeSecs: number;
}

interface Reporter {
  readonly runtime: Runtime;
  readonly transactional: TransactionalState;
  readonly topologyId: string;
  readonly topologyName: string;
}

/** A write keeps being retried during a ZooKeeper outage of up to this length. */
const writeTimeoutMs = 3_600_000;
const retryMs = 1000;

/** The health problem code under which lasting errors are reported. */
export const lastingProblemCode = "SL-DOCTOR-RESULTS";

/** Returns true if a reported error may have permanently affected the results. */
export function isLastingError(thrown: unknown): thrown is StormLabError {
  return isStormLabError(thrown) && thrown.canHeal === false;
}

/** Stores a reported error if it is lasting. Keeps the first one per component, code and file. Never rejects. */
export async function keepIfLasting(
  { runtime, transactional, topologyId, topologyName }: Reporter,
  component: string,
  thrown: unknown,
  signal?: AbortSignal,
): Promise<void> {
  if (!isLastingError(thrown)) return;
  const { file } = thrown.details;
  const error: LastingError = { topologyId, component, code: thrown.code, what: thrown.messages.what, file };
  const path = getErrorPath(topologyName, `${topologyId}-${component}-${error.code}${file ?? ""}`);
  const wait = { what: "ZooKeeper", intervalMs: retryMs, timeoutMs: writeTimeoutMs, signal };
  await waitFor(runtime, wait, () =>
    transactional.replace(path, null, JSON.stringify(error)).then(
      () => true,
      (cause: unknown) => runtime.log.warn(`${error.code} is not stored yet: ${getErrorMessage(cause)}`),
    ),
  );
}

/** Stores that a service has lost a topology's data. Keeps one error per code. Rejects with ZooKeeper's errors. */
export async function keepServiceError(
  state: TransactionalState,
  topologyId: string,
  service: string,
  { code, messages }: StormLabError,
): Promise<void> {
  const error: LastingError = { topologyId, service, code, what: messages.what };
  await state.replace(getErrorPath(parseTopologyName(topologyId), `${service}-${code}`), null, JSON.stringify(error));
}

/** Returns a store that also keeps each count as a lasting error, so that the next submit does not hide it. */
export function withLastingLosses({ transactional, topologyId, topologyName }: Reporter, store: LossStore): LossStore {
  return {
    getLoss: (key) => store.getLoss(key),
    setLoss: async (key, loss) => {
      const { kind, count, component = "" } = loss;
      const path = getErrorPath(topologyName, `${topologyId}-${key}`);
      const what = describeLoss(loss);
      const error: LastingError = { topologyId, component, code: lossCodes[kind], what, loss: { kind, count } };
      // Replaying a batch can reduce the count to 0 again.
      await (count === 0 ? transactional.remove(path) : transactional.set(path, JSON.stringify(error)));
      await store.setLoss(key, loss);
    },
  };
}

/** Rejects with ZooKeeper's errors. */
export async function readLastingRecords(state: TransactionalState, topologyName: string): Promise<LastingRecords> {
  const folder = getFolder(topologyName);
  const [resetId, acknowledged, names] = await Promise.all([
    state.get(`${folder}/reset`),
    state.get(`${folder}/acknowledged`),
    state.list(`${folder}/errors`),
  ]);
  const isObsolete = ({ topologyId, service }: LastingError) =>
    resetId !== null && service === undefined && parseSubmitSecs(topologyId) < parseSubmitSecs(resetId);
  const entries = names.map(async (name) => {
    const text = await state.get(`${folder}/errors/${name}`);
    return text ? [[name, JSON.parse(text) as LastingError] as const] : [];
  });
  return {
    errors: Object.fromEntries((await Promise.all(entries)).flat().filter(([, error]) => !isObsolete(error))),
    acknowledged: acknowledged ? (JSON.parse(acknowledged) as Acknowledgement) : null,
  };
}

/**
 * Removes the given errors, and stores the given counts as acknowledged. An error that was reported after the records
 * were read stays. Rejects with ZooKeeper's errors.
 */
export async function clearLastingErrors(
  state: TransactionalState,
  topologyName: string,
  { errors, acknowledged }: LastingRecords,
): Promise<void> {
  const folder = getFolder(topologyName);
  if (acknowledged !== null) await state.set(`${folder}/acknowledged`, JSON.stringify(acknowledged));
  for (const name of Object.keys(errors)) await state.remove(`${folder}/errors/${name}`);
}

/**
 * Records that this topology has reset the state. The workers of its predecessor may still be running, and the errors
 * that they store from now on are ignored. Rejects with ZooKeeper's errors.
 */
export async function markStateReset(state: TransactionalState, topologyId: string): Promise<void> {
  await state.set(`${getFolder(parseTopologyName(topologyId))}/reset`, topologyId);
}

function getFolder(topologyName: string): string {
  return `__lasting-errors/${topologyName}`;
}

function getErrorPath(topologyName: string, key: string): string {
  return `${getFolder(topologyName)}/errors/${encodeURIComponent(key)}`;
}
