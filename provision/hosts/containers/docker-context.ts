/**
 * Reads the Docker context, which selects the engine for the `docker` command. Docker Desktop, Colima and rootless
 * Docker each set a context. Source: docker 28.2.
 */
import { createHash } from "node:crypto";
import { readTextIfExists } from "../../../src/runtime/index.ts";
import type { EngineAccess } from "./engine-access.ts";
import type { DockerContext } from "./engine-address.ts";
import { unknownContextError } from "./errors.ts";

/**
 * DOCKER_HOST overrides DOCKER_CONTEXT, and that overrides `currentContext` in config.json. Null means that no context
 * applies, or the default context. Throws SL-CONTAINER-ENGINE if the context does not exist.
 */
export async function readDockerContext({
  runtime,
  environment,
  localUser,
}: EngineAccess): Promise<DockerContext | null> {
  if (environment.DOCKER_HOST) return null;
  const folder = environment.DOCKER_CONFIG || `${localUser.home}/.docker`;
  // Best effort: `sudo docker` leaves files that only root can read. The usual socket is tried then.
  const read = (path: string) => readTextIfExists(runtime.fs, `${folder}/${path}`).catch(() => null);
  const name = environment.DOCKER_CONTEXT || parseLeniently(await read("config.json"))?.currentContext;
  if (typeof name !== "string" || name === "" || name === "default") return null;
  const digest = createHash("sha256").update(name).digest("hex");
  const host = parseLeniently(await read(`contexts/meta/${digest}/meta.json`))?.Endpoints?.docker?.Host;
  if (typeof host !== "string" || !URL.canParse(host)) throw unknownContextError(name, folder);
  const tls: Record<string, string> = {};
  for (const part of ["ca", "cert", "key"]) {
    const text = await read(`contexts/tls/${digest}/docker/${part}.pem`);
    if (text !== null) tls[part] = text;
  }
  return { name, host, tls };
}

/** The keys of config.json and of meta.json that matter here. */
interface DockerFile {
  readonly currentContext?: unknown;
  readonly Endpoints?: { readonly docker?: { readonly Host?: unknown } };
}

/** Ignores invalid JSON, as `docker` does for a corrupt config.json. */
function parseLeniently(text: string | null): DockerFile | null {
  try {
    return JSON.parse(text ?? "null");
  } catch {
    return null;
  }
}
