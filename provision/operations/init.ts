/** Writes the cluster.yaml of `storm-lab init`, and the folder of the cluster that it describes. */

import {
  defineError,
  exitCodes,
  quoteTypedArg,
  suggest,
  suggestCommand,
  wrongUsageError,
} from "../../src/platform/base/index.ts";
import { dirname, resolve } from "../../src/platform/base/paths.ts";
import { FsError } from "../../src/runtime/index.ts";
import { makePrivate } from "../../src/software/index.ts";
import { hasServicePassword } from "../cluster/external-servers.ts";
import { type ClusterFile, formatClusterFileCopy } from "../cluster/file-copy.ts";
import { parseClusterFile, readClusterFileText } from "../cluster/read-cluster-file.ts";
import { getClusterFilePath, listClusterNames, type ProvisionContext } from "../site/provision-context.ts";
import { choosePorts, pinHostPorts, recordPorts } from "./choose-ports.ts";
import { findLocalClusterFile, readEditableFile, resolveClusterFile } from "./cluster-file.ts";
import { converge, type UpCallbacks, type UpOptions, type UpResult } from "./converge.ts";
import { withClusterLock } from "./lock.ts";
import { writeClusterFolder } from "./up.ts";

export interface InitRequest {
  readonly name: string;
  /** The text of a valid cluster.yaml. */
  readonly text: string;
  /** The file that gets the text. Null means that the text is written only to the cluster's own folder. */
  readonly path: string | null;
}

/**
 * Writes the file, and starts nothing.
 * Unless the cluster `exists`, it also writes its folder with start-all.sh and stop-all.sh.
 */
export async function saveCluster(context: ProvisionContext, request: InitRequest, exists: boolean): Promise<void> {
  const written = await parseClusterFile(request.text, "cluster.yaml");
  const { text } = await pinHostPorts(context, { text: request.text, source: null }, written);
  const spec = await parseClusterFile(text, "cluster.yaml");
  const file = await writeClusterFile(context, { ...request, text });
  if (exists) return;
  await withClusterLock(context, request.name, async () => {
    // start-all.sh cannot choose ports, so it gets those that are free now.
    await using choice = await choosePorts(context, spec);
    const { ports } = choice;
    await writeClusterFolder(context, { ...spec, ports }, formatClusterFileCopy(recordPorts(file, spec, ports)));
  });
}

/** Writes the file, and brings the cluster up. See `converge` for the errors. */
export async function saveAndStartCluster(
  context: ProvisionContext,
  request: InitRequest,
  options: UpOptions,
  callbacks: UpCallbacks,
): Promise<UpResult> {
  const file = await writeClusterFile(context, request);
  return withClusterLock(context, request.name, () => converge(context, request.name, file, options, callbacks));
}

/**
 * Returns `file`. If it is the default cluster.yaml and does not exist, returns the file of the `named` or only cluster
 * instead, or null if there is no such cluster. Rejects with SL-USAGE if there are several clusters.
 */
export async function findFileToEdit(
  context: ProvisionContext,
  file: string,
  named: string | null,
): Promise<string | null> {
  if (file !== "cluster.yaml" || (await findLocalClusterFile(context)) !== null) return file;
  const names = (await listClusterNames(context)).filter((name) => named === null || name === named);
  const files = await Promise.all(
    names.map(async (name) => (await readEditableFile(context, name)).source ?? getClusterFilePath(context, name)),
  );
  const [first = null] = files;
  if (first === null || files.length === 1) return first;
  throw wrongUsageError({
    what: {
      en: "no cluster.yaml found in this folder, and there are several clusters",
      zh: "当前文件夹中没有 cluster.yaml，且存在多个集群",
    },
    why: {
      en: `--file must specify one of their files: ${files.join(", ")}`,
      zh: `需要用 --file 指定其中一个文件：${files.join("、")}`,
    },
    hint: suggestCommand(`storm-lab init --edit --file ${quoteTypedArg(first)}`),
  });
}

/** Reads a cluster.yaml that will be changed. Rejects with the file's errors, and with SL-INIT-FOLDER. */
export async function readForEditing(context: ProvisionContext, file: string) {
  const path = resolve(file);
  const text = await readClusterFileText(context.runtime, path);
  const spec = await parseClusterFile(text, file);
  await requireWritable(context, path);
  return { text, spec };
}

/** Checks that a new file can be created at `path`. Rejects with SL-CLUSTER-FILE-EXISTS and SL-INIT-FOLDER. */
export async function requireCreatable(context: ProvisionContext, path: string): Promise<void> {
  if ((await context.runtime.fs.stat(path)) !== null) throw fileExistsError(path);
  await requireWritable(context, dirname(path));
}

async function writeClusterFile(context: ProvisionContext, { name, text, path }: InitRequest): Promise<ClusterFile> {
  if (path === null) return { text, source: null };
  const { runtime } = context;
  const isPrivate = hasServicePassword(text);
  if (isPrivate && (await runtime.fs.stat(path)) !== null) await makePrivate(runtime, path);
  await runtime.fs.writeFile(path, Buffer.from(text), isPrivate ? 0o600 : undefined);
  return resolveClusterFile(context, name, path, text);
}

function requireWritable({ runtime }: ProvisionContext, path: string): Promise<void> {
  return runtime.fs.checkWritable(path).catch((error: unknown) => {
    throw error instanceof FsError ? notWritableError(path, error) : error;
  });
}

const notWritableError = defineError({
  code: "SL-INIT-FOLDER",
  meaning: {
    en: "`init` cannot write its file because the folder does not exist or is not writable.",
    zh: "`init` 无法写入文件：文件夹不存在，或没有写权限。",
  },
  hint: {
    en: "specify a different file with --file, or use --print and save the output yourself",
    zh: "请用 --file 指定其他文件，或用 --print 输出内容后自行保存",
  },
  exitCode: exitCodes.preflight,
  describe: (path: string, error: FsError) => ({
    what: { en: `cannot write to ${path} (${error.code})`, zh: `无法写入 ${path}（${error.code}）` },
    why: { en: "the folder does not exist or belongs to another user", zh: "该文件夹不存在，或属于其他用户" },
    cause: error,
  }),
});

const fileExistsError = defineError({
  code: "SL-CLUSTER-FILE-EXISTS",
  meaning: { en: "The file that `init` would create already exists.", zh: "`init` 要生成的文件已存在。" },
  hint: suggest(
    {
      en: "run `{0}` to use the file or `{1}` to edit it, or specify a different file with --file",
      zh: "运行 `{0}` 使用该文件，或运行 `{1}` 修改该文件；也可用 --file 指定其他文件",
    },
    "storm-lab up",
    "storm-lab init --edit",
  ),
  exitCode: exitCodes.conflict,
  describe: (file: string) => ({
    what: { en: `${file} already exists`, zh: `${file} 已存在` },
    why: { en: "init never overwrites a file", zh: "init 不会覆盖任何文件" },
  }),
});
