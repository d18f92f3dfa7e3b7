/**
 * Builds a jar with rewritten Storm classes (listed in storm-rewrites.ts) that listen only on loopback and refuse other
 * accounts. Without it, a LocalCluster that the program creates opens ZooKeeper, and optionally nimbus and Netty, to
 * everyone, and no setting prevents that. The rewritten LocalCluster also calls DaemonCalls.java instead of nimbus and
 * supervisors.
 */
import { createHash } from "node:crypto";
import { ClassFile, type Reference } from "../../../java/index.ts";
import {
  findStormJars,
  findSupportSources,
  formatCall,
  loadSupportClasses,
  planRewrites,
  type RewriteJob,
  type Rewriter,
  rewriteClasses,
  stormRewrites,
} from "../../../java/toolchain.ts";
import { must } from "../../../platform/base/index.ts";
import { basename, dirname } from "../../../platform/base/paths.ts";
import { type Runtime, replaceFile } from "../../../runtime/index.ts";
import { loadExtensionFiles } from "../listening/extension-files.ts";

const socketAddress = "java/net/InetSocketAddress";
/** Source: JVM specification, 6.5. */
const newOpcode = 0xbb;
const daemons = ["org/apache/storm/daemon/nimbus/Nimbus", "org/apache/storm/daemon/supervisor/Supervisor"];
const zooKeeperClass = "org/apache/storm/zookeeper/Zookeeper.class";

/**
 * Returns the jar, which must come before Storm's on the class path. Returns null if this Storm version opens its
 * ZooKeeper server in an unknown way.
 */
export async function writeLoopbackJar(
  runtime: Runtime,
  labHome: string,
  home: string,
  rewriter: Rewriter,
): Promise<string | null> {
  const { fs, random } = runtime;
  const jars = (await findStormJars(fs, home)).filter((path) => /^storm-(server|shaded-deps)-/.test(basename(path)));
  const stats = await Promise.all(jars.map((path) => fs.stat(path)));
  const sources = await Promise.all([findSupportSources(fs, "extension"), findSupportSources(fs, "local-mode")]);
  const inputs = JSON.stringify([
    stormRewrites.loopback,
    stormRewrites.accounts,
    sources.map(({ id }) => id),
    jars,
    stats,
  ]);
  const file = `${labHome}/java/local/loopback-${createHash("sha256").update(inputs).digest("hex").slice(0, 8)}.jar`;
  if ((await fs.stat(file)) !== null) return file;
  const { zipFiles } = await import("../../user-code/index.ts");
  const [extension, own] = await Promise.all([
    loadExtensionFiles(rewriter),
    loadSupportClasses(rewriter, "local-mode"),
  ]);
  const files = new Map([...extension, ...[...own].filter(([path]) => path.startsWith("stormlab/"))]);
  const localMode = new ClassFile(
    must(own.get("stormlab/localcluster/DaemonCalls.class"), "the class for the local mode"),
  );
  const redirects = new Map(daemons.flatMap((owner) => listRedirects(localMode, owner)));
  const jobs = (await planRewrites(fs, jars, stormRewrites.loopback))
    .filter(({ classes }) => classes.every(fitsLoopback))
    .map((job): RewriteJob => ({ ...job, redirects }))
    .concat(await planRewrites(fs, jars, stormRewrites.accounts));
  for (const { name, bytes } of (await rewriteClasses(rewriter, jobs)).flat()) files.set(`${name}.class`, bytes);
  if (!files.has(zooKeeperClass)) return null;
  await fs.makeDirectory(dirname(file));
  await replaceFile(fs, file, await zipFiles(files), `.${random.uint32()}`);
  return file;
}

/**
 * Pairs methods of the class `owner` with their replacements in `localMode`. A replacement has the same name, and takes
 * the `owner` object as its first parameter.
 */
function listRedirects(localMode: ClassFile, owner: string): Array<[string, Reference]> {
  const start = `(L${owner};`;
  const methods = [...localMode.members.values()].filter(({ descriptor }) => descriptor.startsWith(start));
  return methods.map(({ name, descriptor }) => [
    formatCall({ owner, name, descriptor: descriptor.replace(start, "(") }),
    { owner: localMode.name, name, descriptor },
  ]);
}

/**
 * Returns true if the class uses InetSocketAddress only through the constructor that LoopbackAddress replaces. An
 * unknown Storm version may use it in other ways.
 */
function fitsLoopback(file: ClassFile): boolean {
  const uses = [...file.members.values()]
    .flatMap((member) => file.listInstructions(member))
    .flatMap(({ opcode, index }) => file.listReferences(index).map((reference) => ({ opcode, ...reference })));
  return uses.every(
    (use) => use.owner !== socketAddress || use.opcode === newOpcode || use.name + use.descriptor === "<init>(I)V",
  );
}
