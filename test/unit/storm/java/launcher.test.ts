import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { it } from "node:test";
import { join } from "../../../../src/platform/base/paths.ts";
import { repositoryRoot } from "../../../kit/index.ts";

const compiled = {
  "jar-launcher/StormLabLauncher.java": "jar-launcher/launcher-class.ts",
  "link/StormLabBridge.java": "link/bridge-classes.ts",
};

for (const [source, output] of Object.entries(compiled))
  it(`the committed classes of ${source} are made from its present source (scripts/java-launcher.ts)`, () => {
    const read = (name: string) => readFileSync(join(repositoryRoot, "src", "storm", "java", name), "utf8");
    const [, recorded] = /SHA-256: (\w+)/.exec(read(output)) ?? [];
    assert.equal(recorded, createHash("sha256").update(read(source)).digest("hex"));
  });
