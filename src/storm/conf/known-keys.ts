/** All known keys, Storm's and storm-lab's own. */
import type { Keys } from "./key.ts";
import { ignoredKeys } from "./keys/ignored-keys.ts";
import { nimbusKeys } from "./keys/nimbus-keys.ts";
import { schedulerKeys } from "./keys/scheduler-keys.ts";
import { securityKeys } from "./keys/security-keys.ts";
import { serviceKeys } from "./keys/service-keys.ts";
import { stormKeys } from "./keys/storm-keys.ts";
import { supervisorKeys } from "./keys/supervisor-keys.ts";
import { topologyKeys } from "./keys/topology-keys.ts";

export const knownKeys: Keys = Object.freeze({
  ...stormKeys,
  ...nimbusKeys,
  ...supervisorKeys,
  ...serviceKeys,
  ...topologyKeys,
  ...schedulerKeys,
  ...securityKeys,
  ...ignoredKeys,
});
