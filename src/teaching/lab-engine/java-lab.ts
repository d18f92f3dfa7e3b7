/** Makes the Java form of a lab. It has the same steps and checks, texts of its own, and a Maven project in the lab's folder `java`. */
import type { Action, ClusterLab, EditAction, LabStep } from "./lab.ts";
import { getLabFolderName } from "./lab.ts";

export interface JavaParts
  extends Required<Pick<ClusterLab, "edits" | "files" | "mistakes">>,
    Pick<ClusterLab, "starterEdits"> {
  /** What differs in a step, by its id. */
  readonly steps: Readonly<Record<string, Pick<LabStep, "check" | "proof">>>;
}

export const mavenBuild = { shell: "mvn -q package" } as const satisfies Action;

export function withJava(lab: ClusterLab, parts: JavaParts): ClusterLab {
  const java: ClusterLab = {
    ...lab,
    ...parts,
    in: "java",
    starter: `${getLabFolderName(lab)}/java`,
    solution: `${getLabFolderName(lab)}/java`,
    files: ["projects/java/pom.xml", ...parts.files],
    programs: ["javac", "mvn"],
    fetches: "Apache Storm",
    steps: lab.steps.map((step) => ({ ...step, ...parts.steps[step.id] })),
  };
  return { ...lab, java };
}

function getJavaPath(className: string): string {
  return `src/main/java/org/example/${className}.java`;
}

export function javaEdit(className: string, from: string, to: string): EditAction {
  return { edit: getJavaPath(className), from, to };
}
