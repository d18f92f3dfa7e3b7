/** Prepares a topology for Apache Storm, including uploading the storm-lab executable that runs its components. */
import { createHash } from "node:crypto";
import { Readable } from "node:stream";
import { constants, createGzip } from "node:zlib";
import packageFile from "../../../package.json" with { type: "json" };
import { quoteShellArg } from "../../platform/base/index.ts";
import { encodeTarEntry, tarEnd } from "../../platform/base/tar.ts";
import type { StormTopology } from "../../platform/wire/thrift/index.ts";
import { getSelfCommand } from "../../runtime/index.ts";
import { readProgramTarget, requireProgram } from "../../software/index.ts";
import { keepBlob } from "../client/index.ts";
import { type Conf, type TopologyDescription, toSubprocessDescription } from "../topology/index.ts";
import {
  bundledProgram,
  confFromJson,
  confToJson,
  findLimitedFeatures,
  type PackedCode,
  topologyToThrift,
} from "../user-code/index.ts";
import type { SubmitContext } from "./context.ts";
import { registerJsonClasses } from "./json-classes.ts";

export { registerJsonClasses, unregisterJsonClasses } from "./json-classes.ts";

export interface ApacheSubmissionOptions {
  readonly description: TopologyDescription;
  readonly packed: PackedCode;
  readonly conf: Conf;
  /** The path of storm-lab as a single executable, or null if there is none. */
  readonly executable: string | null;
}

/** The arguments of nimbus' `submitTopology` that depend on the engine. */
export interface ApacheSubmission {
  readonly topology: StormTopology;
  readonly jsonConf: string;
}

type UploadContext = Omit<SubmitContext, "signal">;

const blobsKey = "topology.blobstore.map";

/** Prepares a topology that Apache Storm can run. Throws SL-HOST-EXECUTABLE if `executable` names no file. */
export async function prepareForApacheStorm(
  context: UploadContext,
  { description, packed, conf, executable }: ApacheSubmissionOptions,
): Promise<ApacheSubmission> {
  const { onEvent } = context;
  for (const { name, why } of findLimitedFeatures(packed.sources, conf))
    onEvent({ type: "featureLimited", feature: name, reason: why });
  const needsProgram = description.components.some(({ shell }) => shell === undefined);
  const key = needsProgram ? ((await uploadProgram(context, executable)) ?? (await uploadStartScript(context))) : null;
  const blob = { localname: bundledProgram.program, uncompress: true };
  const blobs = key === null ? {} : { [blobsKey]: { ...(conf[blobsKey] as Conf | undefined), [key]: blob } };
  const cluster = confFromJson(await context.client.calls.getNimbusConf({}), {
    en: "the nimbus configuration",
    zh: "nimbus 的配置",
  });
  return {
    topology: topologyToThrift(toSubprocessDescription(description), packed.entry, { isBundled: key !== null }),
    jsonConf: confToJson(
      { ...createZooKeeperAuth(context), ...registerJsonClasses(description, conf, cluster), ...blobs },
      { en: "the topology configuration", zh: "topology 的配置" },
    ),
  };
}

/**
 * Returns the user and password by which a topology's workers authenticate with ZooKeeper. Storm's nimbus requires them
 * if the daemons authenticate, and ignores them otherwise. The client's storm.yaml may set them. Otherwise each
 * topology gets its own. Source: StormSubmitter.prepareZookeeperAuthentication.
 */
export function createZooKeeperAuth({ runtime: { random }, client }: Pick<SubmitContext, "runtime" | "client">): Conf {
  const given = client.conf.get("storm.zookeeper.topology.auth.payload");
  const scheme = client.conf.get("storm.zookeeper.topology.auth.scheme");
  if (typeof given === "string" && typeof scheme === "string")
    return { "storm.zookeeper.topology.auth.scheme": scheme, "storm.zookeeper.topology.auth.payload": given };
  const [user, password] = [random.bytes(8), random.bytes(16)].map((bytes) => Buffer.from(bytes).toString("hex"));
  return {
    "storm.zookeeper.topology.auth.scheme": "digest",
    "storm.zookeeper.topology.auth.payload": `${user}:${password}`,
  };
}

/**
 * Stores this program as a blob in the cluster, and returns the key.
 * Null means that the program is not a single file that another machine could run.
 */
async function uploadProgram(
  { runtime, client, onEvent }: UploadContext,
  executable: string | null,
): Promise<string | null> {
  const path = executable === null ? null : await requireProgram({ runtime, executable });
  const target = path === null ? null : await readProgramTarget(runtime, path);
  if (path === null || target === null) return null;
  const program = await runtime.fs.readFile(path);
  const starter = Buffer.from(buildStartScript(`Linux ${target.processor}`));
  const digest = createHash("sha256").update(starter).update(program).digest("hex").slice(0, digestLength);
  // Because of the key's suffix, Storm unpacks the blob with tar, which keeps the files executable.
  const key = `storm-lab-${packageFile.version}-${digest}${keySuffix}`;
  const buildArchive = () =>
    zipped([
      encodeTarEntry({ path: bundledProgram.starter, isExecutable: true, bytes: starter }),
      encodeTarEntry({ path: "storm-lab", isExecutable: true, bytes: program }),
      tarEnd,
    ]);
  const isNew = await keepBlob(client, key, buildArchive, (sentBytes, totalBytes) =>
    onEvent({ type: "uploadProgress", sentBytes, totalBytes }),
  );
  if (isNew) onEvent({ type: "programUploaded", key });
  return key;
}

/** Uploads a script that runs this installation of storm-lab, for nodes that share its files. Returns the blob key. */
async function uploadStartScript({ client, onEvent }: UploadContext): Promise<string> {
  onEvent({ type: "programUnavailable" });
  const starter = Buffer.from(buildInstalledScript(getSelfCommand()));
  const digest = createHash("sha256").update(starter).digest("hex").slice(0, digestLength);
  const key = `storm-lab-${packageFile.version}-${digest}${keySuffix}`;
  const entry = encodeTarEntry({ path: bundledProgram.starter, isExecutable: true, bytes: starter });
  await keepBlob(client, key, () => zipped([entry, tarEnd]));
  return key;
}

function buildInstalledScript(command: readonly string[]): string {
  const checks = command.filter((word) => word.startsWith("/")).map((path) => `[ -r ${quoteShellArg(path)} ] && `);
  return `#!/bin/sh
${checks.join("")}exec ${command.map(quoteShellArg).join(" ")} "$@"
command -v storm-lab >/dev/null && exec storm-lab "$@"
echo "this node has no storm-lab on its PATH; install it here, or submit with the single executable (npm run build:binary)" >&2
exit 127
`;
}

const digestLength = 16;
const keySuffix = ".tgz";

/** Returns true for the blob key of an uploaded storm-lab executable or Apache Storm distribution. */
export function isProgramKey(key: string): boolean {
  return /^storm-lab-.+\.(?:tgz|tar)$/.test(key);
}

/** Compresses for speed rather than size, because the upload happens only once per cluster. */
async function zipped(entries: readonly Uint8Array[]): Promise<Uint8Array> {
  return Buffer.concat(
    await Readable.from(entries)
      .pipe(createGzip({ level: constants.Z_BEST_SPEED }))
      .toArray(),
  );
}

/** ShellBolt starts the script with one argument: `component FILE#ID`. The script's messages go to the worker's log. */
function buildStartScript(machine: string): string {
  return `#!/bin/sh
here=$(uname -sm)
[ "$here" = "${machine}" ] && exec "\${0%/*}/storm-lab" "$@"
command -v storm-lab >/dev/null && exec storm-lab "$@"
echo "the storm-lab that came with this topology is for ${machine}; this node is $here, and has none on its PATH" >&2
exit 127
`;
}
