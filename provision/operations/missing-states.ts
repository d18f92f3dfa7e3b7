/** Tells `status` which topologies wait for a host that has their state, and how they go on without it. */
import { escapeControls, type Hint, quoteTypedArg, suggest } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import type { ClusterSummary } from "../../src/platform/wire/thrift/index.ts";
import {
  type Conf,
  describeMissingFile,
  findAwaitedFiles,
  formatRecoveryOptions,
  listAllSqliteFiles,
  topologyHostKey,
} from "../../src/storm/topology/states.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { getTraits } from "../cluster/target-traits.ts";
import { callAnyNimbus } from "../processes/call-nimbus.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { queryClusterTransactional } from "./stored-state.ts";

interface MissingState {
  readonly text: Text;
  readonly hints: readonly Hint[];
}

/** Asks only if a topology has no worker, on a cluster of several machines. */
export async function fetchMissingStates(
  context: ProvisionContext,
  layout: ClusterLayout,
  { topologies, supervisors }: ClusterSummary,
): Promise<MissingState[]> {
  const waiting = topologies.filter(({ num_workers, status }) => num_workers === 0 && status !== "KILLED");
  if (waiting.length === 0 || getTraits(layout.spec).sharesMachine) return [];
  const files = (await queryClusterTransactional(context, layout, listAllSqliteFiles)) ?? [];
  if (files.length === 0) return [];
  const hosts = supervisors.map(({ host }) => host);
  const found: MissingState[] = [];
  for (const { id, name } of waiting) {
    const conf = await callAnyNimbus(context.runtime, layout, (calls) => calls.getTopologyConf({ id }));
    const host = (JSON.parse(conf ?? "{}") as Conf)[topologyHostKey];
    const submit = `storm-lab submit TOPOLOGY.ts --name ${quoteTypedArg(name)} --cluster ${layout.spec.name}`;
    for (const file of findAwaitedFiles(files, { id, name, host }, hosts)) {
      const { fresh, restore } = formatRecoveryOptions(file, hosts);
      const hints = [
        suggest({ en: "{0}   begins anew", zh: "{0}   从头开始" }, escapeControls(`${submit} ${fresh}`)),
        suggest(
          { en: "{0}   restores a savepoint", zh: "{0}   恢复一个 savepoint" },
          escapeControls(`${submit} ${restore}`),
        ),
      ];
      found.push({ text: escapeText(describeMissingFile(name, file)), hints });
    }
  }
  return found;
}

function escapeText({ en, zh }: Text): Text {
  return { en: escapeControls(en), zh: escapeControls(zh) };
}
