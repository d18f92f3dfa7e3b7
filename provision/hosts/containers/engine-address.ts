/** Finds the addresses at which a container engine may listen on this machine. This code is pure. */

/** The process's variables that name an engine; all others are ignored. */
export type EngineEnvironment = Readonly<Record<string, string | undefined>>;

export type EngineAddress =
  | { readonly kind: "socket"; readonly path: string }
  /** DOCKER_HOST names no local socket. dockerode reads the variable, and the certificates that belong to it, by itself. */
  | { readonly kind: "environment"; readonly host: string };

/** Returns the addresses in the order in which they are tried. DOCKER_HOST, if set, is the only one. */
export function listEngineAddresses(environment: EngineEnvironment): EngineAddress[] {
  const { DOCKER_HOST: host = "", XDG_RUNTIME_DIR: own = "" } = environment;
  if (host.startsWith("unix://")) return [{ kind: "socket", path: host.slice("unix://".length) }];
  if (host !== "") return [{ kind: "environment", host }];
  const sockets = ["/var/run/docker.sock"];
  if (own !== "") sockets.push(`${own}/docker.sock`, `${own}/podman/podman.sock`);
  sockets.push("/run/podman/podman.sock");
  return sockets.map((path) => ({ kind: "socket", path }));
}
