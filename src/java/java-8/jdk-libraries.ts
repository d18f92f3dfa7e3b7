/** Supplies the libraries that JDK 8 included, for sources and for prebuilt jars. */
import { isStormLabError } from "../../platform/base/index.ts";
import type { PinnedLibrary } from "../../software/index.ts";
import { installLibraries, jaxbJars } from "../build/libraries.ts";
import type { BuildEvent, JavaContext } from "../context.ts";
import type { ProgramCode } from "../program/program-code.ts";
import { describeRemovedApi } from "./removed-apis.ts";

interface JdkLibrary {
  readonly name: string;
  /** The first Java without it. */
  readonly removedIn: number;
  readonly call: RegExp;
  /** The package of its API, if that was removed, too. */
  readonly removedPackage?: string;
  /** A program with one of these classes brings its own implementation. */
  readonly ownClasses: readonly string[];
  readonly jars: readonly PinnedLibrary[];
}

const jdkLibraries: readonly JdkLibrary[] = [
  {
    name: "JAXB",
    removedIn: 11,
    call: /^javax\/xml\/bind\//,
    removedPackage: "javax/xml/bind/",
    ownClasses: ["com/sun/xml/bind/v2/ContextFactory"],
    jars: jaxbJars,
  },
  {
    name: "Nashorn (JavaScript)",
    removedIn: 15,
    call: /^javax\/script\/ScriptEngineManager\.getEngine/,
    ownClasses: [
      "org/openjdk/nashorn/api/scripting/NashornScriptEngine",
      "com/oracle/truffle/js/scriptengine/GraalJSScriptEngine",
    ],
    // Storm provides the core of ASM.
    jars: ["nashorn", "asmCommons", "asmTree", "asmUtil"],
  },
];

/**
 * Returns the jars that the code needs on this major version of Java, and warns about parts of JDK 8 that stay missing.
 * Throws SL-DOWNLOAD if the program's own code needs a jar that cannot be downloaded.
 */
export async function supplyJdkLibraries(
  context: JavaContext<BuildEvent>,
  code: ProgramCode,
  javaVersion: number,
): Promise<string[]> {
  const own = [...code.calls.own];
  const all = [...own, ...code.calls.libraries];
  const paths: string[] = [];
  for (const { name, removedIn, call, removedPackage, ownClasses, jars } of jdkLibraries) {
    const isCall = (each: string) => call.test(each);
    const isNeeded = all.some(isCall) || (removedPackage !== undefined && code.namesClass(removedPackage));
    if (javaVersion < removedIn || !isNeeded || ownClasses.some((each) => code.hasClass(each))) continue;
    try {
      paths.push(...(await installLibraries(context, jars)));
    } catch (error) {
      // Much library code never runs, so it must not stop a program on a machine that is offline.
      if (own.some(isCall) || !isStormLabError(error, "SL-DOWNLOAD")) throw error;
      const text = {
        en: `a library may need ${name}, which was included in Java 8. It could not be downloaded, so the program will run without it`,
        zh: `某个库可能需要 Java 8 自带的 ${name}，但下载失败，程序将在缺少该库的情况下运行`,
      };
      context.onEvent({ type: "jarWarning", text });
    }
  }
  // Warn in advance, because the program may catch the error, or meet it only in a worker.
  const [text] = own
    .map((call) => call.slice(0, call.indexOf(".")))
    .flatMap((owner) => (code.hasClass(owner) ? [] : (describeRemovedApi(owner.replaceAll("/", ".")) ?? [])));
  if (text !== undefined && javaVersion > 8) context.onEvent({ type: "jarWarning", text });
  return paths;
}
