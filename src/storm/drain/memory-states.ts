/** Stores snapshots of the states that a drained topology has only in memory. */
import { downloadBlob, type NimbusClient } from "../client/index.ts";
import { parseEntries, type StoredSection } from "../savepoint/index.ts";
import {
  clearMarks,
  hasMarks,
  listStates,
  MemorySnapshot,
  parseIdentity,
  ranInMemory,
  type StateSpec,
} from "../stateful/identity/index.ts";
import {
  getGenerationsPath,
  parseGenerationRecord,
  resolveStatePath,
  type SavedEntries,
  stateKeys,
} from "../topology/index.ts";
import { topologyFromThrift } from "../user-code/index.ts";
import type { SavepointContext } from "./context.ts";
import type { Request } from "./request.ts";
import { canSave, type Reports, type Running, requireStill, waitForSections } from "./rest.ts";

interface MemoryState extends StateSpec {
  /** The znode of its identity. */
  readonly path: string;
}

/** Returns the names of the states that would be lost if the topology's workers ended now. */
export async function listUnsavedStates(context: SavepointContext, id: string, name: string): Promise<string[]> {
  const unsaved: string[] = [];
  for (const state of await listMemoryStates(context, id, name))
    if (await hasMarks(context.transactional, state.path)) unsaved.push(state.name);
  return unsaved;
}

/** Call it while the topology is at rest. Throws SL-SAVEPOINT-FAILED. */
export async function saveMemoryStates(
  context: SavepointContext,
  request: Request,
  running: Running,
  atRest: Reports,
): Promise<void> {
  const { runtime, client, transactional } = context;
  const states = await listMemoryStates(context, running.id, running.name);
  if (states.length === 0) return;
  const reports = await waitForSections(context, request, running, atRest);
  const sections = [...reports.values()].flatMap((report) => report.sections ?? []);
  for (const { kind, name, component, path } of states) {
    const own = sections.filter(
      (each) => each.kind === kind && each.component === component.id && (each.name ?? name) === name,
    );
    const parts = own.map((section) => ({
      taskIndex: section.taskIndex,
      txid: section.txid ?? 0,
      entries: download(client, request, section),
    }));
    await new MemorySnapshot(runtime, transactional, path).write(parts);
  }
  requireStill(running, await request.poll("writing"), atRest);
  for (const { path } of states) await clearMarks(transactional, path);
}

async function* download(client: NimbusClient, request: Request, { blobKey, bytes }: StoredSection): SavedEntries {
  if (bytes === 0) return;
  for await (const entries of parseEntries((await downloadBlob(client, blobKey)).chunks)) {
    yield entries;
    await request.renew("writing");
  }
}

/** Goes by the identities, which say where the running tasks keep their states. */
async function listMemoryStates({ client, transactional }: SavepointContext, id: string, topologyName: string) {
  const topology = await client.calls.getUserTopology({ id });
  if (!canSave(topology)) return [];
  const generation = parseGenerationRecord(await transactional.get(getGenerationsPath(topologyName)))?.generation ?? 0;
  const states: MemoryState[] = [];
  for (const state of listStates(topologyName, topologyFromThrift(topology).components)) {
    const conf = { [stateKeys.generation]: generation, ...state.component.conf };
    const path = resolveStatePath({ conf, topologyName }, state.identityPath);
    const identity = parseIdentity(await transactional.get(path));
    if (identity?.topologyId === id && ranInMemory(identity)) states.push({ ...state, path });
  }
  return states;
}
