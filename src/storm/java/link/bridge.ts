/** Redirects the calls of Storm 1 in a class to StormLabBridge.java. This code is pure. */
import { must } from "../../../platform/base/index.ts";
import { bridgeClassesBase64 } from "./bridge-classes.ts";
import { ClassFile, getSignature, opcodes, type Reference, tags } from "./class-file.ts";
import type { ClassPath } from "./class-path.ts";

/** The kinds of method handles (JVM specification, 5.4.3.5). */
const handleKinds = { invokeStatic: 6, invokeSpecial: 7 } as const;
/** A redirected call adds six constants, and a class may have 65,535. */
const constants = { perCall: 6, max: 0xffff } as const;
const methodConstantBytes = 5;

/** Returns the classes that a jar with redirected calls needs. */
export function loadBridge(): ClassFile[] {
  return bridgeClassesBase64.map((text) => new ClassFile(Buffer.from(text, "base64")));
}

/**
 * Returns the changed class, or null if it needs no bridge. `classPath` must have the bridge's classes. Each instruction keeps its length
 * and its effect on the stack, so jumps, line numbers and stack maps stay true.
 */
export function redirectCalls(file: ClassFile, classPath: ClassPath): ClassFile | null {
  const count = file.bytes.readUInt16BE(8);
  /** The index of each new constant, by that of the old one. */
  const indexes = new Map<number, number>();
  const added: Buffer[] = [];
  for (let index = 1; index < count; index++) {
    const isCall = file.getTag(index) === tags.method || file.getTag(index) === tags.interfaceMethod;
    const [call] = isCall ? file.listReferences(index) : [];
    const target = call && findTarget(call, classPath);
    const next = count + indexes.size * constants.perCall;
    if (!target || next + constants.perCall > constants.max) continue;
    added.push(encodeMethodConstants(target, next));
    indexes.set(index, next);
  }
  if (indexes.size === 0) return null;
  const bytes = Buffer.from(file.bytes);
  bytes.writeUInt16BE(count + indexes.size * constants.perCall, 8);
  for (const member of file.members.values())
    for (const { at, opcode, index } of file.listInstructions(member)) {
      const target = indexes.get(index);
      // A call through `super` must not reach the subclass again.
      if (target === undefined || opcode === opcodes.invokeSpecial) continue;
      bytes.writeUInt8(opcodes.invokeStatic, at);
      bytes.writeUInt16BE(target, at + 1);
      // Two `nop` fill the longer instruction.
      if (opcode === opcodes.invokeInterface) bytes.writeUInt16BE(0, at + 3);
    }
  for (const at of file.constants.filter((start) => bytes[start] === tags.methodHandle)) {
    const target = indexes.get(bytes.readUInt16BE(at + 2));
    if (target === undefined || bytes[at + 1] === handleKinds.invokeSpecial) continue;
    bytes.writeUInt8(handleKinds.invokeStatic, at + 1);
    bytes.writeUInt16BE(target, at + 2);
  }
  const end = file.constantsEnd;
  return new ClassFile(Buffer.concat([bytes.subarray(0, end), ...added, bytes.subarray(end)]));
}

/** Returns a copy of a class, in which the constant at `index` names another static method of the same descriptor. */
export function replaceMethod(
  { bytes: old, constants: starts, constantsEnd }: ClassFile,
  index: number,
  target: Reference,
): Buffer {
  const bytes = Buffer.from(old);
  const count = bytes.readUInt16BE(8);
  const added = encodeMethodConstants(target, count);
  bytes.writeUInt16BE(count + constants.perCall, 8);
  added.copy(bytes, must(starts[index], `constant ${index}`), 0, methodConstantBytes);
  return Buffer.concat([bytes.subarray(0, constantsEnd), added, bytes.subarray(constantsEnd)]);
}

/** Returns the bridge's method for a call that the running Storm lacks. */
function findTarget(call: Reference, classPath: ClassPath): Reference | undefined {
  const { owner, name, descriptor } = call;
  if (!owner.startsWith("org/apache/storm/")) return undefined;
  const bridge = classPath.load(`StormLabBridge$For${owner.slice(owner.lastIndexOf("/") + 1)}`);
  if (bridge === null || name === "<init>" || !classPath.isInStorm(owner) || classPath.findMember(call))
    return undefined;
  return [descriptor, `(L${owner};${descriptor.slice(1)}`]
    .map((each) => ({ owner: bridge.name, name, descriptor: each }))
    .find((target) => bridge.members.has(getSignature(target)));
}

/** The method's own constant comes first, and gets `index`. */
function encodeMethodConstants({ owner, name, descriptor }: Reference, index: number): Buffer {
  const encode = (tag: number, ...numbers: number[]) =>
    Buffer.of(tag, ...numbers.flatMap((each) => [each >> 8, each & 0xff]));
  return Buffer.concat([
    encode(tags.method, index + 1, index + 2),
    encode(tags.class, index + 3),
    encode(tags.nameAndType, index + 4, index + 5),
    ...[owner, name, descriptor].flatMap((text) => [encode(tags.utf8, text.length), Buffer.from(text)]),
  ]);
}
