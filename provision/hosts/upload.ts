/**
 * Uploads a file atomically: writes a temporary file, verifies it and renames it. Uploads are resumable. The transport
 * protects the bytes, so the size proves a new upload complete. Only bytes of an earlier one need a checksum.
 */
import { must } from "../../src/platform/base/index.ts";
import type { Runtime } from "../../src/runtime/index.ts";
import { computeChecksum, readFrom } from "../../src/software/index.ts";
import type { RunOptions, RunResult, UploadOptions } from "../site/host.ts";
import { diskFullError, writeRefusedError } from "./ssh/errors.ts";

interface Runner {
  readonly name: string;
  run(args: readonly string[], options?: RunOptions): Promise<RunResult>;
}

/**
 * In all scripts, $1 is the file, $2 its size, $3 its optional mode, and $4 its optional SHA-256. This one prints the
 * size of an existing file, the number of bytes already uploaded, and the free disk space in kilobytes.
 */
const inspectScript = `folder=$(dirname "$1")
mkdir -p "$folder" || exit 1
[ -w "$folder" ] || { echo "Permission denied" >&2; exit 1; }
if [ -f "$1" ]; then wc -c <"$1"; else echo none; fi
if [ -f "$1.part" ]; then wc -c <"$1.part"; else echo 0; fi
df -Pk "$folder" 2>/dev/null | tail -n 1 | { read -r _ _ _ free _; echo "$free"; }`;

/** Keeps the existing file. Exits with 9 if it is another. */
const keepScript = `echo "$4  $1" | sha256sum -c >/dev/null 2>&1 || exit 9
[ -z "$3" ] || chmod "$3" "$1"`;

/** Moves the upload into place. Exits with 9 if it differs. Never replaces a folder. */
const installScript = `[ "$(wc -c <"$1.part")" -eq "$2" ] &&
  { [ -z "$4" ] || echo "$4  $1.part" | sha256sum -c >/dev/null 2>&1; } || { rm "$1.part"; exit 9; }
chmod "\${3:-644}" "$1.part" && mv -fT "$1.part" "$1"`;
const isDamaged = 9;

/** Rejects with SL-HOST-FILE. */
export async function uploadFile(
  runtime: Runtime,
  host: Runner,
  local: string,
  remote: string,
  { mode, onProgress, signal }: UploadOptions,
): Promise<void> {
  const size = must(await runtime.fs.stat(local), local).size;
  let checksum = "";
  const runScript = async (script: string, input?: AsyncIterable<Uint8Array>): Promise<RunResult> => {
    const scriptArgs = [remote, `${size}`, mode?.toString(8) ?? "", checksum];
    const ended = await host.run(["sh", "-c", script, "sh", ...scriptArgs], { input, signal });
    if (ended.code !== 0 && ended.code !== isDamaged) throw writeRefusedError(host.name, remote, ended.stderr.trim());
    return ended;
  };

  // Resuming from a different file's partial upload is detected only by the final checksum, so retry from the start.
  for (const isLastTry of [false, true]) {
    const [existing, there = "", free = ""] = (await runScript(inspectScript)).stdout.split("\n");
    const begin = Number(there) <= size ? Number(there) : 0;
    const mayBeSame = Number(existing) === size;
    if (mayBeSame || begin > 0) checksum ||= await computeChecksum(runtime, local);
    if (mayBeSame && (await runScript(keepScript)).code === 0) return onProgress?.(size, size);
    if (free !== "" && Number(free) * 1024 < size - begin)
      throw diskFullError(host.name, remote, size - begin, Number(free) * 1024);
    const bytes = trackProgress(readFrom(runtime, local, begin, size), begin);
    await runScript(begin === 0 ? 'cat >"$1.part"' : 'cat >>"$1.part"', bytes);
    if ((await runScript(installScript)).code === 0) return;
    if (isLastTry) throw writeRefusedError(host.name, remote, "the file was corrupted in transfer");
  }

  async function* trackProgress(bytes: AsyncIterable<Uint8Array>, begin: number): AsyncGenerator<Uint8Array> {
    let sent = begin;
    onProgress?.(sent, size);
    for await (const chunk of bytes) {
      yield chunk;
      sent += chunk.length;
      onProgress?.(sent, size);
    }
  }
}
