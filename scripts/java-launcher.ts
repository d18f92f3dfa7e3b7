/**
 * `node scripts/run.mjs scripts/java-launcher.ts` compiles StormLabLauncher.java and StormLabBridge.java of src/storm/java, and writes
 * their classes into the TypeScript files beside them. It needs a JDK and Maven. Those files are committed, so that neither the build nor a
 * user needs one.
 */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { fetchStormJars } from "./interop/apache-storm-jars.ts";

const folder = join(import.meta.dirname, "..", "src", "storm", "java");
const classPath = join(await fetchStormJars(), "*");

compile("jar-launcher/StormLabLauncher.java", "launcher-class.ts", ([text]) => `launcherClassBase64 = ${text}`);
compile(
  "link/StormLabBridge.java",
  "bridge-classes.ts",
  (texts) => `bridgeClassesBase64 = [\n  ${texts.join(",\n  ")},\n]`,
);

/** `declare` gets each class as a string literal. */
function compile(path: string, output: string, declare: (literals: readonly string[]) => string): void {
  const source = join(folder, path);
  const classes = mkdtempSync(join(tmpdir(), "storm-lab-launcher-"));
  try {
    const options = ["--release", "8", "-nowarn", "-proc:none", "-cp", classPath];
    execFileSync("javac", [...options, "-d", classes, source], { stdio: "inherit" });
    const literals = readdirSync(classes)
      .sort()
      .map((name) => `\`\n${readFileSync(join(classes, name), "base64").replaceAll(/.{1,120}/g, "$&\n")}\``);
    const lines = [
      `/** The compiled ${basename(source)}. scripts/java-launcher.ts writes this file. */`,
      "",
      `// The source's SHA-256: ${createHash("sha256").update(readFileSync(source)).digest("hex")}`,
      `export const ${declare(literals)};`,
    ];
    writeFileSync(join(dirname(source), output), `${lines.join("\n")}\n`);
  } finally {
    rmSync(classes, { recursive: true });
  }
}
