/** Says which calls of Storm 0.x and 1.x go to StormLabBridge.java. This code is pure. */
import { type CallRedirects, formatCall } from "../rewriter/rewrite-classes.ts";
import { bridgeClassesBase64 } from "./bridge-classes.ts";
import { ClassFile, type Reference } from "./class-file.ts";
import type { ClassPath } from "./class-path.ts";

/** The name of each class of the bridge, without the name of Storm's class that follows. */
const bridgePrefix = "StormLabBridge$For";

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

/** Returns the calls that the bridge has, and that the Storm of `classPath` lacks. */
export function listBridgeRedirects(classPath: ClassPath): CallRedirects {
  const redirects = new Map(constructors);
  for (const bridge of loadBridge().filter(({ name }) => name.startsWith(bridgePrefix)))
    for (const owner of classPath.findStormClasses(bridge.name.slice(bridgePrefix.length)))
      for (const { name, descriptor } of bridge.members.values()) {
        // The bridge takes the object of an instance method first. A static method may begin with the same type.
        const calls = [descriptor, descriptor.replace(`(L${owner};`, "(")].map((each) => ({
          owner,
          name,
          descriptor: each,
        }));
        for (const call of calls)
          if (name !== "<init>" && classPath.findMember(call) === null)
            redirects.set(formatCall(call), { owner: bridge.name, name, descriptor });
      }
  return redirects;
}
