/**
 * Registers LocalDRPC objects by name, so that a copied component can still find its LocalDRPC. Source: ServiceRegistry
 * of Storm 2.8.
 */
import type { DRPC } from "../drpc.ts";

const services = new Map<string, DRPC>();
let registered = 0;

export function registerService(drpc: DRPC): string {
  const id = `local-drpc-${++registered}`;
  services.set(id, drpc);
  return id;
}

/** Returns undefined if the service has shut down. */
export function findService(id: string): DRPC | undefined {
  return services.get(id);
}

export function unregisterService(id: string): void {
  services.delete(id);
}
