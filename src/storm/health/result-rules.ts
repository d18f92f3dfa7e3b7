/** Finds unacknowledged errors and data losses that may have affected a topology's results. This code is pure. */
import { describeReportedError, must, pluralize, quoteTypedArg } from "../../platform/base/index.ts";
import type { Text, TextValue } from "../../platform/i18n/index.ts";
import type { ErrorInfo } from "../../platform/wire/thrift/index.ts";
import {
  describeLoss,
  type LastingRecords,
  type Loss,
  lastingProblemCode,
  lossCodes,
  savepointKeys,
  stateKeys,
} from "../topology/states.ts";
import { isFromApacheNimbus, type TopologyFacts } from "./facts.ts";
import { createProblem, type Problem } from "./problem.ts";

/** One reason to doubt the results. */
interface Doubt {
  readonly code: string;
  readonly component?: string | undefined;
  readonly what: TextValue;
}

type Records = Pick<LastingRecords, "acknowledged"> & { readonly stored: readonly LastingRecords["errors"][string][] };

const namedFilesMax = 5;

export function findLastingProblems(topology: TopologyFacts): Problem[] {
  const { info, lasting } = topology;
  const stored = Object.values(lasting?.errors ?? {}).filter(
    ({ topologyId, service }) => topologyId === info.id || service !== undefined || continuesState(topology),
  );
  const records = { stored, acknowledged: lasting?.acknowledged?.topologyId === info.id ? lasting.acknowledged : null };
  const doubts = [
    ...abridgeFiles(stored.filter(({ loss }) => loss === undefined)),
    ...listUnstored(topology, records),
    ...sumLosses(topology, listOwnLosses(topology, records)),
    ...sumLosses(topology, listEarlierLosses(topology, records), inEarlierSubmission),
  ];
  const problems = doubts.map((doubt) => reportDoubt(info.name, doubt));
  if (lasting !== null) return problems;
  const subject = { topology: info.name };
  return [...problems, createProblem("unknown", "SL-DOCTOR-UNREAD", subject, { ...subject, daemon: "ZooKeeper" })];
}

/** Returns true for a lasting error. Errors from Apache's workers are recognized by the error code in their text. */
export function isLasting({ kind, error }: Pick<ErrorInfo, "kind" | "error">): boolean {
  return kind === "lasting" || error.includes(lastingProblemCode);
}

/**
 * Returns true if the topology continues the state of an earlier submission, and so inherits its lasting errors. This
 * includes in-memory state restored by `--replace`. Apache's nimbus does not report it, so there it is assumed.
 */
function continuesState({ conf, info }: TopologyFacts): boolean {
  const hasRunBefore = [conf[stateKeys.earlierComponents] ?? []].flat().length > 0;
  return hasRunBefore || conf[savepointKeys.restoreId] !== undefined || isFromApacheNimbus(info);
}

/** Keeps the errors of the first few files, and counts the other files that have the same error. */
function abridgeFiles(stored: Records["stored"]): Doubt[] {
  const groups = Map.groupBy(stored, (error) =>
    error.file === undefined ? error : `${error.component} ${error.code}`,
  );
  return [...groups.values()].flatMap((errors) => {
    const [next, ...others] = errors.slice(namedFilesMax - 1);
    if (next === undefined || others.length === 0) return errors;
    const what = {
      en: `${next.what.en} (and ${pluralize(others.length, "more file")})`,
      zh: `${next.what.zh}（另有 ${others.length} 个文件）`,
    };
    return [...errors.slice(0, namedFilesMax - 1), { ...next, what }];
  });
}

/** Returns the lasting errors that were reported but not stored, because a worker can exit between the two steps. */
function listUnstored({ info }: TopologyFacts, { stored, acknowledged }: Records): Doubt[] {
  return [...info.errors].flatMap(([component, [newest]]) => {
    if (newest === undefined || !isLasting(newest) || newest.error_time_secs <= (acknowledged?.errorTimeSecs ?? 0))
      return [];
    if (stored.some((each) => each.component === component)) return [];
    return [{ code: lastingProblemCode, component, what: describeReportedError(newest) }];
  });
}

/** Returns the losses that nimbus counts, and the acknowledged ones with negative counts. */
function listOwnLosses({ info }: TopologyFacts, { acknowledged }: Records): Loss[] {
  return [...(info.losses ?? []), ...(acknowledged?.losses ?? []).map((loss) => ({ ...loss, count: -loss.count }))];
}

function listEarlierLosses({ info }: TopologyFacts, { stored }: Records): Loss[] {
  return stored.flatMap(({ loss, component, topologyId }) =>
    loss && topologyId !== info.id ? { ...loss, component } : [],
  );
}

/** The user may have removed the cause since, so such a loss must not read as a current one. */
function inEarlierSubmission({ en, zh }: Text): Text {
  return { en: `before it was last submitted, ${en}`, zh: `在最近一次提交之前，${zh}` };
}

function sumLosses({ names }: TopologyFacts, losses: readonly Loss[], qualify = (text: Text) => text): Doubt[] {
  return [...Map.groupBy(losses, ({ kind, component }) => `${kind} ${component}`).values()].flatMap((same) => {
    const { kind, component, jump } = must(same[0], "a loss");
    const count = same.reduce((sum, loss) => sum + loss.count, 0);
    const what = describeLoss({ kind, count, jump, component: names.get(component ?? "") ?? component });
    return count > 0 ? [{ code: lossCodes[kind], component, what: qualify(what) }] : [];
  });
}

function reportDoubt(topology: string, { code, component, what }: Doubt): Problem {
  const text = {
    en: `check the results, then run \`{0}\` (see \`storm-lab explain ${code}\` for details)`,
    zh: `请先核对结果，再运行 \`{0}\`（详见 \`storm-lab explain ${code}\`）`,
  };
  const commands = [`get-errors ${quoteTypedArg(topology)} --acknowledge`];
  const subject = component === undefined ? { topology } : { topology, component };
  return createProblem("error", lastingProblemCode, subject, { topology, error: what }, { text, commands });
}
