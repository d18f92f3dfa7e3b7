/** Joins the launcher script, the payload, Node and its libraries into the executable for Linux. */
import { createHash } from "node:crypto";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import { executableFormat } from "../../src/software/index.ts";
import { formatLauncher } from "./launcher.ts";

/** Higher levels save little, and a student's first `up` waits for this. */
const gzipLevel = 4;
/** RFC 1952: this byte names the system that compressed the file. It is fixed, so that all systems write the same. */
const gzipSystem = { offset: 9, unix: 3 };

/** `processor` is as `uname -m` prints it. `contents` has the files by the paths of `executableFormat`. */
export async function wrapExecutable(
  processor: string,
  contents: ReadonlyMap<string, Uint8Array>,
  payload: Uint8Array = new Uint8Array(),
): Promise<Buffer> {
  const { scriptBytes } = executableFormat;
  const packed = await Promise.all(
    [...contents].map(async ([path, bytes]) => ({ path, bytes: await compress(bytes) })),
  );
  const hash = createHash("sha256").update(payload);
  const files = [];
  let offset = scriptBytes + payload.length;
  for (const { path, bytes } of packed) {
    hash.update(`${path}\0`).update(bytes);
    files.push({ path, offset, length: bytes.length });
    offset += bytes.length;
  }
  const header = { processor, digest: hash.digest("hex").slice(0, 16), files };
  const script = Buffer.from(formatLauncher(header));
  if (script.length > scriptBytes) throw new Error(`the launcher has ${script.length} bytes, over ${scriptBytes}`);
  return Buffer.concat([
    script,
    Buffer.alloc(scriptBytes - script.length, "\n"),
    payload,
    ...packed.map(({ bytes }) => bytes),
  ]);
}

async function compress(bytes: Uint8Array): Promise<Buffer> {
  const compressed = await promisify(gzip)(bytes, { level: gzipLevel, chunkSize: 1 << 20 });
  compressed[gzipSystem.offset] = gzipSystem.unix;
  return compressed;
}
