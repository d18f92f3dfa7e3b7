import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { it } from "node:test";
import { join } from "../../../../src/platform/base/paths.ts";
import { repositoryRoot } from "../../../kit/index.ts";

const compiled = {
  "storm/java/jar-launcher/StormLabLauncher.java": "launcher-class.ts",
  "storm/java/link/bridge": "bridge-classes.ts",
  "storm/java/rewriter/StormLabRewriter.java": "rewriter-classes.ts",
  "storm/java/listening/extension": "extension-classes.ts",
  "storm/java/local/StormLabLoopback.java": "loopback-class.ts",
  "storm/java/local/StormLabLocalMode.java": "local-mode-class.ts",
  "teaching/topology-check/java/agent": "agent-classes.ts",
};

for (const [source, output] of Object.entries(compiled))
  it(`the committed classes of ${source} are made from its present source (scripts/java-launcher.ts)`, () => {
    const path = join(repositoryRoot, "src", source);
    const files = source.endsWith(".java") ? [path] : readdirSync(path).map((name) => join(path, name));
    const text = files.sort().map((file) => readFileSync(file, "utf8"));
    const [, recorded] = /SHA-256: (\w+)/.exec(readFileSync(join(path, "..", output), "utf8")) ?? [];
    assert.equal(recorded, createHash("sha256").update(text.join("")).digest("hex"));
  });
