/** Checks that storm-lab knows every key of Storm's own defaults, with Storm's own value. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { fetchStormJars } from "../../../scripts/interop/apache-storm-jars.ts";
import { knownKeys } from "../../../src/storm/conf/index.ts";
import { repositoryRoot, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";

const program = join(repositoryRoot, "test", "interop", "conf", "storm-defaults.java");
/** Keys whose values are machine-specific paths. */
const here = new Set(["dev.zookeeper.path"]);
/** Defaults that differ on purpose: our UI listens only on loopback (docs/design/security.md). */
const others = new Map([["ui.host", "127.0.0.1"]]);

test("our conf defaults match Apache Storm's", { skip: interopSkipped }, async () => {
  const java = ["-cp", join(await fetchStormJars(), "*"), program];
  const { stdout } = await promisify(execFile)("java", java, { timeout: timeouts.command });
  const defaults = JSON.parse(stdout.slice(stdout.indexOf("{"))) as Record<string, unknown>;
  assert.ok(Object.keys(defaults).length > 250);
  for (const [key, value] of Object.entries(defaults)) {
    assert.ok(Object.hasOwn(knownKeys, key), key);
    if (!here.has(key)) assert.deepEqual(knownKeys[key]?.default, others.get(key) ?? value, key);
  }
});
