/**
 * Does with a component in another language what a worker would do:
 * the handshake, a heartbeat and a tuple, or a spout's commands. A file does not say whether it is a spout or a bolt.
 * So if it does not answer as one of them, it is tried as the other.
 */
import type { Runtime } from "../../../src/runtime/index.ts";
import type { Finding } from "../finding.ts";
import { type ComponentRole, type ComponentToExamine, Examiner } from "./examiner.ts";

export interface ExaminedComponent {
  readonly findings: readonly Finding[];
  readonly role: ComponentRole;
  /** The values of each emitted tuple. */
  readonly emitted: readonly (readonly unknown[])[];
}

export async function examineComponent(runtime: Runtime, component: ComponentToExamine): Promise<ExaminedComponent> {
  const first = await examineAs(runtime, component, component.role);
  const other = first.isRole ? null : await examineAs(runtime, component, component.role === "bolt" ? "spout" : "bolt");
  return other?.isRole === true ? other.examined : first.examined;
}

interface Examination {
  readonly examined: ExaminedComponent;
  /** True means that it has answered in this role, or has ended before it could. */
  readonly isRole: boolean;
}

async function examineAs(runtime: Runtime, component: ComponentToExamine, role: ComponentRole): Promise<Examination> {
  const { fs, random } = runtime;
  const pidDir = `${fs.temporaryDirectory}/storm-lab-${random.uint32().toString(16)}`;
  await fs.makeDirectory(pidDir);
  try {
    const examiner = new Examiner(runtime, component, pidDir);
    const isRole = await examiner.examine(role);
    return { examined: { findings: examiner.findings, role, emitted: examiner.emitted }, isRole };
  } finally {
    await fs.remove(pidDir);
  }
}
