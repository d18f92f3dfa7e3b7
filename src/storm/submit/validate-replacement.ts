/** Validates a topology before the running one of the same name is killed, or a service is changed for it. */
import { StormTopology } from "../../platform/wire/thrift/index.ts";
import {
  fetchClusterConf,
  fetchJavaEngineInfo,
  listBlobKeys,
  type NimbusClient,
  translateException,
} from "../client/index.ts";
import { stormVersion } from "../cluster-state/index.ts";
import { StormConf } from "../conf/index.ts";

/** The arguments of nimbus's `submitTopology` that can make it reject a submission. */
export interface Replacement {
  readonly name: string;
  readonly topology: StormTopology;
  readonly jsonConf: string;
}

/** The room for the rest of a submit call: its header, the name, the upload's path, and keys that are added later. */
const callOverheadBytes = 2048;

/**
 * Throws the InvalidTopologyException with which nimbus would reject the topology. Nimbus cannot be asked, because it
 * has no dry run, and rejects a name that is in use before it looks at anything else.
 */
export async function validateReplacement(client: NimbusClient, replacement: Replacement): Promise<void> {
  const { name, topology, jsonConf } = replacement;
  // Imported lazily, because a first submission does not need it.
  const { invalidTopologyError, validateSubmission } = await import("../nimbus/index.ts");
  const { engine, whyNoJava, callBytesMax } = await fetchJavaEngineInfo(client.calls);
  const conf = new StormConf(await fetchClusterConf(client.calls));
  const blobs = new Set(await listBlobKeys(client));
  const bytes = StormTopology.encode(topology).length + Buffer.byteLength(jsonConf) + callOverheadBytes;
  try {
    if (bytes > callBytesMax)
      throw invalidTopologyError(
        `The topology and its conf take about ${bytes} bytes, but nimbus.thrift.max_buffer_size is ${callBytesMax}`,
      );
    const isApache = engine === "apache-storm";
    validateSubmission(topology, jsonConf, { isApache, conf, blobs, stormVersion, whyNoJava });
  } catch (error) {
    throw translateException(error, "submitTopology", { name });
  }
}
