/** Moves a cluster's services off the ports that other accounts on this machine use. */
import type { Runtime, Scope } from "../../src/runtime/index.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { editClusterFile } from "../cluster/edit-cluster-file.ts";
import type { ClusterFile } from "../cluster/file-copy.ts";
import { getServiceEndpoint, listServices } from "../cluster/service-daemons.ts";
import { getTraits } from "../cluster/target-traits.ts";

interface DesiredCluster {
  readonly spec: ClusterSpec;
  readonly file: ClusterFile;
}

/**
 * Reserves the services' ports until `reservations` closes, and returns the cluster with a `servicePorts` entry for
 * each service that has to move. An existing entry is never changed. Throws SL-SERVICE-NO-PORT.
 */
export async function reserveServicePorts(
  runtime: Runtime,
  reservations: Scope,
  { spec, file }: DesiredCluster,
): Promise<DesiredCluster> {
  const servicePorts = { ...spec.servicePorts };
  let { text } = file;
  for (const service of getTraits(spec).sharesMachine ? listServices(spec) : []) {
    const { reservePort } = await import("../../src/services/servers.ts");
    const preferred = getServiceEndpoint(spec, service).port;
    const { port } = reservations.use(await reservePort(runtime, preferred));
    if (port === preferred || service in servicePorts) continue;
    servicePorts[service] = port;
    text = editClusterFile(text, ["servicePorts", service], port);
  }
  return text === file.text
    ? { spec, file }
    : { spec: { ...spec, servicePorts }, file: { ...file, text, isEdited: true } };
}
