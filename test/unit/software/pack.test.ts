/**
 * Checks that a host unpacks what a laptop has packed. A Storm that was packed on Windows lacks the `lib-worker` link,
 * so unpacking must create it.
 */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readdir, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { encodeTarEntry, tarEnd } from "../../../src/platform/base/tar.ts";
import { unpackScript } from "../../../src/software/apache/pack.ts";
import { createTemporaryDirectory } from "../../kit/index.ts";
import { posixOnly } from "../../kit/systems.ts";

describe("the script that unpacks Apache's programs", { skip: posixOnly("sh and symbolic links") }, () => {
  const cases = [
    ["gives Storm the folder of its workers", "lib/storm-client-2.8.3.jar", ["lib", "lib-worker"]],
    ["adds nothing to ZooKeeper", "lib/zookeeper-3.9.4.jar", ["lib"]],
  ] as const;
  for (const [title, path, expected] of cases)
    it(title, async () => {
      await using folder = await createTemporaryDirectory();
      await writeFile(folder.join("home.tar"), [
        encodeTarEntry({ path, isExecutable: false, bytes: Buffer.alloc(1) }),
        tarEnd,
      ]);
      execFileSync("sh", ["-c", unpackScript, "sh", folder.join("home")]);
      assert.deepEqual((await readdir(folder.join("home"))).sort(), expected);
    });
});
