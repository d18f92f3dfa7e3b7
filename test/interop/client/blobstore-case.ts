/**
 * `storm-lab blobstore` and Storm 2.8.3's `storm blobstore` read what the other has written,
 * on one nimbus of either engine.
 */
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { startProcess, startStormLab, type TemporaryDirectory, timeouts } from "../../kit/index.ts";

/** A blob that contains every byte value, and needs several calls to transfer. */
const content = Buffer.from(Uint8Array.from({ length: 700_000 }, (_, index) => (index * 7) % 256));
const usage = 2;
const conflict = 5;
const refused = 11;

/**
 * `address` holds the storm-lab options that select the nimbus. `stock` is the command line that runs `storm
 * blobstore`.
 */
export async function checkBlobstoreCommand(
  directory: TemporaryDirectory,
  address: readonly string[],
  stock: readonly string[],
): Promise<void> {
  const cwd = directory.path;
  const runOurs = async (args: readonly string[], { exitCode = 0, input = "" } = {}) => {
    await using child = startStormLab(["blobstore", ...args, ...address], { cwd, input });
    await child.assertExit(exitCode, timeouts.command);
    return exitCode === 0 ? child.stdout : child.stderr;
  };
  const runStock = async (...args: string[]) => {
    await using child = startProcess(stock[0] ?? "", [...stock.slice(1), ...args], { cwd });
    await child.assertExit(0, timeouts.cluster);
    return child.stdout;
  };
  const assertCopied = async (name: string) => assert.ok(content.equals(await readFile(directory.join(name))), name);
  await writeFile(directory.join("content"), content);

  const runForJson = async (...args: string[]): Promise<unknown> => JSON.parse(await runOurs([...args, "-o", "json"]));
  assert.deepEqual(await runForJson("create", "ours", "-f", "content"), { key: "ours", bytes: 700_000 });
  await runStock("cat", "ours", "-f", "read-by-stock");
  await assertCopied("read-by-stock");
  await runStock("create", "stock", "-f", "content", "-a", "u:alice:rw,o::rwa");
  await runOurs(["cat", "stock", "-f", "read-by-ours"]);
  await assertCopied("read-by-ours");
  assert.match(await runOurs(["list"]), /^ours +\d+ +o::rwa\nstock +\d+ +u:alice:rw-,o::rwa$/m);

  await runOurs(["update", "stock"], { input: "from a pipe\n" });
  assert.equal(await runOurs(["cat", "stock"]), "from a pipe\n");
  await runOurs(["set-acl", "stock", "-s", "u:bob:r,o::rwa"]);
  const [{ version }] = JSON.parse(await runOurs(["list", "stock", "-o", "json"])) as [{ version: number }];
  assert.match(await runStock("list", "stock"), new RegExp(`stock ${version} .*u:bob:r--.*o::rwa`));
  assert.deepEqual(await runForJson("replication", "--read", "ours"), { key: "ours", replication: 1 });
  assert.match(
    await runOurs(["replication", "--update", "-r", "2", "ours"], { exitCode: usage }),
    /\n.*nimbus.* ours .*HDFS/,
  );

  assert.match(await runOurs(["create", "ours"], { exitCode: conflict }), /SL-STORM-KEY-ALREADY-EXISTS/);
  assert.match(await runOurs(["create", "a/b"], { exitCode: usage }), /SL-COMMAND-VALUE .*a\/b/);
  await runOurs(["delete", "ours", "stock"]);
  assert.match(await runOurs(["cat", "ours", "-f", "content"], { exitCode: refused }), /SL-STORM-KEY-NOT-FOUND/);
  await assertCopied("content");
}
