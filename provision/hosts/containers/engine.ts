/** A client for the Docker API, which Podman also serves. Only this file imports dockerode. */

import { type Duplex, Readable } from "node:stream";
import type Docker from "dockerode";
import { getErrorMessage } from "../../../src/platform/base/index.ts";
import { NetError, platform, stretchTimeout, withTimeout } from "../../../src/runtime/index.ts";
import type { TerminalSize, UserTerminal } from "../../site/host.ts";
import { joinTerminal } from "../shell.ts";
import { readDockerContext } from "./docker-context.ts";
import type { EngineAccess } from "./engine-access.ts";
import { type EngineAddress, listEngineAddresses } from "./engine-address.ts";
import { engineRefusedError, noEngineError } from "./errors.ts";
import type { Execution, OutputHandlers } from "./execution.ts";
import { encodeFrame, lastFrame, withFramedInput } from "./framed-input.ts";
import { findInstalledEngines } from "./installed-engines.ts";
import type { NodeImage } from "./node-image.ts";
import { executeWithPodman, isKnownToPodman } from "./podman-exec.ts";

export type ContainerConfig = Docker.ContainerCreateOptions;
export type ContainerFacts = Docker.ContainerInspectInfo;
export type HostConfig = Docker.HostConfig;
export type Labels = Record<string, string>;

export interface ImageFacts {
  readonly id: string;
  /** The value of PATH, if the image sets it. */
  readonly path: string | undefined;
}

const imageLabel = "storm-lab.image";
/** Enough for an engine that its socket starts on demand. */
const pingTimeoutMs = 8000;

/** Returns the first engine that responds. Throws SL-CONTAINER-ENGINE, and the errors of an SSH login. */
export async function connectEngine(access: EngineAccess): Promise<Engine> {
  const { default: Client } = await import("dockerode");
  const tried: { address: string; error: unknown }[] = [];
  const context = await readDockerContext(access);
  for (const address of listEngineAddresses(access.environment, { platform, home: access.localUser.home }, context)) {
    const client = new Client(...(await buildDockerOptions(access, address)));
    try {
      await ping(access, client);
      return new Engine(client, address.kind === "socket" ? access : null);
    } catch (error) {
      tried.push({ address: address.kind === "socket" ? address.path : address.host, error });
    }
  }
  throw noEngineError(tried, context?.name ?? null, await findInstalledEngines(access));
}

/** Returns no options when dockerode should read the environment itself. */
async function buildDockerOptions(access: EngineAccess, address: EngineAddress): Promise<[] | [Docker.DockerOptions]> {
  if (address.kind === "socket") return [{ socketPath: address.path, host: undefined }];
  if (address.host.startsWith("ssh://")) {
    const { createSshAgent } = await import("./engine-over-ssh.ts");
    const overSsh = { protocol: "http", host: "docker", agent: await createSshAgent(access, address.host) } as const;
    return [overSsh];
  }
  if (address.kind === "environment") return [];
  const { hostname, port } = new URL(address.host);
  const hasTls = Object.keys(address.tls).length > 0;
  const usualPort = hasTls ? 2376 : 2375;
  return [{ protocol: hasTls ? "https" : "http", host: hostname, port: port || usualPort, ...address.tls }];
}

/** Rejects with the code ETIMEDOUT if the engine accepts the connection but doesn't respond. */
async function ping({ runtime: { timers } }: EngineAccess, client: Docker): Promise<void> {
  const abandoned = new AbortController();
  // The type declarations lack the options of `ping`.
  const pinging = (client.ping as (options: object) => Promise<unknown>)({ abortSignal: abandoned.signal });
  await withTimeout(timers, stretchTimeout(timers, pingTimeoutMs), pinging, () => {
    abandoned.abort();
    throw new NetError("ETIMEDOUT", "the engine did not respond");
  });
}

export class Engine {
  readonly #docker: Docker;
  readonly #local: EngineAccess | null;
  /** Whether the local `podman` command can see each container. */
  readonly #knownToPodman = new Map<string, Promise<boolean>>();

  /** `local`: null if the engine is on another machine. */
  constructor(docker: Docker, local: EngineAccess | null) {
    this.#docker = docker;
    this.#local = local;
  }

  /** Returns the name of this engine's command-line client. */
  async getClientName(): Promise<"docker" | "podman"> {
    const { Components = [] } = await this.#request(this.#docker.version());
    return Components.some(({ Name }) => Name.startsWith("Podman")) ? "podman" : "docker";
  }

  /** Returns the image's details, or null if it does not exist. */
  async inspectImage(name: string): Promise<ImageFacts | null> {
    const facts = await this.#request(this.#docker.getImage(name).inspect(), [404]);
    if (facts === undefined) return null;
    return { id: facts.Id, path: facts.Config.Env?.find((one) => one.startsWith("PATH="))?.slice("PATH=".length) };
  }

  async tagImage(id: string, repository: string, tag: string): Promise<void> {
    await this.#request(this.#docker.getImage(id).tag({ repo: repository, tag }));
  }

  /** Imports an image from a tar archive. Concurrent imports create two images, of which only one gets the tag. */
  async importImage(repository: string, tag: string, { platform, streamArchive }: NodeImage): Promise<void> {
    // The tag must be part of the name, since Podman ignores it otherwise.
    const options = {
      repo: `${repository}:${tag}`,
      changes: `LABEL ${imageLabel}=${tag}`,
      ...(platform && { platform }),
    };
    const archive = Readable.from(streamArchive());
    // If reading the archive failed, report that error instead of blaming the engine.
    const answer = await this.#request(this.#docker.importImage(archive, options)).catch((error: unknown) => {
      throw archive.errored ?? error;
    });
    const messages = await new Promise<readonly { readonly error?: string }[]>((resolve, reject) => {
      this.#docker.modem.followProgress(answer, (error, all) => (error === null ? resolve(all) : reject(error)));
    });
    const failure = messages.find(({ error }) => error !== undefined)?.error;
    if (failure !== undefined) throw engineRefusedError(failure);
  }

  /**
   * Returns the images that storm-lab imported, including untagged ones. Tags are checked as well as the label, because
   * a user's derived image inherits the label.
   */
  async listImportedImages(repository: string): Promise<string[]> {
    const rows = await this.#request(this.#docker.listImages({ filters: { label: [imageLabel] } }));
    const isOwn = (tag: string) => tag.startsWith(`${repository}:`) || tag.startsWith("<none>");
    return rows.filter(({ RepoTags }) => (RepoTags ?? []).every(isOwn)).map(({ Id }) => Id);
  }

  /** Removes an image, unless a container uses it. */
  async removeImage(id: string): Promise<void> {
    await this.#request(this.#docker.getImage(id).remove(), [404, 409]);
  }

  async listContainers(labels: Labels): Promise<ContainerFacts[]> {
    const rows = await this.#request(this.#docker.listContainers({ all: true, filters: filterBy(labels) }));
    const facts = await Promise.all(rows.map(({ Id }) => this.inspectContainer(Id)));
    return facts.filter((each) => each !== null);
  }

  /** Finds a container by its id or name. Null means that there is none. */
  async inspectContainer(id: string): Promise<ContainerFacts | null> {
    return (await this.#request(this.#docker.getContainer(id).inspect(), [404])) ?? null;
  }

  /** Does nothing when the name is taken, even if that container is not visible yet. */
  async createContainer(config: ContainerConfig): Promise<void> {
    await ignoreNameConflict(this.#docker.createContainer(config));
  }

  async startContainer(id: string): Promise<void> {
    await this.#request(this.#docker.getContainer(id).start(), [304]);
  }

  async unpauseContainer(id: string): Promise<void> {
    await this.#request(this.#docker.getContainer(id).unpause(), [409, 500]);
  }

  /** Stops the container gracefully, and kills it after `timeoutSeconds`. */
  async stopContainer(id: string, timeoutSeconds: number): Promise<void> {
    await this.#request(this.#docker.getContainer(id).stop({ t: timeoutSeconds }), [304, 404]);
  }

  /** Removes a container. It is not an error if another command is already removing it. */
  async removeContainer(id: string): Promise<void> {
    await this.#request(this.#docker.getContainer(id).remove({ force: true, v: true }), [404, 409]);
  }

  async listNetworks(labels: Labels): Promise<string[]> {
    const rows = await this.#request(this.#docker.listNetworks({ filters: filterBy(labels) }));
    return rows.map(({ Id }) => Id);
  }

  /**
   * Creates a network unless it exists. The bridge name enforces uniqueness, since engines allow duplicate network
   * names.
   */
  async createNetwork(name: string, bridge: string, labels: Labels): Promise<void> {
    const options = { "com.docker.network.bridge.name": bridge };
    const networkConfig = { Name: name, Driver: "bridge", CheckDuplicate: true, Labels: labels, Options: options };
    await ignoreNameConflict(this.#docker.createNetwork(networkConfig));
  }

  async removeNetwork(id: string): Promise<void> {
    await this.#request(this.#docker.getNetwork(id).remove(), [404]);
  }

  async listVolumes(labels: Labels): Promise<string[]> {
    const { Volumes } = await this.#request(this.#docker.listVolumes({ filters: filterBy(labels) }));
    return (Volumes ?? []).map(({ Name }) => Name);
  }

  /** Creates a volume unless it already exists. */
  async createVolume(name: string, labels: Labels): Promise<void> {
    await ignoreNameConflict(this.#docker.createVolume({ Name: name, Labels: labels }));
  }

  async removeVolume(name: string): Promise<void> {
    await this.#request(this.#docker.getVolume(name).remove(), [404]);
  }

  /** Starts a program in a running container. With input, the container needs bash and dd. */
  async execute(
    id: string,
    argv: string[],
    env: string[],
    output: OutputHandlers,
    hasInput: boolean,
  ): Promise<Execution> {
    if (this.#local !== null && (await this.#isKnownToPodman(this.#local, id)))
      return executeWithPodman(this.#local, id, argv, env, output);
    const attached = { AttachStdin: hasInput, AttachStdout: true, AttachStderr: true };
    const Cmd = hasInput ? withFramedInput(argv) : argv;
    const execution = await this.#docker.getContainer(id).exec({ Cmd, Env: env, ...attached });
    const stream = await execution.start({ hijack: true, stdin: true });
    const createSink = (write: (bytes: Uint8Array) => void) => ({ write }) as unknown as NodeJS.WritableStream;
    this.#docker.modem.demuxStream(stream, createSink(output.stdout), createSink(output.stderr));
    const outputEnded = new Promise<void>((resolve) => {
      stream.once("close", resolve);
      // Treat a broken connection as closed. The exit code shows whether the program succeeded.
      stream.on("error", () => stream.destroy());
    });
    let isInputOpen = hasInput;
    return {
      write: (bytes) => writeTo(stream, encodeFrame(bytes)),
      endInput: () => {
        if (isInputOpen && stream.writable) stream.write(lastFrame);
        isInputOpen = false;
      },
      close: () => stream.destroy(),
      outputEnded,
      exitCode: async () => {
        const facts = await execution.inspect().catch(() => null);
        return facts === null || facts.Running ? null : facts.ExitCode;
      },
    };
  }

  /** Attaches the user's terminal to a program in a container. Returns its exit code, or null if that is unknown. */
  async join(id: string, argv: string[], env: string[], terminal: UserTerminal): Promise<number | null> {
    const attached = { AttachStdin: true, AttachStdout: true, AttachStderr: true, Tty: true };
    const execution = await this.#docker.getContainer(id).exec({ Cmd: argv, Env: env, ...attached });
    const stream = await execution.start({ hijack: true, stdin: true, Tty: true });
    // A program that has just ended cannot be resized.
    const resize = ({ rows, columns }: TerminalSize) => execution.resize({ h: rows, w: columns }).catch(() => {});
    await resize(terminal.size());
    await joinTerminal(stream, terminal, resize);
    return (await execution.inspect()).ExitCode;
  }

  #isKnownToPodman(access: EngineAccess, id: string): Promise<boolean> {
    const ask = async () => (await this.getClientName()) === "podman" && isKnownToPodman(access, id);
    const known = this.#knownToPodman.get(id) ?? ask();
    this.#knownToPodman.set(id, known);
    known.catch(() => this.#knownToPodman.delete(id));
    return known;
  }

  /** Returns the engine's response, or undefined when the status is one of `expected`. Throws SL-CONTAINER-REFUSED. */
  async #request<T>(answer: Promise<T>): Promise<T>;
  async #request<T>(answer: Promise<T>, expected: readonly number[]): Promise<T | undefined>;
  async #request<T>(answer: Promise<T>, expected: readonly number[] = []): Promise<T | undefined> {
    try {
      return await answer;
    } catch (error) {
      if (isExpected(error, expected)) return undefined;
      throw engineRefusedError(getErrorMessage(error), error);
    }
  }
}

/** Podman responds with 500 instead of 404 if another command removes the resource during the request. */
function isExpected(error: unknown, statuses: readonly number[]): boolean {
  if (statuses.includes((error as { statusCode?: number }).statusCode ?? 0)) return true;
  return statuses.includes(404) && /no such (?:container|volume)|network not found/.test(getErrorMessage(error));
}

/**
 * Ignores a name conflict, which occurs when another command creates the same resource. It is recognized by its
 * message, because the status code varies between engines.
 */
async function ignoreNameConflict(answer: Promise<unknown>): Promise<void> {
  try {
    await answer;
  } catch (error) {
    const isTaken = /already in use|already exists|already used|same bridge name/.test(getErrorMessage(error));
    if (!isTaken) throw engineRefusedError(getErrorMessage(error), error);
  }
}

function writeTo(stream: Duplex, bytes: Uint8Array): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  if (stream.destroyed || stream.write(bytes)) return Promise.resolve();
  stream.on("drain", onDrain).on("close", onDrain);
  return promise;

  function onDrain(): void {
    stream.off("drain", onDrain).off("close", onDrain);
    resolve();
  }
}

function filterBy(labels: Labels): Record<string, string[]> {
  return { label: Object.entries(labels).map(([name, value]) => `${name}=${value}`) };
}
