/** Checks everything that a topology's tasks will need to load a savepoint, before the old topology stops. */
import type { Text } from "../../../platform/i18n/index.ts";
import { parseEntries, type SavepointFile } from "../../savepoint/index.ts";
import { isResized, type RecordHeader, toSqliteFileKey } from "../../stateful/identity/index.ts";
import { type Consent, isSameMachine, requireConsent } from "../../topology/index.ts";
import type { StateAccess, SubmitContext } from "../context.ts";
import type { RestoredTopology } from "../savepoint/fit.ts";
import { Restore } from "../savepoint/restore.ts";
import { describeResizedWindows, noSupervisorError } from "./errors.ts";
import type { Inspection } from "./inspect.ts";
import { requireSourceFiles } from "./probe-hosts.ts";

export interface RestoreFacts {
  readonly context: SubmitContext;
  readonly access: StateAccess;
  readonly inspection: Inspection;
  readonly topology: RestoredTopology;
  readonly consent: Consent;
}

/** Throws SL-SAVEPOINT-RESTORE, SL-DATA-ELSEWHERE and SL-STATE-LOSS. */
export async function prepareRestore(facts: RestoreFacts, file: SavepointFile): Promise<Restore> {
  const { context, access, inspection, topology, consent } = facts;
  const restore = await Restore.prepare(access.savepoints, file, topology);
  requireHosts(inspection);
  const resized = [...(await findResizedBolts(file, inspection))].map(describeResizedWindows);
  await requireConsent(consent, { consequences: [...resized, ...listRisks(file, inspection)] });
  await requireSourceFiles(access.probe, inspection.placement, inspection.components, await listSavedHosts(file));
  const components = restore.dividedComponents;
  if (components.length > 0) context.onEvent({ type: "stateDivided", components });
  return restore;
}

function listRisks({ sections }: SavepointFile, { states }: Inspection): Text[] {
  return states.flatMap(({ state: { name, isPerTask }, tasks, hostError }): Text[] => {
    if (hostError !== undefined) {
      const { en, zh } = hostError.messages.what;
      return [{ en: `state "${name}" may fail to load (${en})`, zh: `状态“${name}”可能无法加载（${zh}）` }];
    }
    const saved = sections.find((each) => each.kind === "trident" && each.name === name);
    if (isPerTask !== true || tasks >= (saved?.tasks ?? 0)) return [];
    return [
      {
        en: `"${name}" would lose the open windows of its removed tasks`,
        zh: `“${name}”中被移除的 task 上未关闭的窗口会被丢弃`,
      },
    ];
  });
}

async function findResizedBolts(file: SavepointFile, { components }: Inspection): Promise<Set<string>> {
  const boltIds = new Set<string>();
  for (const [index, { kind, component }] of file.sections.entries()) {
    if (kind !== "window") continue;
    for await (const entries of parseEntries(file.readSection(index)))
      if (entries.some(([header]) => isResized(JSON.parse(header) as RecordHeader, components, component)))
        boltIds.add(component);
  }
  return boltIds;
}

function requireHosts({ name, placement, states, progress }: Inspection): void {
  const { hosts, chosenHost } = placement;
  if (hosts.length === 0) throw noSupervisorError(placement, null);
  const keys = states.map(({ state }) => (state.database === null ? null : toSqliteFileKey(state.database, name)));
  const fileHosts = (progress?.current.files ?? []).filter(({ key }) => keys.includes(key)).map(({ host }) => host);
  for (const needed of chosenHost === null ? fileHosts : [chosenHost])
    if (!hosts.some((host) => isSameMachine(host, needed))) throw noSupervisorError(placement, needed);
}

/** Returns the hosts that have read the files whose positions the savepoint holds. */
async function listSavedHosts(file: SavepointFile): Promise<string[]> {
  const hosts = new Set<string | undefined>();
  for (const [index, { kind }] of file.sections.entries()) {
    if (kind !== "files") continue;
    for await (const entries of parseEntries(file.readSection(index)))
      for (const [, value] of entries) hosts.add((JSON.parse(value) as { readonly host?: string }).host);
  }
  return [...hosts].filter((host) => host !== undefined);
}
