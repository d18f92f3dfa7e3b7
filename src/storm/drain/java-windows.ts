/** Reads the znodes in which Java's windowed tasks save their tuples. WindowStore.java defines them. */
import type { Text } from "../../platform/i18n/index.ts";
import type { Conf, TransactionalState } from "../topology/index.ts";

/** The topology conf key that maps the id of each bolt whose windows are saved to its znode. */
export const javaWindowsKey = "storm-lab.java.windows";

/** The tuples that a task of a deactivated topology has not acked. */
export interface OpenTuples {
  readonly bolt: string;
  readonly tuples: number;
  /** Why they cannot be saved. Null while the task is still working on them. */
  readonly failure: string | null;
}

/** What one task has saved. */
export interface SavedHeader {
  /** The number of saved tuples that later windows need. */
  readonly tuples: number;
  /** The settings for the window's length and slide. Default: unknown. */
  readonly window?: Conf;
}

/** Throws ZooKeeper's errors. */
export function readSavedHeaders(state: TransactionalState, path: string): Promise<SavedHeader[]> {
  return readTasks<SavedHeader>(state, path, "saved-");
}

/** `conf` is the running topology's. Throws ZooKeeper's errors. */
export async function listOpenTuples(state: TransactionalState, conf: Conf): Promise<OpenTuples[]> {
  const open: OpenTuples[] = [];
  for (const [bolt, path] of Object.entries(conf[javaWindowsKey] ?? {}))
    for (const mark of await readTasks<Omit<OpenTuples, "bolt">>(state, String(path), "open-"))
      if (mark.tuples > 0) open.push({ ...mark, bolt });
  return open;
}

export function describeReplay({ bolt, tuples, failure }: OpenTuples): Text {
  return {
    en: `a task of bolt "${bolt}" could not save the ${tuples} tuples of its open windows (${failure ?? "timed out"}). \
Kafka's records will be replayed from the oldest of them, so other bolts will count them again`,
    zh: `bolt“${bolt}”的一个 task 未能保存其未关闭窗口中的 ${tuples} 个 tuple（${failure ?? "已超时"}）。\
Kafka 的记录将从其中最早的一条开始重发，因此其他 bolt 会重复计数`,
  };
}

async function readTasks<T>(state: TransactionalState, path: string, prefix: string): Promise<T[]> {
  const names = (await state.list(`${path}/user`)).filter((name) => name.startsWith(prefix));
  const texts = await Promise.all(names.map((name) => state.get(`${path}/user/${name}`)));
  return texts.flatMap((text) => (text ? [JSON.parse(text) as T] : []));
}
