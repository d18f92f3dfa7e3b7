/**
 * Reads Java's serialized objects as plain data, without executing any code. Primitive fields are skipped. Source: Java
 * Object Serialization Specification, chapter 6. This code is pure.
 */

export interface JavaObject {
  readonly className: string;
  /** The names of the object's classes and the types of their fields, such as `Ljava/sql/Connection;`. */
  readonly types: readonly string[];
  readonly fields: Map<string, JavaValue>;
  /** An array's elements, or the values that `writeObject` wrote. For a map, keys and values alternate. */
  readonly items: JavaValue[];
  /** The content of an array of primitives, such as a `byte[]`. */
  bytes?: Uint8Array;
}

export type JavaValue = JavaObject | string | null;

interface ClassDescriptor {
  readonly name: string;
  flags: number;
  readonly fields: { readonly name: string; readonly type: string }[];
  /** The inheritance chain, from the base class down to this class. */
  hierarchy: readonly ClassDescriptor[];
}

// biome-ignore format: a table
const tags = {
  null: 0x70, reference: 0x71, descriptor: 0x72, object: 0x73, string: 0x74, array: 0x75, class: 0x76,
  block: 0x77, end: 0x78, longBlock: 0x7a, longString: 0x7c, enum: 0x7e,
} as const;
const header = 0xaced0005;
const firstHandle = 0x7e0000;
/** The class descriptor flags SC_WRITE_METHOD and SC_BLOCK_DATA, which mean that a class writes custom data. */
const hasItems = 0x01 | 0x08;
const primitiveBytes: Readonly<Record<string, number>> = { B: 1, Z: 1, C: 2, S: 2, F: 4, I: 4, D: 8, J: 8 };
/** Bounds the time and the memory for a component that carries much data. */
const stepsMax = 500_000;

/** Returns null if the object is too large, or cannot be parsed without its Java classes. */
export function parseJavaObject(bytes: Uint8Array): JavaValue {
  try {
    return new ObjectReader(Buffer.from(bytes)).read();
  } catch {
    // Best effort: without the parsed object, the graph labels the component with its Storm id.
    return null;
  }
}

/** Returns all values that are reachable from `root`, in breadth-first order. */
export function listReachable(root: JavaValue): { readonly objects: JavaObject[]; readonly strings: string[] } {
  const seen = new Set([root]);
  const objects: JavaObject[] = [];
  for (const value of seen) {
    if (value === null || typeof value === "string") continue;
    objects.push(value);
    for (const next of [...value.fields.values(), ...value.items]) seen.add(next);
  }
  return { objects, strings: [...seen].filter((value) => typeof value === "string") };
}

/** Follows a path of fields. Returns null if one is missing. */
export function getField(root: JavaValue, ...path: readonly string[]): JavaValue {
  return path.reduce<JavaValue>(
    (value, name) => (typeof value === "string" ? null : (value?.fields.get(name) ?? null)),
    root,
  );
}

export function listItems(value: JavaValue): readonly JavaValue[] {
  return typeof value === "string" ? [] : (value?.items ?? []);
}

export function listStrings(value: JavaValue): string[] {
  return listReachable(value).strings;
}

class ObjectReader {
  readonly #bytes: Buffer;
  readonly #handles: (JavaValue | ClassDescriptor)[] = [];
  #at = 0;
  #steps = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  read(): JavaValue {
    return this.#readNumber(4) === header ? this.#readValue() : null;
  }

  #readValue(): JavaValue {
    const content = this.#readContent();
    return typeof content === "object" && content !== null && "hierarchy" in content ? null : content;
  }

  #readContent(): JavaValue | ClassDescriptor {
    const tag = this.#readNumber(1);
    switch (tag) {
      case tags.null:
        return null;
      case tags.reference:
        return this.#handles[this.#readNumber(4) - firstHandle] ?? null;
      case tags.string:
        return this.#register(this.#readText(2));
      case tags.longString:
        this.#take(4);
        return this.#register(this.#readText(4));
      case tags.descriptor:
        return this.#readDescriptor();
      case tags.object:
      case tags.array:
      case tags.enum:
      case tags.class:
        return this.#readObject(tag);
      default:
        throw new RangeError(`unknown tag ${tag}`);
    }
  }

  #readDescriptor(): ClassDescriptor {
    const own = this.#register<ClassDescriptor>({ name: this.#readText(2), flags: 0, fields: [], hierarchy: [] });
    // Skip the serialVersionUID.
    this.#take(8);
    own.flags = this.#readNumber(1);
    for (let left = this.#readNumber(2); left > 0; left--) {
      const code = this.#take(1).toString();
      own.fields.push({ name: this.#readText(2), type: code in primitiveBytes ? code : String(this.#readValue()) });
    }
    this.#readItems([]);
    own.hierarchy = [...((this.#readContent() as ClassDescriptor | null)?.hierarchy ?? []), own];
    this.#steps += own.hierarchy.length;
    return own;
  }

  #readObject(tag: number): JavaObject {
    const { name: className, hierarchy } = this.#readContent() as ClassDescriptor;
    const types = hierarchy.flatMap(({ name, fields }) => [name, ...fields.map(({ type }) => type)]);
    this.#steps += types.length;
    const object = this.#register<JavaObject>({ className, types, fields: new Map(), items: [] });
    if (tag === tags.enum) object.items.push(this.#readValue());
    if (tag === tags.array) this.#readElements(object);
    if (tag !== tags.object) return object;
    for (const { name: owner, fields, flags } of hierarchy) {
      // Thrift classes use custom serialization instead of writing their fields.
      const isThrift = flags & hasItems && owner.startsWith("org.apache.storm.generated.");
      for (const { name, type } of isThrift ? [] : fields) {
        const size = primitiveBytes[type];
        if (size === undefined) object.fields.set(name, this.#readValue());
        else this.#take(size);
      }
      if (flags & hasItems) this.#readItems(object.items);
    }
    return object;
  }

  #readElements(array: JavaObject): void {
    const { className, items } = array;
    const length = this.#readNumber(4);
    const size = primitiveBytes[className.charAt(1)];
    if (size !== undefined) array.bytes = this.#take(size * length);
    else while (items.length < length) items.push(this.#readValue());
  }

  #readItems(items: JavaValue[]): void {
    for (let tag = this.#readNumber(1); tag !== tags.end; tag = this.#readNumber(1)) {
      if (tag === tags.block || tag === tags.longBlock) this.#take(this.#readNumber(tag === tags.block ? 1 : 4));
      else {
        this.#at--;
        items.push(this.#readValue());
      }
    }
  }

  #register<T extends JavaValue | ClassDescriptor>(content: T): T {
    this.#handles.push(content);
    return content;
  }

  #readText(lengthBytes: number): string {
    return this.#take(this.#readNumber(lengthBytes)).toString();
  }

  #readNumber(length: number): number {
    return this.#take(length).readUIntBE(0, length);
  }

  #take(length: number): Buffer {
    this.#at += length;
    if (this.#at > this.#bytes.length || ++this.#steps > stepsMax) throw new RangeError("the object does not end");
    return this.#bytes.subarray(this.#at - length, this.#at);
  }
}
