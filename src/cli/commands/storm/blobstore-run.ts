/** Runs the subcommands of `storm-lab blobstore`, and prints their results. */
import { type FileHandle, open } from "node:fs/promises";
import { addAbortSignal } from "node:stream";
import { pipeline } from "node:stream/promises";
import {
  commandValueError,
  escapeControls,
  getErrorMessage,
  type StormLabError,
  verbatim,
} from "../../../platform/base/index.ts";
import { createTranslator } from "../../../platform/i18n/index.ts";
import type { AccessControl, SettableBlobMeta } from "../../../platform/wire/thrift/index.ts";
import {
  detectEngine,
  downloadBlob,
  hasLocalBlobStore,
  listBlobs,
  type NimbusCalls,
  type NimbusClient,
  parseAcl,
  writeBlob,
} from "../../../storm/client/index.ts";
import type { CommandContext } from "../../command.ts";
import type { SubcommandInput } from "../../define-command.ts";
import { withNimbus } from "../shared/nimbus-call.ts";
import { badOptionError } from "../shared/option-values.ts";
import type { ConfInput } from "../shared/storm-conf.ts";
import { formatTextTable, printResult, warn } from "../shared/texts.ts";
import type { blobstoreCommand } from "./blobstore.ts";

type Input<Name extends string> = SubcommandInput<typeof blobstoreCommand, Name>;

const texts = {
  none: { en: "The cluster has no blobs.", zh: "集群里没有 blob。" },
  versionHead: { en: "version", zh: "版本" },
  aclHead: { en: "access", zh: "访问列表" },
  created: { en: 'Created blob "{key}" ({bytes|byte}).', zh: "已创建 blob {key}（{bytes} 字节）。" },
  updated: { en: 'Updated blob "{key}" ({bytes|byte}).', zh: "已更新 blob {key}（{bytes} 字节）。" },
  deleted: { en: 'Deleted blob "{key}".', zh: "已删除 blob {key}。" },
  aclSet: { en: 'The ACL for blob "{key}" is now {acl}.', zh: "已将 {key} 的 ACL 设为 {acl}。" },
  aclUnchecked: {
    en: "storm-lab's nimbus stores the ACL but does not enforce it. Anyone who can connect to nimbus can read and change the blob.",
    zh: "storm-lab 的 nimbus 会保存 ACL，但不会据此校验权限。任何能连接 nimbus 的人都可以读取和修改该 blob。",
  },
  replication: { en: "The replication factor of {key} is {count}.", zh: "{key} 的副本数是 {count}。" },
} as const;

/** The ACL that Storm substitutes for an empty ACL when authentication is off. */
const defaultAcl = "o::rwa";

export async function runList(context: CommandContext, input: Input<"list">): Promise<void> {
  const t = createTranslator(texts, context.globals.language);
  const blobs = await withClient(context, input, (client) => listBlobs(client, input.args.keys));
  const rows = blobs.map(({ key, version, acl }) => [key, String(version), acl.join(",")].map(escapeControls));
  const head = ["key", t("versionHead"), t("aclHead")];
  printResult(context, blobs, rows.length === 0 ? `${t("none")}\n` : formatTextTable([head, ...rows]));
}

export async function runCat(context: CommandContext, input: Input<"cat">): Promise<void> {
  const path = input.options.file;
  await withClient(context, input, async (client) => {
    const { chunks } = await downloadBlob(client, input.args.key);
    // Open the output file only after the blob is found, so that a mistyped key does not truncate the file.
    await using file = path === undefined ? null : await openFile(path, "w");
    if (file !== null) await file.writeFile(chunks);
    else await pipeline(chunks, process.stdout, { end: false }).catch(ignoreClosedPipe);
  });
}

export async function runCreate(context: CommandContext, input: Input<"create">): Promise<void> {
  const { acl, replicationFactor } = input.options;
  // Nimbus would reject such a key with an AuthorizationException.
  if (!/^[\p{L}\p{M}\p{N}_ .-]+$/u.test(input.args.key))
    throw badOptionError("key", input.args.key, {
      en: "made of letters, digits, spaces, . _ and -",
      zh: "由字母、数字、空格、. _ 和 - 组成的名字",
    });
  const replication = replicationFactor === undefined ? {} : { replication_factor: replicationFactor };
  await upload(context, input, { acl: requireAcl("--acl", acl ?? defaultAcl), ...replication });
}

export function runUpdate(context: CommandContext, input: Input<"update">): Promise<void> {
  return upload(context, input, null);
}

export async function runDelete(context: CommandContext, input: Input<"delete">): Promise<void> {
  const t = createTranslator(texts, context.globals.language);
  await withClient(context, input, async ({ calls }) => {
    for (const key of input.args.keys) {
      await calls.deleteBlob({ key });
      printResult(context, { deleted: key }, `${t("deleted", { key })}\n`);
    }
  });
}

export async function runSetAcl(context: CommandContext, input: Input<"set-acl">): Promise<void> {
  const { key } = input.args;
  const acl = requireAcl("--set", input.options.set ?? "");
  const [blob] = await withClient(context, input, async (client) => {
    const { settable } = await client.calls.getBlobMeta({ key });
    await client.calls.setBlobMeta({ key, meta: { ...settable, acl } });
    await warnOfUncheckedAcl(context, client.calls);
    // Read the ACL back, because Apache's nimbus may have added entries to it.
    return listBlobs(client, [key]);
  });
  const text = createTranslator(texts, context.globals.language)("aclSet", { key, acl: blob?.acl.join(",") ?? "" });
  printResult(context, { ...blob }, `${escapeControls(text)}\n`);
}

export async function runReplication(context: CommandContext, input: Input<"replication">): Promise<void> {
  const { key } = input.args;
  const { read, update, replicationFactor: replication } = input.options;
  if (update !== (replication !== undefined) || (read && update))
    throw badOptionError("--replication-factor", String(replication ?? ""), {
      en: "used with --update and without --read",
      zh: "和 --update 一起给出的值，并且不能带 --read",
    });
  const count = await withClient(context, input, async ({ calls }) => {
    if (replication === undefined) return calls.getBlobReplication({ key });
    if (await hasLocalBlobStore(calls)) throw fixedReplicationError(key);
    return calls.updateBlobReplication({ key, replication });
  });
  const text = createTranslator(texts, context.globals.language)("replication", { key, count });
  printResult(context, { key, replication: count }, `${text}\n`);
}

async function upload(
  context: CommandContext,
  input: Input<"create" | "update">,
  meta: SettableBlobMeta | null,
): Promise<void> {
  const { key } = input.args;
  const path = input.options.file;
  if (path === undefined && process.stdin.isTTY)
    throw badOptionError("--file", "", {
      en: "specified unless the content is piped in",
      zh: "一个文件，除非内容来自管道",
    });
  await using file = path === undefined ? null : await openFile(path, "r");
  const bytes = await withClient(context, input, async (client) => {
    const content = addAbortSignal(context.interrupted, file?.createReadStream({ autoClose: false }) ?? process.stdin);
    const size = await writeBlob(client, key, content, meta);
    if ("acl" in input.options && input.options.acl !== undefined) await warnOfUncheckedAcl(context, client.calls);
    return size;
  });
  const text = createTranslator(texts, context.globals.language)(meta === null ? "updated" : "created", { key, bytes });
  printResult(context, { key, bytes }, `${text}\n`);
}

function withClient<T>(
  context: CommandContext,
  input: ConfInput,
  work: (client: NimbusClient) => Promise<T>,
): Promise<T> {
  return withNimbus(context, input, "blobstore", (_calls, _runtime, client) => work(client));
}

async function warnOfUncheckedAcl(context: CommandContext, calls: NimbusCalls): Promise<void> {
  if ((await detectEngine(calls)) === "storm-lab") warn(context, texts.aclUnchecked[context.globals.language]);
}

function requireAcl(option: string, text: string): AccessControl[] {
  const acl = parseAcl(text);
  if (acl !== null) return acl;
  throw badOptionError(option, text, {
    en: "an ACL such as u:alice:rwa,o::r",
    zh: "ACL，例如 u:alice:rwa,o::r",
  });
}

/** Ignores a broken pipe, which occurs when a reader such as `head` exits early. */
function ignoreClosedPipe(error: NodeJS.ErrnoException): void {
  if (error.code !== "EPIPE") throw error;
}

/** Opens a file that the user named. Throws SL-COMMAND-VALUE if that fails. */
async function openFile(path: string, mode: "r" | "w"): Promise<FileHandle> {
  try {
    const file = await open(path, mode);
    if (!(await file.stat()).isDirectory()) return file;
    await file.close();
    throw new Error("EISDIR: it is a folder");
  } catch (error) {
    throw commandValueError({
      what: { en: `cannot open ${path}`, zh: `无法打开文件 ${path}` },
      why: verbatim(getErrorMessage(error)),
      hint: {
        en: "specify a file with -f; to upload a folder, first pack it as a .tar.gz or .zip file",
        zh: "用 -f 指定一个文件；文件夹要先打包成 .tar.gz 或 .zip",
      },
    });
  }
}

function fixedReplicationError(key: string): StormLabError {
  return commandValueError({
    what: { en: "--update is not supported on this cluster", zh: "此集群不支持 --update" },
    why: {
      en: `each nimbus keeps one copy of ${key} on its disk; the replication factor can only be changed with an HDFS blob store`,
      zh: `每个 nimbus 在本地磁盘上保存 ${key} 的一个副本；只有基于 HDFS 的 blob store 才能修改副本数`,
    },
    hint: { en: "to get more copies, run more nimbuses", zh: "如需更多副本，请增加 nimbus 的数量" },
  });
}
