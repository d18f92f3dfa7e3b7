/** Says which calls of Storm 0.x and 1.x go to the classes in `bridge/`. This code is pure. */
import { type CallRedirects, formatCall } from "../rewriter/rewrite-classes.ts";
import type { ClassFile, Reference } from "./class-file.ts";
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

/** Returns the calls that StormLabBridge.java has, and that the Storm of `classPath` lacks. */
export function listBridgeRedirects(classPath: ClassPath, bridge: readonly ClassFile[]): CallRedirects {
  const missing = listRedirects("StormLabBridge", classPath, bridge).filter(
    ([call]) => classPath.findMember(call) === null,
  );
  return new Map([...constructors, ...missing.map(([call, target]) => [formatCall(call), target] as const)]);
}

/** Returns the calls and casts that behave differently since Storm 2. Only old code gets them. */
export function listOldStormRedirects(classPath: ClassPath, bridge: readonly ClassFile[]): CallRedirects {
  const calls = listRedirects(oldStorm, classPath, bridge).filter(([call]) => classPath.findMember(call) !== null);
  const casts = ["Long", "Double"].map(
    (type): Redirect => [
      { owner: `java/lang/${type}`, name: "", descriptor: "" },
      { owner: oldStorm, name: `to${type}`, descriptor: `(Ljava/lang/Object;)Ljava/lang/${type};` },
    ],
  );
  return new Map([...calls, ...casts].map(([call, target]) => [formatCall(call), target]));
}

/** The class `ForX` in `outer` has the methods that take the place of those of Storm's class `X`. */
function listRedirects(outer: string, classPath: ClassPath, bridge: readonly ClassFile[]): Redirect[] {
  const prefix = `${outer}$For`;
  const redirects: Redirect[] = [];
  for (const file of bridge.filter(({ name }) => name.startsWith(prefix)))
    for (const owner of classPath.findStormClasses(file.name.slice(prefix.length)))
      for (const { name, descriptor } of [...file.members.values()].filter((member) => member.name !== "<init>")) {
        // The object of an instance method comes first.
        const call = { owner, name, descriptor: descriptor.replace(`(L${owner};`, "(") };
        redirects.push([call, { owner: file.name, name, descriptor }]);
      }
  return redirects;
}
