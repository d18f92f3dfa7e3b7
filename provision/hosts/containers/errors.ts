/** The errors of nodes in containers. */
import { exitCodes, getErrorMessage, StormLabError, suggest } from "../../../src/platform/base/index.ts";

export function noEngineError(tried: readonly { readonly address: string; readonly error: unknown }[]): StormLabError {
  const reasons = tried.map(
    ({ address, error }) => `${address}: ${(error as { code?: string }).code ?? getErrorMessage(error)}`,
  );
  const isClosed = tried.some(({ error }) => (error as { code?: string }).code === "EACCES");
  return new StormLabError({
    code: "SL-CONTAINER-ENGINE",
    what: {
      en: `no container engine answers (${reasons.join("; ")})`,
      zh: `没有容器引擎应答（${reasons.join("；")}）`,
    },
    why: isClosed
      ? { en: "Docker runs, but you may not use it", zh: "Docker 在运行，但你没有使用它的权限" }
      : {
          en: "neither Docker nor Podman runs here, or DOCKER_HOST has a wrong address",
          zh: "这里没有运行 Docker 或 Podman，或者 DOCKER_HOST 指向了别处",
        },
    hint: isClosed
      ? {
          en: 'sudo usermod -aG docker "$USER", then log in again',
          zh: '运行 sudo usermod -aG docker "$USER"，然后重新登录',
        }
      : {
          en: "start it (sudo systemctl start docker), or install it (sudo apt install docker.io)",
          zh: "启动它（sudo systemctl start docker），或安装它（sudo apt install docker.io）",
        },
    exitCode: exitCodes.preflight,
    cause: tried.at(-1)?.error,
  });
}

export function engineRefusedError(answer: string, cause?: unknown): StormLabError {
  return new StormLabError({
    code: "SL-CONTAINER-REFUSED",
    what: { en: `the container engine answered: ${answer.trim()}`, zh: `容器引擎返回：${answer.trim()}` },
    why: {
      en: "usually the disk is full, the engine cannot limit memory or CPU, or a container has this name already",
      zh: "通常是磁盘已满、引擎无法限制内存或 CPU，或已有同名的容器",
    },
    hint: {
      en: "correct what it names; docker info shows what the engine supports",
      zh: "解决它指出的问题；docker info 会显示引擎支持什么",
    },
    exitCode: exitCodes.preflight,
    cause,
  });
}

export function portTakenError(node: string, answer: string, cause: unknown): StormLabError {
  return new StormLabError({
    code: "SL-CONTAINER-PORT",
    what: { en: `${node} cannot open its ports: ${answer.trim()}`, zh: `${node} 无法使用它的端口：${answer.trim()}` },
    why: {
      en: "another program on this machine, or another cluster, listens there",
      zh: "这台机器上的另一个程序或另一个集群占用了它",
    },
    hint: suggest(
      { en: "{0}   chooses other ports; or end that program", zh: "{0}   改用别的端口；或结束那个程序" },
      "storm-lab up --ports free",
    ),
    exitCode: exitCodes.conflict,
    cause,
  });
}

export function containerLostError(node: string, cause?: unknown): StormLabError {
  return new StormLabError({
    code: "SL-HOST-LOST",
    what: { en: `the container of ${node} does not run any more`, zh: `${node} 的容器已不再运行` },
    why: {
      en: "somebody stopped or removed it, or the container engine has ended",
      zh: "它被停止或删除了，或者容器引擎已结束",
    },
    hint: suggest(
      { en: "{0}   shows it; {1}   starts it again", zh: "{0}   会列出它；{1}   会重新启动它" },
      "docker ps --all",
      "storm-lab up",
    ),
    exitCode: exitCodes.access,
    retriable: true,
    cause,
  });
}

export function programUnsuitableError(program: string, reason: string): StormLabError {
  return new StormLabError({
    code: "SL-CONTAINER-PROGRAM",
    what: { en: `no image can be made with ${program}: ${reason}`, zh: `无法用 ${program} 构建镜像：${reason}` },
    why: {
      en: "the image is made from the program, libraries and tools of this machine, which must run Linux",
      zh: "容器里的程序、库和工具都取自这台机器，它必须是 Linux",
    },
    hint: {
      en: "install what is missing, or name storm-lab's executable for Linux in STORM_LAB_EXECUTABLE",
      zh: "安装缺少的库或工具，或用 STORM_LAB_EXECUTABLE 指定 Linux 版的 storm-lab 可执行文件",
    },
    exitCode: exitCodes.preflight,
  });
}
