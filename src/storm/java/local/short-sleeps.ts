/**
 * Storm's local mode spends seconds of its start asleep:
 * its loops look for work once a second, and each closed ZooKeeper client waits 100 ms.
 * This makes a jar with copies of those four classes, in which only these times are shorter. Decision 076 says why.
 */
import { createHash } from "node:crypto";
import { parseClass } from "../../../java/index.ts";
import { type RewriteJob, type Rewriter, rewriteClasses } from "../../../java/toolchain.ts";
import { dirname } from "../../../platform/base/paths.ts";
import { type Runtime, readBytesIfExists, replaceFile } from "../../../runtime/index.ts";

interface Sleep {
  /** The jar of Storm that has the class. */
  readonly jar: string;
  /** The class, below `org/apache/storm`. */
  readonly path: string;
  /** The class whose `sleep` it calls. */
  readonly owner: string;
  /** The method of ShortSleeps.java that is called instead. */
  readonly method: string;
}

const shortSleepsClass = "stormlab/local/ShortSleeps";
const version = "2.8.3";
const time = "org/apache/storm/utils/Time";
const sleeps: readonly Sleep[] = [
  { jar: "storm-client", path: "StormTimer$StormTimerTask", owner: time, method: "sleepInTimer" },
  { jar: "storm-server", path: "daemon/supervisor/Slot", owner: time, method: "sleepInSlot" },
  { jar: "storm-server", path: "nimbus/AssignmentDistributionService", owner: time, method: "sleepInNimbus" },
  {
    jar: "storm-shaded-deps",
    path: "shade/org/apache/zookeeper/ClientCnxnSocketNIO",
    owner: "java/lang/Thread",
    method: "sleepAfterClose",
  },
];

/**
 * Returns the jar, which must come before Storm's on the class path.
 * Null: this Storm is not the one whose classes are known.
 */
export async function writeShortSleeps(
  runtime: Runtime,
  labHome: string,
  home: string,
  rewriter: Rewriter,
): Promise<string | null> {
  const { fs, random } = runtime;
  const stats = await Promise.all(sleeps.map(({ jar }) => fs.stat(`${home}/lib/${jar}-${version}.jar`)));
  if (stats.includes(null)) return null;
  const key = createHash("sha256")
    .update(JSON.stringify([shortSleepsClass, sleeps, home, stats]))
    .digest("hex")
    .slice(0, 8);
  const file = `${labHome}/java/local/short-sleeps-${key}.jar`;
  if ((await fs.stat(file)) !== null) return file;
  const { readZipEntry, zipFiles } = await import("../../user-code/index.ts");
  const jobs: RewriteJob[] = [];
  for (const { jar, path, owner, method } of sleeps) {
    const archive = await readBytesIfExists(fs, `${home}/lib/${jar}-${version}.jar`);
    const bytes = archive && (await readZipEntry(archive, `org/apache/storm/${path}.class`).catch(() => null));
    const original = parseClass(bytes && Buffer.from(bytes));
    if (original === null) return null;
    const target = { owner: shortSleepsClass, name: method, descriptor: "(J)V" };
    jobs.push({ classes: [original], redirects: new Map([[`${owner}.sleep:(J)V`, target]]) });
  }
  const copies = (await rewriteClasses(rewriter, jobs)).flat();
  const classes = new Map(copies.map(({ name, bytes }) => [`${name}.class`, bytes]));
  await fs.makeDirectory(dirname(file));
  await replaceFile(fs, file, await zipFiles(classes), `.${random.uint32()}`);
  return file;
}
