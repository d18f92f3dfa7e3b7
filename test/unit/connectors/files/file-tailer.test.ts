import assert from "node:assert/strict";
import { it } from "node:test";
import { FileOffsets } from "../../../../src/connectors/files/file-offsets.ts";
import { FileTailer } from "../../../../src/connectors/files/file-tailer.ts";
import { FileTracker } from "../../../../src/connectors/files/file-tracker.ts";
import { type FileSystem, FsError } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { MemoryTransactionalState } from "../../../../src/storm/topology/index.ts";

it("reports an unreadable file once, reads the other files, and retries it", async ({ mock }) => {
  const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  const { runtime } = world.start({ host: "node1" });
  const { fs } = runtime;
  const finish = <T>(promise: Promise<T>) => world.finish(promise, { what: "the disk answers" });
  await finish(fs.makeDirectory("/logs"));
  for (const path of ["/logs/a", "/logs/b"]) await finish(fs.writeFile(path, Buffer.from("line\n")));
  const open = fs.open.bind(fs);
  const deny: FileSystem["open"] = (path, mode) =>
    path === "/logs/a" ? Promise.reject(new FsError("EACCES", path, "denied")) : open(path, mode);
  const denial = mock.method(fs, "open", deny);
  const errors: string[] = [];
  mock.method(runtime.log, "error", (line: string) => errors.push(line));
  const offsets = new FileOffsets(new MemoryTransactionalState(), "files", null);
  const context = { runtime, host: null, defersTaskIds: false, reportError: assert.fail };
  const tailer = new FileTailer(
    runtime,
    new FileTracker({ context, pattern: "/logs", options: {}, offsets }, []),
    () => {},
  );
  const readNext = async () => {
    await world.run({ forMs: 3000 });
    const next = await finish(tailer.next());
    return typeof next === "string" ? next : next.file.path;
  };
  await finish(tailer.begin());
  assert.equal(await readNext(), "/logs/b");
  assert.deepEqual(errors, ["/logs/a cannot be read: denied"]);
  denial.mock.restore();
  assert.equal(await readNext(), "/logs/a");
});
