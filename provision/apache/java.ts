/** Finds the Java of a machine, for Apache's daemons. */
import { quoteShellArg } from "../../src/platform/base/index.ts";
import type { Runtime } from "../../src/runtime/index.ts";
import { runTool } from "../machine/tool.ts";
import { type ApacheSoftware, parseStormMajorFromName } from "./software.ts";

export interface Java {
  /** The folder that contains `bin`. */
  readonly home: string;
  /** The major version: 17, or 8 for a Java that calls itself 1.8. */
  readonly version: number;
}

/** The oldest Java that runs Apache Storm 2.8 and ZooKeeper. */
export const javaMin = 17;
/** The oldest Java that runs Apache Storm 3. */
const javaMinOfStorm3 = 25;

/** `unneeded`: nothing there needs Java, so nobody has looked. */
export type JavaLookup = Java | "missing" | "unneeded";

/** Looks where Apache's scripts look. */
const javaLookup = `if [ -n "$JAVA_HOME" ] && [ -x "$JAVA_HOME/bin/java" ]; then echo "$JAVA_HOME/bin/java"; else command -v java; fi`;
/** Many people set JAVA_HOME in /etc/profile, which a program started over SSH or by systemd has not read. Then a login shell finds it. */
const loginShellJavaLookup = `bash -lc '${javaLookup}' 2>/dev/null | tail -n 1`;

/** Prints what `parseJava` reads, in any `sh`. The file `release` says it sooner than Java itself, but some packages lack the file. */
const javaScript = `java=$(${javaLookup}) || java=$(${loginShellJavaLookup})
home=$(readlink -f "$java") && home=\${home%/bin/java}
told=$([ -x "$java" ] && sed -n 's/^JAVA_VERSION="/java-version /p' "$home/release" 2>/dev/null)
[ -z "$told" ] || told="java-home $home
$told"
[ -n "$told" ] || told=$([ -x "$java" ] && "$java" -XshowSettings:properties -version 2>&1 |
  sed -n -e 's/^ *java\\.home = /java-home /p' -e 's/^ *java\\.specification\\.version = /java-version /p')
echo "\${told:-java-missing}"
`;

/** What a machine has, and what Apache's programs need there. */
export interface JavaFacts {
  readonly java: JavaLookup;
  /** The major version. Default: `javaMin`. */
  readonly javaNeeded?: number;
  /** That of JAVA_HOME or PATH. Default: `java`. */
  readonly usualJava?: JavaLookup;
}

/** Packages and version managers install Java there. */
const otherJavas = `for home in /usr/lib/jvm/* /usr/java/* /opt/*j[dr][ke]* "$HOME"/.sdkman/candidates/java/*; do
  [ ! -x "$home/bin/java" ] || sed -n "s|^JAVA_VERSION=\\"\\([0-9]*\\).*|java-other \\1 $home|p" "$home/release" 2>/dev/null
done
`;

/** Prints what `parseJavaFacts` reads. A folder's name need not tell which Storm it holds, but the names of its jars do. */
export function buildJavaProbeScript(software: readonly ApacheSoftware[]): string {
  const locations = software.flatMap(({ program, source, home }) => (program === "apache-storm" ? [source, home] : []));
  if (locations.length === 0) return javaScript;
  const names = locations.map(
    (location) => `${quoteShellArg(location)} ${quoteShellArg(location)}/lib*/storm-client-*.jar`,
  );
  return `printf 'storm-name %s\\n' ${names.join(" ")}\n${otherJavas}${javaScript}`;
}

/** The machine's usual Java counts. If that is too old for Storm 3, the oldest other one that fits does. */
export function parseJavaFacts(text: string): JavaFacts {
  const usual = parseJava(text);
  if (parseStormMajor(text) < 3) return { java: usual };
  const others = [...text.matchAll(/^java-other (\d+) (.+)$/gm)].map(([, version, home = ""]) => ({
    home,
    version: Number(version),
  }));
  const fit = [usual, ...others.sort((a, b) => a.version - b.version)].find(
    (java) => typeof java !== "string" && java.version >= javaMinOfStorm3,
  );
  return { java: fit ?? usual, javaNeeded: javaMinOfStorm3, usualJava: usual };
}

/** 0: no name tells it. */
function parseStormMajor(text: string): number {
  return Math.max(
    0,
    ...[...text.matchAll(/^storm-name (.+)$/gm)].map(([, name = ""]) => parseStormMajorFromName(name) ?? 0),
  );
}

function parseJava(text: string): JavaLookup {
  const home = /^java-home (.+)$/m.exec(text)?.[1];
  const version = /^java-version (?:1\.)?(\d+)/m.exec(text)?.[1];
  if (home !== undefined && version !== undefined) return { home, version: Number(version) };
  return text.includes("java-missing") ? "missing" : "unneeded";
}

/** Returns this machine's usual Java. */
export async function findLocalJava(runtime: Runtime): Promise<JavaLookup> {
  return (await readLocalJavaFacts(runtime, [])).java;
}

/** Returns this machine's Java for these programs. */
export async function readLocalJavaFacts(runtime: Runtime, software: readonly ApacheSoftware[]): Promise<JavaFacts> {
  let text = "";
  const run = await runTool(runtime, "sh", ["-c", buildJavaProbeScript(software)], (line) => {
    text += `${line}\n`;
  });
  return parseJavaFacts(run === null ? "java-missing" : text);
}
