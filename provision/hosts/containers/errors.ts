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
    en: "The nodes run in containers, but neither Docker nor Podman is responding on this machine.",
    zh: "节点需要在容器中运行，但本机的 Docker 和 Podman 均无响应。",
  },
  hint: {
    en: "Install or start Docker Desktop or Docker (`sudo systemctl start docker`). To use a remote engine, set DOCKER_HOST.",
    zh: "请安装或启动 Docker Desktop 或 Docker（`sudo systemctl start docker`）。如需使用远程引擎，请设置 DOCKER_HOST。",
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
      en: `cannot connect to a container engine (${reasons.join("; ")})`,
      zh: `无法连接容器引擎（${reasons.join("；")}）`,
    },
    ...(adviseOnReachedEngine(tried) ??
      (context === null ? adviseOnEngine(tried, installed) : adviseOnContext(context))),
    cause: tried.at(-1)?.error,
  });
}

/** Returns the advice for an engine that hangs, or is missing on an SSH host. Returns null for other failures. */
function adviseOnReachedEngine(tried: readonly Attempt[]) {
  if (tried.some(({ error }) => (error as { code?: string }).code === "ETIMEDOUT"))
    return {
      why: { en: "the engine did not respond in time", zh: "引擎未及时响应" },
      hint: {
        en: "if the engine is still starting, wait and try again; otherwise, restart it",
        zh: "如果引擎仍在启动，请稍后重试；否则请重启引擎",
      },
    };
  if (!tried.some(({ address }) => address.startsWith("ssh://"))) return null;
  return {
    why: {
      en: "the SSH login succeeded, but the docker command on that host did not reach an engine",
      zh: "SSH 登录成功，但该主机上的 docker 命令未能连接引擎",
    },
    hint: suggest(
      { en: "check that `{0}` works on that host", zh: "请确认 `{0}` 能在该主机上正常运行" },
      "docker info",
    ),
  };
}

function adviseOnContext(name: string) {
  return {
    why: {
      en: `Docker context "${name}" points to this address, but its engine is not running`,
      zh: `Docker context“${name}”指向此地址，但对应的引擎未运行`,
    },
    hint: suggest(
      {
        en: "start that engine (for example, Docker Desktop), or run `{0}` and unset DOCKER_CONTEXT to use the default engine",
        zh: "请启动该引擎（例如 Docker Desktop），或运行 `{0}` 并取消设置 DOCKER_CONTEXT 以使用默认引擎",
      },
      "docker context use default",
    ),
  };
}

const desktopAdvice = {
  why: {
    en: "Docker Desktop is not running, or DOCKER_HOST is set to the wrong address",
    zh: "Docker Desktop 未运行，或 DOCKER_HOST 的地址有误",
  },
  hint: {
    en: "install or start Docker Desktop, and wait until its engine is running",
    zh: "请安装或启动 Docker Desktop，并等待引擎启动完成",
  },
};

function adviseOnEngine(tried: readonly Attempt[], { hasDocker, hasPodman, isRoot }: InstalledEngines) {
  if (platform !== "linux") return desktopAdvice;
  const podman = `systemctl ${isRoot ? "" : "--user "}enable --now podman.socket`;
  if (hasPodman && !hasDocker)
    return {
      why: {
        en: "Podman is installed, but its socket is not enabled or DOCKER_HOST is set to the wrong address",
        zh: "已安装 Podman，但其 socket 未启用，或 DOCKER_HOST 的地址有误",
      },
      hint: suggest({ en: "run `{0}` to enable the socket", zh: "运行 `{0}` 启用 socket" }, podman),
    };
  // Only root may use the system's socket of Podman.
  const isClosed = ({ address, error }: Attempt) =>
    (error as { code?: string }).code === "EACCES" && !address.endsWith("podman.sock");
  if (tried.some(isClosed))
    return {
      why: {
        en: "Docker is running, but you do not have permission to use it",
        zh: "Docker 正在运行，但当前用户没有使用权限",
      },
      hint: suggest(
        { en: "run `{0}`, then log in again", zh: "运行 `{0}`，然后重新登录" },
        'sudo usermod -aG docker "$USER"',
      ),
    };
  const why = {
    en: "neither Docker nor Podman is running, or DOCKER_HOST is set to the wrong address",
    zh: "Docker 和 Podman 均未运行，或 DOCKER_HOST 的地址有误",
  };
  const docker = "sudo systemctl start docker";
  if (hasPodman)
    return {
      why,
      hint: suggest(
        { en: "start Docker with `{0}`, or Podman with `{1}`", zh: "运行 `{0}` 启动 Docker，或运行 `{1}` 启动 Podman" },
        docker,
        podman,
      ),
    };
  if (hasDocker)
    return { why, hint: suggest({ en: "run `{0}` to start Docker", zh: "运行 `{0}` 启动 Docker" }, docker) };
  const install = {
    en: "install Docker or Podman, for example with `{0}`",
    zh: "请安装 Docker 或 Podman，例如运行 `{0}`",
  };
  return { why, hint: suggest(install, "sudo apt install docker.io") };
}

export function unknownContextError(name: string, folder: string): StormLabError {
  return containerEngineError({
    what: {
      en: `Docker context "${name}" not found in ${folder}`,
      zh: `在 ${folder} 中未找到 Docker context“${name}”`,
    },
    why: {
      en: "the context specified in DOCKER_CONTEXT or config.json was removed or is misspelt",
      zh: "DOCKER_CONTEXT 或 config.json 指定的 context 已被删除，或名称拼写有误",
    },
    hint: suggest(
      {
        en: "run `{0}` to list the contexts, or `{1}` to use the default one",
        zh: "运行 `{0}` 查看所有 context，或运行 `{1}` 改用默认 context",
      },
      "docker context ls",
      "docker context use default",
    ),
  });
}

const containerImageError = defineError({
  code: "SL-CONTAINER-IMAGE",
  meaning: {
    en: "The image specified in cluster.yaml is not available locally, or is missing bash or another required tool.",
    zh: "容器引擎里没有 cluster.yaml 指定的镜像，或者镜像里缺少 bash 等工具。",
  },
  hint: {
    en: "Pull or build the image, or remove the containers.image key.",
    zh: "请拉取或构建该镜像，或删除 containers.image 配置项。",
  },
  exitCode: exitCodes.preflight,
});

export function imageMissingError(image: string, client: "docker" | "podman"): StormLabError {
  return containerImageError({
    what: { en: `image "${image}" not found in the container engine`, zh: `容器引擎中不存在镜像“${image}”` },
    why: {
      en: "it is specified by containers.image in cluster.yaml, and storm-lab does not pull images",
      zh: "该镜像由 cluster.yaml 的 containers.image 指定，而 storm-lab 不会拉取镜像",
    },
    hint: suggest(
      { en: "run `{0}` to pull the image, or build it first", zh: "运行 `{0}` 拉取镜像，或先构建该镜像" },
      `${client} pull ${image}`,
    ),
  });
}

export function imageUnsuitableError(image: string, missing: readonly string[]): StormLabError {
  return containerImageError({
    what: { en: `image "${image}" is missing ${missing.join(", ")}`, zh: `镜像“${image}”缺少 ${missing.join("、")}` },
    why: { en: "the node scripts require bash and standard command-line tools", zh: "节点的脚本需要 bash 和常用工具" },
    hint: {
      en: "set containers.image to an image based on Debian or Ubuntu, or remove that key",
      zh: "请将 containers.image 设为基于 Debian 或 Ubuntu 的镜像，或删除该配置项",
    },
  });
}

export const engineRefusedError = defineError({
  code: "SL-CONTAINER-REFUSED",
  meaning: {
    en: "The container engine refused a request. The error shows its response.",
    zh: "容器引擎拒绝了请求，错误信息中附有其原始输出。",
  },
  hint: {
    en: "fix the reported problem; run `docker info` or `podman info` to see what the engine supports",
    zh: "请解决上述问题；运行 `docker info` 或 `podman info` 可查看引擎支持的功能",
  },
  exitCode: exitCodes.preflight,
  describe: (answer: string, cause?: unknown) => ({
    what: { en: `the container engine returned an error: ${answer.trim()}`, zh: `容器引擎返回：${answer.trim()}` },
    why: {
      en: "the cause is unknown; the message above comes from the engine",
      zh: "原因未知；以上是容器引擎的原始信息",
    },
    cause,
  }),
});

export const portTakenError = defineError({
  code: "SL-CONTAINER-PORT",
  meaning: {
    en: "A node's container needs a port on this machine that is already in use.",
    zh: "节点容器要用的本机端口已被占用。",
  },
  hint: suggest(
    {
      en: "run `{0}` to use different ports, or stop the program that is using the port",
      zh: "运行 `{0}` 改用其他端口，或停止占用端口的程序",
    },
    "storm-lab up --ports free",
  ),
  exitCode: exitCodes.conflict,
  describe: (node: string, answer: string, cause: unknown) => ({
    what: { en: `${node} cannot open its ports: ${answer.trim()}`, zh: `${node} 无法打开端口：${answer.trim()}` },
    why: {
      en: "another program or cluster on this machine is using the port",
      zh: "端口已被本机的其他程序或集群占用",
    },
    cause,
  }),
});

export function containerLostError(node: string, cause?: unknown): StormLabError {
  return hostConnectionError({
    what: { en: `the container for ${node} is no longer running`, zh: `${node} 的容器已不再运行` },
    why: {
      en: "the container was stopped or removed, or the container engine stopped",
      zh: "容器已被停止或删除，或容器引擎已停止",
    },
    hint: suggest(
      { en: "run `{0}` to start or recreate it; its data is kept", zh: "运行 `{0}` 启动或重建容器，数据会保留" },
      "storm-lab up",
    ),
    cause,
  });
}

export function networkMissingError(cluster: string, node: string): StormLabError {
  return hostConnectionError({
    what: { en: `the container for ${node} cannot start`, zh: `${node} 的容器无法启动` },
    why: {
      en: "its network was removed or disconnected, for example by `docker network prune`",
      zh: "容器的网络已被删除或断开，例如执行过 `docker network prune`",
    },
    hint: suggest(
      {
        en: "run `{0}` to recreate the network and the containers; their data is kept",
        zh: "运行 `{0}` 重建网络和容器，数据会保留",
      },
      `storm-lab up --cluster ${cluster}`,
    ),
  });
}

export function containerPausedError(node: string): StormLabError {
  return hostConnectionError({
    what: { en: `the container for ${node} is paused`, zh: `${node} 的容器已暂停` },
    why: {
      en: "its processes were frozen by `docker pause` or Docker Desktop",
      zh: "容器中的所有进程已被 `docker pause` 或 Docker Desktop 冻结",
    },
    hint: suggest({ en: "run `{0}` to resume it", zh: "运行 `{0}` 恢复容器" }, "storm-lab start"),
  });
}

export const nothingToCopyError = defineError({
  code: "SL-CONTAINER-PROGRAM",
  meaning: {
    en: "The container image cannot be built because a required library or tool is missing on this machine.",
    zh: "无法构建容器镜像：本机缺少所需的库或工具。",
  },
  hint: {
    en: "install what is missing, or set containers.image to your own image",
    zh: "请安装缺少的库或工具，或在 containers.image 中指定自定义镜像",
  },
  exitCode: exitCodes.preflight,
  describe: (missing: string) => ({
    what: {
      en: `cannot build the image: ${missing} not found on this machine`,
      zh: `无法构建镜像：本机缺少 ${missing}`,
    },
    why: {
      en: "storm-lab has no packages for this processor architecture, so it builds the image from files on this machine",
      zh: "storm-lab 没有适合这种处理器的软件包，所以用本机的文件构建镜像",
    },
  }),
});
