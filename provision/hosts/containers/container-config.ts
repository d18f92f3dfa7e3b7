/** Describes the container of one node for the engine, and compares it with an existing one. This code is pure. */

import type { Text } from "../../../src/platform/i18n/index.ts";
import { getKeepRunningPath } from "../../machine/keep-script.ts";
import type { ContainerConfig, ContainerFacts, HostConfig, ImageFacts, Labels } from "./engine.ts";
import { initScript } from "./node-scripts.ts";

export interface ContainerNode {
  /** A name such as `node1`. It is the host name by which the other nodes find it. */
  readonly name: string;
  /** The loopback address on this machine at which the container's ports are published. */
  readonly address: string;
  /** The published ports: `inner` in the container, and `outer` on this machine. */
  readonly ports: readonly { readonly inner: number; readonly outer: number }[];
}

/** The limits of each node. Absent values mean no limit. */
export interface ContainerLimits {
  readonly memoryBytes?: number | undefined;
  /** The number of processors; 0.5 is half of one. */
  readonly cpus?: number | undefined;
}

/** The programs that a copied image takes from this machine, in addition to the standard tools. */
export interface CopiedPrograms {
  /** The Java installation to copy, if any. */
  readonly javaHome?: string | undefined;
  /** The required Java version. If absent, any version is accepted. */
  readonly javaVersion?: number | undefined;
  /** The paths of programs such as `redis-server`, by their names. Only node1 needs them. */
  readonly servers: ReadonlyMap<string, string>;
}

export interface DesiredContainer {
  readonly cluster: string;
  readonly node: ContainerNode;
  /** STORM_LAB_HOME in the container. A volume stores this folder. */
  readonly home: string;
  readonly limits: ContainerLimits;
  /** The local programs to copy into the image, if any. */
  readonly copied?: CopiedPrograms | undefined;
  /** The user's image. Absent means that storm-lab makes one. */
  readonly userImage?: ImageFacts | undefined;
  /** Folders of this machine, each as `SOURCE:TARGET` or `SOURCE:TARGET:ro`, with absolute paths. Default: none. */
  readonly mounts?: readonly string[] | undefined;
  /** The id of the cluster's network, or null if the engine has none. */
  readonly networkId: string | null;
}

/** Returns the labels that identify a cluster's containers, volumes and network. */
export function buildLabels(cluster: string, node?: string): Labels {
  return { "storm-lab.cluster": cluster, ...(node === undefined ? {} : { "storm-lab.node": node }) };
}

export function getNetworkName(cluster: string): string {
  return `storm-lab-${cluster}`;
}

/** The name of the container, and of the volume with its data. */
export function getContainerName(cluster: string, node: string): string {
  return `storm-lab-${cluster}-${node}`;
}

/** The label of an image that contains Java. */
const javaLabel = "storm-lab.java";
/** The label that lists the image's server programs, separated by spaces. */
const serversLabel = "storm-lab.servers";
/** The id of the user's image. */
const userImageLabel = "storm-lab.user-image";
/** The label that records the requested mounts, because engines report mounts in different formats. */
const mountsLabel = "storm-lab.mounts";
/** Overrides the data paths that were compiled into the pinned programs. */
const dataFolders = [
  "TERMINFO=/usr/share/terminfo",
  "PYTHONTZPATH=/usr/share/zoneinfo",
  "SSL_CERT_FILE=/usr/ssl/cacert.pem",
];
const nanoseconds = 1e9;
/** Longer than a daemon's graceful shutdown may take (`stopTimeoutMs` in managed-process.ts). */
export const stopSeconds = 20;
const logFiles = { "max-size": "10m", "max-file": "2" };

export function buildContainerConfig(desired: DesiredContainer, image: string): ContainerConfig {
  const { cluster, node, home, copied, userImage, mounts = [] } = desired;
  const servers = listCopiedServers(desired);
  const keepRunning = getKeepRunningPath(`${home}/clusters/${cluster}`);
  const path = userImage?.path ?? "/usr/local/bin:/usr/bin:/bin";
  const name = getContainerName(cluster, node.name);
  return {
    name,
    Hostname: node.name,
    Image: image,
    Entrypoint: ["/bin/sh"],
    Cmd: ["-c", initScript, "init", keepRunning, node.name, name],
    // Run as root even if the image specifies another user, because root owns the volume.
    User: "0",
    Env: [
      `PATH=${home}/bin:${path}`,
      `STORM_LAB_HOME=${home}`,
      "SHELL=/bin/bash",
      ...(userImage === undefined ? dataFolders : []),
    ],
    WorkingDir: home,
    Labels: {
      ...buildLabels(cluster, node.name),
      [userImageLabel]: userImage?.id ?? "",
      [mountsLabel]: mounts.join("\n"),
      ...(servers.length > 0 ? { [serversLabel]: servers.join(" ") } : {}),
      ...(copied?.javaHome === undefined ? {} : { [javaLabel]: `${copied.javaVersion ?? "yes"}` }),
    },
    ExposedPorts: Object.fromEntries(node.ports.map(({ inner }) => [`${inner}/tcp`, {}])),
    StopSignal: "SIGTERM",
    StopTimeout: stopSeconds,
    Healthcheck: {
      Test: ["CMD", keepRunning, "check"],
      Interval: 10 * nanoseconds,
      Timeout: 10 * nanoseconds,
      Retries: 2,
    },
    HostConfig: buildHostConfig(desired),
    NetworkingConfig: { EndpointsConfig: { [getNetworkName(cluster)]: { Aliases: [node.name] } } },
  };
}

/** True means that the container's image has a Java or a server that was copied from this machine. */
export function hasCopiedPrograms({ Config: { Labels } }: ContainerFacts): boolean {
  // A user's image may have inherited the labels.
  return !Labels[userImageLabel] && (javaLabel in Labels || serversLabel in Labels);
}

/** Lists the copied servers. The Redis client is excluded, so that it never causes a container to be replaced. */
function listCopiedServers({ node, copied }: DesiredContainer): string[] {
  return node.name === "node1" ? [...(copied?.servers.keys() ?? [])].filter((name) => name !== "redis-cli") : [];
}

function buildHostConfig({ cluster, node, home, limits, mounts = [] }: DesiredContainer): HostConfig {
  const toBinding = (port: number) => [{ HostIp: node.address, HostPort: String(port) }];
  return {
    NetworkMode: getNetworkName(cluster),
    PortBindings: Object.fromEntries(node.ports.map(({ inner, outer }) => [`${inner}/tcp`, toBinding(outer)])),
    Mounts: [{ Type: "volume", Source: getContainerName(cluster, node.name), Target: home }],
    Binds: [...mounts],
    RestartPolicy: { Name: "unless-stopped" },
    LogConfig: { Type: "json-file", Config: logFiles },
    ...(limits.memoryBytes === undefined ? {} : { Memory: limits.memoryBytes }),
    ...(limits.cpus === undefined ? {} : { NanoCpus: Math.round(limits.cpus * nanoseconds) }),
  };
}

/**
 * Returns the names of the settings that differ, or none if the container is up to date. In storm-lab's own image, only
 * copied programs are compared, because all other programs are in the volume.
 */
export function listConfigDifferences(
  desired: DesiredContainer,
  { Config, HostConfig, NetworkSettings }: ContainerFacts,
): Text[] {
  const config = buildHostConfig(desired);
  const java = Config.Labels[javaLabel];
  const servers = Config.Labels[serversLabel]?.split(" ") ?? [];
  const compared: readonly [what: Text, is: string | number | boolean, shall: string | number | boolean][] = [
    [{ en: "ports", zh: "端口" }, formatPortBindings(HostConfig), formatPortBindings(config)],
    [{ en: "memory", zh: "内存" }, HostConfig.Memory ?? 0, config.Memory ?? 0],
    [{ en: "processors", zh: "处理器" }, HostConfig.NanoCpus ?? 0, config.NanoCpus ?? 0],
    [
      { en: "Java", zh: "Java" },
      desired.copied?.javaHome !== undefined &&
        (java === undefined || `${desired.copied.javaVersion ?? java}` !== java),
      false,
    ],
    [{ en: "servers", zh: "服务器程序" }, listCopiedServers(desired).every((name) => servers.includes(name)), true],
    [{ en: "image", zh: "镜像" }, Config.Labels[userImageLabel] ?? "", desired.userImage?.id ?? ""],
    [{ en: "mounts", zh: "挂载" }, Config.Labels[mountsLabel] ?? "", (desired.mounts ?? []).join("\n")],
    [{ en: "network", zh: "网络" }, isOnNetwork(desired, { NetworkSettings }), true],
  ];
  return compared.flatMap(([what, is, shall]) => (is === shall ? [] : [what]));
}

/**
 * Returns false if the container's network has been removed, as `docker network prune` does once all its containers are
 * stopped. Docker cannot start such a container, even with a new network of the same name.
 */
export function isOnNetwork(
  { cluster, networkId }: Pick<DesiredContainer, "cluster" | "networkId">,
  { NetworkSettings }: Pick<ContainerFacts, "NetworkSettings">,
): boolean {
  const name = getNetworkName(cluster);
  const endpoint = NetworkSettings.Networks[name];
  if (endpoint === undefined || networkId === null) return false;
  // Podman 4 reports the name as the id. Docker reports none until the container's first start.
  return !endpoint.NetworkID || [networkId, name].includes(endpoint.NetworkID);
}

function formatPortBindings({ PortBindings }: HostConfig): string {
  const bindings = (PortBindings ?? {}) as Record<string, { HostIp?: string; HostPort: string }[] | null>;
  const ports = Object.entries(bindings).flatMap(([port, addresses]) =>
    (addresses ?? []).map(({ HostIp, HostPort }) => `${HostIp ?? ""}:${HostPort}->${port}`),
  );
  return ports.sort().join(" ");
}
