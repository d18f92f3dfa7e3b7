/** Finds the Java of a machine, for Apache's daemons. */
import { type Runtime, shellWord } from "../../src/base/index.ts";
import { runTool } from "../machine/tool.ts";
import { type ApacheSoftware, stormMajorIn } from "./software.ts";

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
export type JavaThere = Java | "missing" | "unneeded";

/** Looks where Apache's scripts look. */
const look = `if [ -n "$JAVA_HOME" ] && [ -x "$JAVA_HOME/bin/java" ]; then echo "$JAVA_HOME/bin/java"; else command -v java; fi`;
/** Many people set JAVA_HOME in /etc/profile, which a program started over SSH or by systemd has not read. Then a login shell finds it. */
const lookAsLogin = `bash -lc '${look}' 2>/dev/null | tail -n 1`;

/** Prints what `javaIn` reads, in any `sh`. The file `release` says it sooner than Java itself, but some packages lack the file. */
const javaScript = `java=$(${look}) || java=$(${lookAsLogin})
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
  readonly java: JavaThere;
  /** The major version. Default: `javaMin`. */
  readonly javaNeeded?: number;
  /** That of JAVA_HOME or PATH. Default: `java`. */
  readonly usualJava?: JavaThere;
}

/** Packages and version managers install Java there. */
const otherJavas = `for home in /usr/lib/jvm/* /usr/java/* /opt/*j[dr][ke]* "$HOME"/.sdkman/candidates/java/*; do
  [ ! -x "$home/bin/java" ] || sed -n "s|^JAVA_VERSION=\\"\\([0-9]*\\).*|java-other \\1 $home|p" "$home/release" 2>/dev/null
done
`;

/** Prints what `javaFactsIn` reads. A folder's name need not tell which Storm it holds, but the names of its jars do. */
export function javaScriptFor(software: readonly ApacheSoftware[]): string {
  const places = software.flatMap(({ program, source, home }) => (program === "apache-storm" ? [source, home] : []));
  if (places.length === 0) return javaScript;
  const names = places.map((place) => `${shellWord(place)} ${shellWord(place)}/lib*/storm-client-*.jar`);
  return `printf 'storm-name %s\\n' ${names.join(" ")}\n${otherJavas}${javaScript}`;
}

/** The machine's usual Java counts. If that is too old for Storm 3, the oldest other one that fits does. */
export function javaFactsIn(text: string): JavaFacts {
  const usual = javaIn(text);
  if (stormMajorOf(text) < 3) return { java: usual };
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
function stormMajorOf(text: string): number {
  return Math.max(0, ...[...text.matchAll(/^storm-name (.+)$/gm)].map(([, name = ""]) => stormMajorIn(name) ?? 0));
}

function javaIn(text: string): JavaThere {
  const home = /^java-home (.+)$/m.exec(text)?.[1];
  const version = /^java-version (?:1\.)?(\d+)/m.exec(text)?.[1];
  if (home !== undefined && version !== undefined) return { home, version: Number(version) };
  return text.includes("java-missing") ? "missing" : "unneeded";
}

/** Returns this machine's usual Java. */
export async function javaHere(runtime: Runtime): Promise<JavaThere> {
  return (await javaFactsHere(runtime, [])).java;
}

/** Returns this machine's Java for these programs. */
export async function javaFactsHere(runtime: Runtime, software: readonly ApacheSoftware[]): Promise<JavaFacts> {
  let text = "";
  const run = await runTool(runtime, "sh", ["-c", javaScriptFor(software)], (line) => {
    text += `${line}\n`;
  });
  return javaFactsIn(run === null ? "java-missing" : text);
}
