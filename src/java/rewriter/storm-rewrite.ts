/** Describes the patch of one Apache Storm class. This code is pure. */
import type { Reference } from "../bridge/class-file.ts";
import type { Conversion } from "./rewrite-classes.ts";

export interface StormRewrite {
  /** The jar of Storm that has the class, without its version. */
  readonly jar: string;
  /** The class, below `org/apache/storm`. */
  readonly path: string;
  /** Replacements for class names and strings. The types of fields and methods are not changed. */
  readonly names?: Readonly<Record<string, string>>;
  /** True means that `names` changes the types of fields, too. They must be private. Default: false. */
  readonly changesFields?: boolean;
  /** Each call, and the static method that is called instead. */
  readonly calls?: ReadonlyArray<readonly [Reference, Reference]>;
  readonly conversions?: readonly Conversion[];
}

export const storm = "org/apache/storm";
export const netty: string = `${storm}/shade/io/netty`;

/** Redirects an instance method to a static `target` below `stormlab`, whose first argument is the instance. */
export function redirectMethod(method: string, descriptor: string, target: string): [Reference, Reference] {
  const call = toReference(method, descriptor);
  return [call, toReference(`stormlab/${target}`, `(L${call.owner};${descriptor.slice(1)}`)];
}

export function toReference(method: string, descriptor: string): Reference {
  const [owner = "", name = ""] = method.split(".");
  return { owner, name, descriptor };
}
