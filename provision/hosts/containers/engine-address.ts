/** Finds the addresses at which a container engine may listen on this machine. This code is pure. */

/** The process's environment. Only the variables that locate a container engine are read. */
export type EngineEnvironment = Readonly<Record<string, string | undefined>>;

export type EngineAddress =
  /** A Unix socket, or a named pipe of Windows. */
  | { readonly kind: "socket"; readonly path: string }
  /** A DOCKER_HOST that is not a local socket. dockerode reads the variable and its certificates itself. */
  | { readonly kind: "environment"; readonly host: string }
  /** A Docker context whose address is not a local socket. */
  | { readonly kind: "context"; readonly host: string; readonly tls: DockerContext["tls"] };

/** An engine that `docker context use` or DOCKER_CONTEXT has chosen. */
export interface DockerContext {
  readonly name: string;
  /** An address of the same form as DOCKER_HOST. */
  readonly host: string;
  /** The context's TLS certificates and key, if any. */
  readonly tls: { readonly ca?: string; readonly cert?: string; readonly key?: string };
}

interface LocalSystem {
  /** The operating system, such as `linux` or `win32`. */
  readonly platform: string;
  /** The user's home folder. */
  readonly home: string;
}

/** Returns the addresses to try, in order. If DOCKER_HOST or a context is set, only its address is returned. */
export function listEngineAddresses(
  environment: EngineEnvironment,
  system: LocalSystem,
  context: DockerContext | null = null,
): EngineAddress[] {
  const host = context?.host ?? environment.DOCKER_HOST ?? "";
  const path = /^(?:unix|npipe):\/\/(.*)/.exec(host)?.[1];
  if (path !== undefined) return [{ kind: "socket", path }];
  if (context !== null) return [{ kind: "context", host, tls: context.tls }];
  if (host !== "") return [{ kind: "environment", host }];
  return listUsualSockets(environment, system).map((path) => ({ kind: "socket", path }));
}

/** Lists the standard sockets, starting with the default of `docker`. The sockets in `.docker` are Docker Desktop's. */
function listUsualSockets({ XDG_RUNTIME_DIR: own = "" }: EngineEnvironment, { platform, home }: LocalSystem): string[] {
  if (platform === "win32")
    return ["docker_engine", "dockerDesktopLinuxEngine", "podman-machine-default"].map((name) => `//./pipe/${name}`);
  if (platform === "darwin") return ["/var/run/docker.sock", `${home}/.docker/run/docker.sock`];
  const rootless = own === "" ? [] : [`${own}/docker.sock`, `${own}/podman/podman.sock`];
  return ["/var/run/docker.sock", ...rootless, "/run/podman/podman.sock", `${home}/.docker/desktop/docker.sock`];
}
