/** What storm-lab needs to find a container engine and connect to it. */
import type { Runtime } from "../../../src/runtime/index.ts";
import type { AcceptHostKey } from "../ssh/host-keys.ts";
import type { AskSecret } from "../ssh/login.ts";
import type { LocalUser } from "../ssh/target.ts";
import type { EngineEnvironment } from "./engine-address.ts";

export interface EngineAccess {
  readonly runtime: Runtime;
  /**
   * This process's variables: DOCKER_HOST, DOCKER_CONTEXT, DOCKER_CONFIG and XDG_RUNTIME_DIR say where the engine is.
   */
  readonly environment: EngineEnvironment;
  /** The user whose SSH settings and keys are used for `DOCKER_HOST=ssh://…`. */
  readonly localUser: LocalUser;
  /** Called when the SSH host in DOCKER_HOST has an unknown host key. */
  readonly acceptHostKey: AcceptHostKey;
  /** Default: passwords and passphrases cannot be used. */
  readonly askSecret?: AskSecret;
}
