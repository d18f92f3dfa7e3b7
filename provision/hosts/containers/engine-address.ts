/** Finds the addresses at which a container engine may listen on this machine. This code is pure. */

/** The process's variables that name an engine; all others are ignored. */
export type EngineEnvironment = Readonly<Record<string, string | undefined>>;

export type EngineAddress =
  | { readonly kind: "socket"; readonly path: string }
  /**
   * DOCKER_HOST names no local socket. dockerode reads the variable, and the certificates that belong to it, by itself.
   */
  | { readonly kind: "environment"; readonly host: string }
  /** A Docker context names no local socket. */
  | { readonly kind: "context"; readonly host: string; readonly tls: DockerContext["tls"] };

/** An engine that `docker context use` or DOCKER_CONTEXT has chosen. */
export interface DockerContext {
  readonly name: string;
  /** An address of the same form as DOCKER_HOST. */
  readonly host: string;
  /** The texts of its certificates and its key, if it has any. */
  readonly tls: { readonly ca?: string; readonly cert?: string; readonly key?: string };
}

/**
 * Returns the addresses in the order in which they are tried.
 * DOCKER_HOST, if set, is the only one, and so is a context.
 */
export function listEngineAddresses(
  environment: EngineEnvironment,
  context: DockerContext | null = null,
): EngineAddress[] {
  const { DOCKER_HOST: named = "", XDG_RUNTIME_DIR: own = "" } = environment;
  const host = context?.host ?? named;
  if (host.startsWith("unix://")) return [{ kind: "socket", path: host.slice("unix://".length) }];
  if (context !== null) return [{ kind: "context", host, tls: context.tls }];
  if (host !== "") return [{ kind: "environment", host }];
  const sockets = ["/var/run/docker.sock"];
  if (own !== "") sockets.push(`${own}/docker.sock`, `${own}/podman/podman.sock`);
  sockets.push("/run/podman/podman.sock");
  return sockets.map((path) => ({ kind: "socket", path }));
}
