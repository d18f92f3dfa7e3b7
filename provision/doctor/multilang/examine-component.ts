/**
 * Tests a multilang component as a worker would drive it: the handshake, then a heartbeat and a tuple, or a spout's
 * commands. The component may be a spout or a bolt, so if it does not respond in one role, the other is tried.
 */

import type { Runtime } from "../../../src/runtime/index.ts";
import type { Problem } from "../../../src/storm/health/index.ts";
import { type ComponentRole, type ComponentToExamine, Examiner } from "./examiner.ts";

export interface ExaminedComponent {
  readonly findings: readonly Problem[];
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
  /** True if the component responded in the role that was tried (spout or bolt), or exited before it could respond. */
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
