/** Says which calls of Storm 0.x and 1.x go to the classes in `bridge/`. This code is pure. */
import { type CallRedirects, formatCall } from "../rewriter/rewrite-classes.ts";
import { bridgeClassesBase64 } from "./bridge-classes.ts";
import { ClassFile, type Reference } from "./class-file.ts";
import type { ClassPath } from "./class-path.ts";

type Redirect = readonly [call: Reference, target: Reference];

const oldStorm = "StormLabOldStorm";

/** JStorm has a constructor for strings. Storm's own takes the same array. */
const values = { owner: "org/apache/storm/tuple/Values", name: "<init>" };
const constructors: ReadonlyArray<[string, Reference]> = [
  [
    formatCall({ ...values, descriptor: "([Ljava/lang/String;)V" }),
    { ...values, descriptor: "([Ljava/lang/Object;)V" },
  ],
];

/** Returns the classes that a jar with redirected calls needs. */
export function loadBridge(): ClassFile[] {
  return bridgeClassesBase64.map((text) => new ClassFile(Buffer.from(text, "base64")));
}

/** Returns the calls that StormLabBridge.java has, and that the Storm of `classPath` lacks. */
export function listBridgeRedirects(classPath: ClassPath): CallRedirects {
  const missing = listRedirects("StormLabBridge", classPath).filter(([call]) => classPath.findMember(call) === null);
  return new Map([...constructors, ...missing.map(([call, target]) => [formatCall(call), target] as const)]);
}

/** Returns the calls and casts that behave differently since Storm 2. Only old code gets them. */
export function listOldStormRedirects(classPath: ClassPath): CallRedirects {
  const calls = listRedirects(oldStorm, classPath).filter(([call]) => classPath.findMember(call) !== null);
  const casts = ["Long", "Double"].map(
    (type): Redirect => [
      { owner: `java/lang/${type}`, name: "", descriptor: "" },
      { owner: oldStorm, name: `to${type}`, descriptor: `(Ljava/lang/Object;)Ljava/lang/${type};` },
    ],
  );
  return new Map([...calls, ...casts].map(([call, target]) => [formatCall(call), target]));
}

/** The class `ForX` in `outer` has the methods that take the place of those of Storm's class `X`. */
function listRedirects(outer: string, classPath: ClassPath): Redirect[] {
  const prefix = `${outer}$For`;
  const redirects: Redirect[] = [];
  for (const bridge of loadBridge().filter(({ name }) => name.startsWith(prefix)))
    for (const owner of classPath.findStormClasses(bridge.name.slice(prefix.length)))
      for (const { name, descriptor } of [...bridge.members.values()].filter((member) => member.name !== "<init>")) {
        // The object of an instance method comes first.
        const call = { owner, name, descriptor: descriptor.replace(`(L${owner};`, "(") };
        redirects.push([call, { owner: bridge.name, name, descriptor }]);
      }
  return redirects;
}
