/** Compares a program's references with the classes of the Storm that will run it. This code is pure. */
import { accessFlags, type ClassFile, getSignature, type Member, type Reference } from "./class-file.ts";
import type { ClassPath } from "./class-path.ts";
import { findReachable } from "./reachability.ts";

export interface LinkProblem {
  /**
   * `missing`: the class uses something that Storm lacks. `unimplemented`: Storm has a method that the class lacks.
   * `neverCalled`: the class has a method that Storm no longer calls.
   */
  readonly kind: "missing" | "unimplemented" | "neverCalled";
  /** The program's class. */
  readonly className: string;
  /** The method that contains the reference, or null if the problem concerns the whole class. */
  readonly method: Member | null;
  readonly target: Reference;
}

/**
 * Packages of older Storms. Other unknown packages below org.apache.storm belong to libraries,
 * which may be on the nodes.
 */
const removedPackage = /^org\/apache\/storm\/(shade|transactional)\//;
const workerHook = "org/apache/storm/hooks/IWorkerHook";
const hookStart = (context: string) => ({
  name: "start",
  descriptor: `(Ljava/util/Map;Lorg/apache/storm/task/${context};)V`,
});

/** Returns the problems in the code that `main` may reach. `files`: the program's classes that reference Storm. */
export function findLinkProblems(classPath: ClassPath, files: readonly ClassFile[], mainClass: string): LinkProblem[] {
  const problems = files.flatMap((file) => [...checkReferences(classPath, file), ...checkOverrides(classPath, file)]);
  if (problems.length === 0) return [];
  const { loaded, created, methods } = findReachable(classPath, mainClass);
  return problems.filter(({ kind, className, method }) =>
    method !== null ? methods.has(method) : (kind === "missing" ? loaded : created).has(className),
  );
}

function checkReferences(classPath: ClassPath, file: ClassFile): LinkProblem[] {
  const findMissing = (method: Member | null, references: readonly Reference[]) =>
    references
      .map((reference) => findMissingPart(classPath, reference))
      .filter((target) => target !== null)
      .map((target) => ({ kind: "missing" as const, className: file.name, method, target }));
  const toReference = (owner: string) => ({ owner, name: "", descriptor: "" });
  // Check the constant pool first: most classes have no missing references, so their code need not be read.
  const all = file.constants.flatMap((_, index) => file.listReferences(index));
  if (findMissing(null, all).length === 0) return [];
  return [
    ...findMissing(null, [file.superclass ?? "", ...file.interfaces].map(toReference)),
    ...[...file.members.values()].flatMap((method) =>
      findMissing(method, [
        ...file.listInstructions(method).flatMap(({ index }) => file.listReferences(index)),
        ...file.listCaught(method).map(toReference),
      ]),
    ),
  ];
}

/** Returns the class or the member that Storm lacks. Returns null if it has both, or they are not Storm's. */
function findMissingPart(classPath: ClassPath, reference: Reference): Reference | null {
  const { owner, name } = reference;
  if (owner.startsWith("java/")) return null;
  if (classPath.load(owner) === null) {
    const isStorms = removedPackage.test(owner) || classPath.isStormPackage(owner);
    return isStorms ? { owner, name: "", descriptor: "" } : null;
  }
  if (name === "" || !classPath.listHierarchy(owner).some((parent) => classPath.isInStorm(parent))) return null;
  return classPath.findMember(reference) !== null || classPath.mayInherit(reference) ? null : reference;
}

function checkOverrides(classPath: ClassPath, { name: className }: ClassFile): LinkProblem[] {
  const parents = classPath.listHierarchy(className).filter((parent) => classPath.isInStorm(parent));
  const find = (method: Omit<Reference, "owner">, owner = className) => classPath.findMember({ ...method, owner });
  const problems: LinkProblem[] = [];
  const seen = new Set<string>();
  for (const owner of parents)
    for (const { name, descriptor, flags } of classPath.load(owner)?.members.values() ?? []) {
      const target = { owner, name, descriptor };
      if ((flags & accessFlags.abstract) === 0 || seen.has(getSignature(target))) continue;
      seen.add(getSignature(target));
      const isAbstract = ((find(target)?.member.flags ?? 0) & accessFlags.abstract) !== 0;
      if (isAbstract && !classPath.mayInherit({ ...target, owner: className }))
        problems.push({ kind: "unimplemented", className, method: null, target });
    }
  // Detect a worker hook that overrides the old signature of `start`. It still links, but Storm never calls it.
  const before = hookStart("WorkerTopologyContext");
  const now = hookStart("WorkerUserContext");
  if (
    parents.includes(workerHook) &&
    find(before) &&
    !find(before, workerHook) &&
    classPath.isInStorm(find(now)?.file.name ?? "")
  )
    problems.push({ kind: "neverCalled", className, method: null, target: { owner: workerHook, ...before } });
  return problems;
}
