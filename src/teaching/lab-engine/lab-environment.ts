/** Finds what a lab's text says of the student's real cluster. This code is pure. */
import { type ClusterLayout, getTraits, toInternalLayout } from "../../../provision/index.ts";
import { defaultEnvironment, type LabEnvironment } from "./lab-text.ts";

/** `layout` is null if the student has no cluster. */
export function toLabEnvironment(layout: ClusterLayout | null, screen: LabEnvironment["screen"]): LabEnvironment {
  if (layout === null) return { ...defaultEnvironment, screen };
  const { spec, ports } = layout;
  // Hosts accept only each other, so the student calls from one of them.
  const [first] = (getTraits(spec).usesHostList ? toInternalLayout(layout) : layout).nodes;
  const values = { "drpc.host": first?.address ?? "", "drpc.port": ports.drpc, "drpc.http.port": ports.drpcHttp };
  return { screen, target: spec.target, values };
}
