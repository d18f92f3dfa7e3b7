/**
 * `node scripts/run.mjs scripts/java-launcher.ts` compiles src/storm/java/jar-launcher/StormLabLauncher.java, and writes the class into
 * src/storm/java/jar-launcher/launcher-class.ts. It needs a JDK. That file is committed, so that neither the build nor a user needs one.
 */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const folder = join(import.meta.dirname, "..", "src", "storm", "java", "jar-launcher");
const source = join(folder, "StormLabLauncher.java");
const classes = mkdtempSync(join(tmpdir(), "storm-lab-launcher-"));
try {
  execFileSync("javac", ["--release", "8", "-nowarn", "-d", classes, source], { stdio: "inherit" });
  const base64 = readFileSync(join(classes, "StormLabLauncher.class")).toString("base64");
  const lines = [
    "/** The compiled StormLabLauncher.java. scripts/java-launcher.ts writes this file. */",
    "",
    `// The source's SHA-256: ${createHash("sha256").update(readFileSync(source)).digest("hex")}`,
    `export const launcherClassBase64 = \`\n${base64.replaceAll(/.{1,120}/g, "$&\n")}\`;`,
  ];
  writeFileSync(join(folder, "launcher-class.ts"), `${lines.join("\n")}\n`);
} finally {
  rmSync(classes, { recursive: true });
}
