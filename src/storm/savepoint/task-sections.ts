/** Uploads a task's states and source positions as savepoint sections. */
import {
  formatGroupings,
  resolveStatePath,
  type SavedContent,
  type SavedEntries,
  type SystemContext,
} from "../topology/index.ts";
import { formatEntries, type StoredSection } from "./protocol.ts";

/** `onEntries` is called with the number of entries after each chunk, and may throw to stop the upload. */
export async function saveSection(
  context: SystemContext,
  content: Exclude<SavedContent, { kind: "foreign" | "refused" }>,
  blobKey: string,
  onEntries: (count: number) => void,
): Promise<StoredSection> {
  const source = content.kind === "positions" ? listPositions(context, content.paths) : content.entries;
  let entries = 0;
  async function* listChunks(): AsyncGenerator<Uint8Array> {
    for await (const part of source) {
      entries += part.length;
      onEntries(part.length);
      yield formatEntries(part);
    }
  }
  // Imported lazily, because most workers never upload a savepoint.
  const bytes = await (await import("./blobs.ts")).uploadSection(context, blobKey, listChunks());
  const own = context.components.find(({ id }) => id === context.thisComponentId);
  return {
    kind: content.kind,
    component: context.thisComponentId,
    taskIndex: context.thisTaskIndex,
    tasks: context.getComponentTasks(context.thisComponentId).length,
    ...(content.kind === "bolt" && own !== undefined ? { groupings: formatGroupings(own) } : {}),
    ...(content.kind === "trident" ? { txid: content.txid } : {}),
    ...("name" in content && content.name !== undefined ? { name: content.name } : {}),
    entries,
    bytes,
    blobKey,
  };
}

/** Yields each path with its znode's content. Missing znodes in `paths` are included, so that a restore clears them. */
async function* listPositions(context: SystemContext, paths: readonly string[]): SavedEntries {
  const { transactional } = context;
  const waiting = [...paths];
  for (let path = waiting.shift(); path !== undefined; path = waiting.shift()) {
    const resolved = resolveStatePath(context, path);
    yield [[JSON.stringify(path), JSON.stringify((await transactional.get(resolved)) ?? "")]];
    for (const name of await transactional.list(resolved)) waiting.push(`${path}/${name}`);
  }
}
