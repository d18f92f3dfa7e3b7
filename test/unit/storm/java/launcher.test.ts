import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { it } from "node:test";
import { repositoryRoot } from "../../../kit/index.ts";

it("the committed class of the Java launcher is made from its present source (scripts/java-launcher.ts)", () => {
  const read = (name: string) =>
    readFileSync(join(repositoryRoot, "src", "storm", "java", "jar-launcher", name), "utf8");
  const [, recorded] = /SHA-256: (\w+)/.exec(read("launcher-class.ts")) ?? [];
  assert.equal(recorded, createHash("sha256").update(read("StormLabLauncher.java")).digest("hex"));
});
