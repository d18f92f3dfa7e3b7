/**
 * `npm run java` checks src/java/agent with Maven: its format, the compiler's warnings, and its unit tests. It also
 * lints all other Java files. `npm run java -- --format` repairs the format first. It needs Java 25 and Maven 3.10.
 */
import { join } from "node:path";
import { parseArgs } from "node:util";
import { spawnSync } from "cross-spawn";
import { allowUnsafe, apacheStormVersion } from "../src/software/index.ts";

const { values } = parseArgs({ options: { format: { type: "boolean", default: false } } });
const root = join(import.meta.dirname, "..");
const agent = runMaven("format (Spotless), warnings (-Xlint) and tests (JUnit)", "src/java/agent", [
  `-Dstorm.version=${apacheStormVersion}`,
  // An IDE compiles into `target` without -Xlint, and Maven would take those classes as up to date.
  `-Doutput.directory=${join(root, "node_modules", ".cache", "jvm")}`,
  "validate",
  values.format ? "spotless:apply" : "spotless:check",
  "test",
]);
const lint = runMaven("lint of all Java files (Checkstyle)", "scripts/java-lint", ["checkstyle:check"]);
const tests = Number(/Tests run: (\d+), Failures: 0, Errors: 0, Skipped: 0$/m.exec(agent ?? "")?.[1] ?? 0);
const failed = Number(tests === 0) + Number(lint === null);
process.stdout.write(`${tests + Number(lint !== null)} passed, ${failed} failed\n`);
process.exitCode = failed === 0 ? 0 : 1;

/** Returns Maven's output, or prints it and returns null if the build has failed. */
function runMaven(title: string, folder: string, args: readonly string[]): string | null {
  const { status, stdout, error } = spawnSync("mvn", ["--batch-mode", "--no-transfer-progress", ...args], {
    cwd: join(root, folder),
    // Maven exits before the optimizing JIT compiler pays off. Spotless uses sun.misc.Unsafe.
    env: { MAVEN_OPTS: `-XX:TieredStopAtLevel=1 ${allowUnsafe}`, ...process.env },
    stdio: ["ignore", "pipe", "inherit"],
    encoding: "utf8",
  });
  if (status !== 0)
    process.stdout.write(error ? `Maven could not be started; install it and a JDK (${error.message})\n` : stdout);
  process.stdout.write(`${status === 0 ? "✓" : "✗ FAILED  "} ${title}\n`);
  return status === 0 ? stdout : null;
}
