/** Analyzes where a program's classes start Spring. This code is pure. */
import { type ClassFile, getSignature, type Member, opcodes, type Reference } from "../bridge/class-file.ts";

const springStart = /^org\/springframework\/.*(SpringApplication(Builder)?\.run|ApplicationContext\.<init>)$/;
/** A worker calls these methods of spouts, bolts, and Trident's functions and states. */
const workerMethod = /^(open|prepare|execute|process|makeState|updateState|isKeep|aggregate):.*storm\/|^nextTuple:/;
const initializer = "<clinit>:()V";

interface Use extends Reference {
  readonly opcode: number;
}

export function startsSpring(file: ClassFile): boolean {
  return file.constants.some((_, index) => file.listReferences(index).some(isSpringStart));
}

/**
 * True if the program was written for a LocalCluster, only its `main` starts Spring, and the components take beans or
 * settings from static fields that `main` has initialized.
 */
export function sharesSpringWithMain(classes: readonly ClassFile[]): boolean {
  if (!classes.some(startsSpring)) return false;
  const uses = new Map(
    classes.flatMap((file) => [...file.members.values()].map((member) => [member, listUses(file, member)] as const)),
  );
  const inWorker = findWorkerMethods(classes, uses);
  const ofWorker = [...inWorker].flatMap((member) => uses.get(member) ?? []);
  if (ofWorker.some(isSpringStart)) return false;
  const listFields = (all: readonly Use[], wanted: number) =>
    all.filter(({ opcode }) => opcode === wanted).map(({ owner, name }) => `${owner}.${name}`);
  const ofMain = [...uses].flatMap(([member, all]) => (inWorker.has(member) ? [] : all));
  if (!ofMain.some(({ owner }) => owner === "org/apache/storm/LocalCluster")) return false;
  const setByMain = new Set(listFields(ofMain, opcodes.putStatic));
  return (
    ofWorker.some(({ name }) => name === "getBean") ||
    listFields(ofWorker, opcodes.getStatic).some((field) => setByMain.has(field))
  );
}

function findWorkerMethods(classes: readonly ClassFile[], uses: ReadonlyMap<Member, readonly Use[]>): Set<Member> {
  const byName = new Map(classes.map((file) => [file.name, file]));
  const methods = new Set<Member>();
  const enter = (owner: string, signature: string) => {
    const names = new Set([owner]);
    for (const name of names) {
      const file = byName.get(name);
      for (const member of [signature, initializer].flatMap((each) => file?.members.get(each) ?? []))
        methods.add(member);
      names.add(file?.superclass ?? name);
    }
  };
  for (const { name, members } of classes)
    for (const signature of members.keys()) if (workerMethod.test(signature)) enter(name, signature);
  // The set is a worklist: it grows during iteration.
  for (const member of methods)
    for (const use of uses.get(member) ?? []) if (use.name !== "") enter(use.owner, getSignature(use));
  return methods;
}

function listUses(file: ClassFile, member: Member): Use[] {
  return file
    .listInstructions(member)
    .flatMap(({ opcode, index }) => file.listReferences(index).map((reference) => ({ ...reference, opcode })));
}

function isSpringStart({ owner, name }: Reference): boolean {
  return springStart.test(`${owner}.${name}`);
}
