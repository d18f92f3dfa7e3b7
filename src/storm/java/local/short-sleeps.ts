/**
 * Storm's local mode spends seconds of its start asleep: its loops look for work once a second, and each closed ZooKeeper client waits
 * 100 ms. This makes a jar with copies of those four classes, in which only these times are shorter. Decision 076 says why.
 */
import { createHash } from "node:crypto";
import { dirname } from "../../../platform/base/paths.ts";
import { type Runtime, readBytesIfExists, replaceFile } from "../../../runtime/index.ts";
import { launcherClass } from "../jar-launcher/shared-files.ts";
import { replaceMethod } from "../link/bridge.ts";
import { ClassFile } from "../link/class-file.ts";

interface Sleep {
  /** The jar of Storm that has the class. */
  readonly jar: string;
  readonly path: string;
  /** The start of the class's SHA-256. Any other class stays as it is. */
  readonly sha256: string;
  /** The index of the method `sleep` in the class's constant pool, as `javap -c` shows it. */
  readonly method: number;
  /** The index of the time, and the new one, which is at most 127. Null: the launcher's `sleepInTimer` is called instead, and decides. */
  readonly time: { readonly constant: number; readonly newMs: number } | null;
}

const version = "2.8.3";
const sleeps: readonly Sleep[] = [
  { jar: "storm-client", path: "StormTimer$StormTimerTask", sha256: "899691901f56496a", method: 85, time: null },
  {
    jar: "storm-server",
    path: "daemon/supervisor/Slot",
    sha256: "7dbc9a257fc8defe",
    method: 397,
    time: { constant: 524, newMs: 50 },
  },
  {
    jar: "storm-server",
    path: "nimbus/AssignmentDistributionService",
    sha256: "011aca74188307c1",
    method: 207,
    time: { constant: 205, newMs: 50 },
  },
  {
    jar: "storm-shaded-deps",
    path: "shade/org/apache/zookeeper/ClientCnxnSocketNIO",
    sha256: "dffb150c7a31920f",
    method: 326,
    time: { constant: 319, newMs: 1 },
  },
];

/** Source: JVM specification, 6.5. `bipush` and `i2l` together are as long as `ldc2_w`, so nothing else in the class moves. */
const opcodes = { ldc2_w: 0x14, invokestatic: 0xb8, bipush: 0x10, i2l: 0x85 } as const;

/** Returns the jar, which must come before Storm's on the class path. Null: this Storm is not the one whose classes are known. */
export async function writeShortSleeps({ fs, random }: Runtime, labHome: string, home: string): Promise<string | null> {
  const stats = await Promise.all(sleeps.map(({ jar }) => fs.stat(`${home}/lib/${jar}-${version}.jar`)));
  if (stats.includes(null)) return null;
  const key = createHash("sha256")
    .update(JSON.stringify([sleeps, home, stats]))
    .digest("hex")
    .slice(0, 8);
  const file = `${labHome}/java/local/short-sleeps-${key}.jar`;
  if ((await fs.stat(file)) !== null) return file;
  const { readZipEntry, zipFiles } = await import("../../user-code/index.ts");
  const classes = new Map<string, Uint8Array>();
  for (const sleep of sleeps) {
    const path = `org/apache/storm/${sleep.path}.class`;
    const jar = await readBytesIfExists(fs, `${home}/lib/${sleep.jar}-${version}.jar`);
    const bytes = jar === null ? null : await readZipEntry(jar, path).catch(() => null);
    if (bytes === null || !createHash("sha256").update(bytes).digest("hex").startsWith(sleep.sha256)) return null;
    classes.set(path, shorten(Buffer.from(bytes), sleep));
  }
  await fs.makeDirectory(dirname(file));
  await replaceFile(fs, file, await zipFiles(classes), `.${random.uint32()}`);
  return file;
}

function shorten(bytes: Buffer, { method, time }: Sleep): Buffer {
  if (time === null)
    return replaceMethod(new ClassFile(bytes), method, {
      owner: launcherClass,
      name: "sleepInTimer",
      descriptor: "(J)V",
    });
  const { constant, newMs } = time;
  const call = [opcodes.invokestatic, method >> 8, method & 0xff];
  const old = Buffer.from([opcodes.ldc2_w, constant >> 8, constant & 0xff, ...call]);
  for (let at = bytes.indexOf(old); at >= 0; at = bytes.indexOf(old, at + 1))
    bytes.set([opcodes.bipush, newMs, opcodes.i2l], at);
  return bytes;
}
