/** The errors of nodes in containers. */

import {
  defineError,
  exitCodes,
  getErrorMessage,
  type StormLabError,
  suggest,
} from "../../../src/platform/base/index.ts";
import { platform } from "../../../src/runtime/index.ts";
import { hostConnectionError } from "../errors.ts";
import type { InstalledEngines } from "./installed-engines.ts";

interface Attempt {
  readonly address: string;
  readonly error: unknown;
}

const containerEngineError = defineError({
  code: "SL-CONTAINER-ENGINE",
  meaning: {
    en: "The nodes need containers, but neither Docker nor Podman answers on this machine.",
    zh: "节点要在容器里运行，但本机的 Docker 和 Podman 都没有应答。",
  },
  hint: {
    en: "Start Docker Desktop or Docker (sudo systemctl start docker), or install it; set DOCKER_HOST to use an engine elsewhere.",
    zh: "启动 Docker Desktop 或 Docker（sudo systemctl start docker），或安装它；DOCKER_HOST 可以指定别处的引擎。",
  },
  exitCode: exitCodes.preflight,
});

/** `context` is the Docker context that provided the address, or null. */
export function noEngineError(
  tried: readonly Attempt[],
  context: string | null,
  installed: InstalledEngines,
): StormLabError {
  const reasons = tried.map(
    ({ address, error }) => `${address}: ${(error as { code?: string }).code ?? getErrorMessage(error)}`,
  );
  return containerEngineError({
    what: {
      en: `no container engine answers (${reasons.join("; ")})`,
      zh: `没有容器引擎应答（${reasons.join("；")}）`,
    },
    ...(context === null ? adviseOnEngine(tried, installed) : adviseOnContext(context)),
    cause: tried.at(-1)?.error,
  });
}

function adviseOnContext(name: string) {
  return {
    why: {
      en: `the Docker context ${name} names this address, and its engine is not running`,
      zh: `Docker context ${name} 指向这个地址，而它的引擎没有运行`,
    },
    hint: suggest(
      {
        en: "start that engine, such as Docker Desktop; or choose the usual one with   {0}   and unset DOCKER_CONTEXT",
        zh: "启动那个引擎（例如 Docker Desktop）；或用   {0}   改用默认引擎，并取消 DOCKER_CONTEXT",
      },
      "docker context use default",
    ),
  };
}

const desktopAdvice = {
  why: {
    en: "Docker Desktop is not running, or DOCKER_HOST has a wrong address",
    zh: "这里没有运行 Docker Desktop，或者 DOCKER_HOST 指向了别处",
  },
  hint: {
    en: "install or start Docker Desktop, and wait until its engine runs",
    zh: "安装或启动 Docker Desktop，并等它的引擎启动完毕",
  },
};

function adviseOnEngine(tried: readonly Attempt[], { hasDocker, hasPodman, isRoot }: InstalledEngines) {
  if (platform !== "linux") return desktopAdvice;
  const podman = `systemctl ${isRoot ? "" : "--user "}enable --now podman.socket`;
  if (hasPodman && !hasDocker)
    return {
      why: {
        en: "Podman is installed, but its socket is off, or DOCKER_HOST has a wrong address",
        zh: "已安装 Podman，但它的 socket 没有开启，或者 DOCKER_HOST 指向了别处",
      },
      hint: suggest({ en: "{0}   switches the socket on", zh: "{0}   会开启 socket" }, podman),
    };
  // Only root may use the system's socket of Podman.
  const isClosed = ({ address, error }: Attempt) =>
    (error as { code?: string }).code === "EACCES" && !address.endsWith("podman.sock");
  if (tried.some(isClosed))
    return {
      why: {
        en: "Docker is running, but you do not have permission to use it",
        zh: "Docker 在运行，但你没有使用它的权限",
      },
      hint: suggest({ en: "{0}   then log in again", zh: "{0}   然后重新登录" }, 'sudo usermod -aG docker "$USER"'),
    };
  const why = {
    en: "neither Docker nor Podman runs here, or DOCKER_HOST has a wrong address",
    zh: "这里没有运行 Docker 或 Podman，或者 DOCKER_HOST 指向了别处",
  };
  const docker = "sudo systemctl start docker";
  if (hasPodman)
    return {
      why,
      hint: suggest(
        { en: "start Docker: {0}; or Podman: {1}", zh: "启动 Docker：{0}；或 Podman：{1}" },
        docker,
        podman,
      ),
    };
  if (hasDocker) return { why, hint: suggest({ en: "{0}   starts Docker", zh: "{0}   会启动 Docker" }, docker) };
  const install = { en: "install Docker or Podman, for example with   {0}", zh: "安装 Docker 或 Podman，例如   {0}" };
  return { why, hint: suggest(install, "sudo apt install docker.io") };
}

export function unknownContextError(name: string, folder: string): StormLabError {
  return containerEngineError({
    what: { en: `there is no Docker context ${name} in ${folder}`, zh: `${folder} 里没有 Docker context ${name}` },
    why: {
      en: "DOCKER_CONTEXT or config.json names a context that was removed, or is misspelt",
      zh: "DOCKER_CONTEXT 或 config.json 指定的 context 已被删除，或名字写错了",
    },
    hint: suggest(
      { en: "{0}   shows the contexts; {1}   chooses the usual one", zh: "{0}   列出所有 context；{1}   改用默认的" },
      "docker context ls",
      "docker context use default",
    ),
  });
}

const containerImageError = defineError({
  code: "SL-CONTAINER-IMAGE",
  meaning: {
    en: "The engine does not have the image that cluster.yaml names, or the image lacks bash or another tool.",
    zh: "容器引擎里没有 cluster.yaml 指定的镜像，或者镜像里缺少 bash 等工具。",
  },
  hint: {
    en: "Pull or build the image, or remove the key containers.image.",
    zh: "下载或构建这个镜像，或删除 containers.image 这个键。",
  },
  exitCode: exitCodes.preflight,
});

export function imageMissingError(image: string, client: "docker" | "podman"): StormLabError {
  return containerImageError({
    what: { en: `the container engine has no image ${image}`, zh: `容器引擎里没有镜像 ${image}` },
    why: {
      en: "containers.image in cluster.yaml names it, and storm-lab downloads no image",
      zh: "cluster.yaml 的 containers.image 指定了它，而 storm-lab 不会下载镜像",
    },
    hint: suggest(
      { en: "{0}   fetches it; or build it first", zh: "{0}   会下载它；或者先构建它" },
      `${client} pull ${image}`,
    ),
  });
}

export function imageUnsuitableError(image: string, missing: readonly string[]): StormLabError {
  return containerImageError({
    what: { en: `the image ${image} has no ${missing.join(", ")}`, zh: `镜像 ${image} 里没有 ${missing.join("、")}` },
    why: { en: "the scripts of a node need bash and the usual tools", zh: "节点的脚本需要 bash 和常用工具" },
    hint: {
      en: "name an image that is based on Debian or Ubuntu in containers.image, or remove that key",
      zh: "在 containers.image 里写一个基于 Debian 或 Ubuntu 的镜像，或删除这个键",
    },
  });
}

export const engineRefusedError = defineError({
  code: "SL-CONTAINER-REFUSED",
  meaning: {
    en: "The container engine refused a request. The error shows its response.",
    zh: "容器引擎拒绝了某个操作，错误信息里附有它的原始输出。",
  },
  hint: {
    en: "fix the reported problem; docker info or podman info shows what the engine supports",
    zh: "解决它指出的问题；docker info 或 podman info 会显示引擎支持什么",
  },
  exitCode: exitCodes.preflight,
  describe: (answer: string, cause?: unknown) => ({
    what: { en: `the container engine answered: ${answer.trim()}`, zh: `容器引擎返回：${answer.trim()}` },
    why: {
      en: "storm-lab does not know the cause; the message above is the engine's own",
      zh: "storm-lab 不知道原因；上面是容器引擎的原始信息",
    },
    cause,
  }),
});

export const portTakenError = defineError({
  code: "SL-CONTAINER-PORT",
  meaning: {
    en: "A node's container needs a port of this machine, but the port is taken.",
    zh: "节点容器要用的本机端口已被占用。",
  },
  hint: suggest(
    { en: "{0}   chooses other ports; or stop that program", zh: "{0}   改用别的端口；或结束那个程序" },
    "storm-lab up --ports free",
  ),
  exitCode: exitCodes.conflict,
  describe: (node: string, answer: string, cause: unknown) => ({
    what: { en: `${node} cannot open its ports: ${answer.trim()}`, zh: `${node} 无法使用它的端口：${answer.trim()}` },
    why: {
      en: "another program on this machine, or another cluster, listens there",
      zh: "这台机器上的另一个程序或另一个集群占用了它",
    },
    cause,
  }),
});

export function containerLostError(node: string, cause?: unknown): StormLabError {
  return hostConnectionError({
    what: { en: `the container of ${node} is no longer running`, zh: `${node} 的容器已不再运行` },
    why: {
      en: "somebody stopped or removed it, or the container engine has stopped",
      zh: "它被停止或删除了，或者容器引擎已结束",
    },
    hint: suggest(
      { en: "{0}   starts or recreates it, and keeps its data", zh: "{0}   会启动或重建它，数据保留" },
      "storm-lab up",
    ),
    cause,
  });
}

export function networkMissingError(cluster: string, node: string): StormLabError {
  return hostConnectionError({
    what: { en: `the container of ${node} cannot start`, zh: `${node} 的容器无法启动` },
    why: {
      en: "its network has been removed or disconnected, for example by docker network prune",
      zh: "它的网络已被删除或断开，例如运行过 docker network prune",
    },
    hint: suggest(
      {
        en: "{0}   recreates the network and the containers, and keeps their data",
        zh: "{0}   会重建网络和容器，数据保留",
      },
      `storm-lab up --cluster ${cluster}`,
    ),
  });
}

export function containerPausedError(node: string): StormLabError {
  return hostConnectionError({
    what: { en: `the container of ${node} is paused`, zh: `${node} 的容器被暂停了` },
    why: {
      en: "docker pause or Docker Desktop has frozen all its processes",
      zh: "docker pause 或 Docker Desktop 冻结了它的所有进程",
    },
    hint: suggest({ en: "{0}   resumes it", zh: "{0}   让它继续运行" }, "storm-lab start"),
  });
}

export const nothingToCopyError = defineError({
  code: "SL-CONTAINER-PROGRAM",
  meaning: {
    en: "The container image cannot be built: this machine lacks a library or tool that it needs.",
    zh: "无法构建容器镜像：本机缺少它需要的库或工具。",
  },
  hint: {
    en: "install what is missing, or name an image of your own in containers.image",
    zh: "安装缺少的库或工具，或在 containers.image 里指定你自己的镜像",
  },
  exitCode: exitCodes.preflight,
  describe: (missing: string) => ({
    what: { en: `the image cannot be built: this machine has no ${missing}`, zh: `无法构建镜像：本机没有 ${missing}` },
    why: {
      en: "storm-lab has no packages for this processor, so it makes the image from this machine's files",
      zh: "storm-lab 没有适合这种处理器的软件包，所以用本机的文件构建镜像",
    },
  }),
});
