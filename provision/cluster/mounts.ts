/** Finds the folders that cluster.yaml mounts into containers. */
import { defineError, exitCodes, type StormLabError } from "../../src/platform/base/index.ts";
import { dirname, resolve } from "../../src/platform/base/paths.ts";
import type { Runtime } from "../../src/runtime/index.ts";
import type { ClusterLayout } from "./layout.ts";
import { getTraits } from "./target-traits.ts";

/** Resolves the mounts' paths relative to the folder of the cluster file `file`. Throws SL-CONTAINER-MOUNT. */
export async function withMounts({ fs }: Runtime, layout: ClusterLayout, file: string): Promise<ClusterLayout> {
  const { spec } = layout;
  if (spec.containers.mounts === undefined || !getTraits(spec).createsMachines) return layout;
  const mounts: string[] = [];
  const targets: string[] = [];
  for (const mount of spec.containers.mounts) {
    // The source may begin with a drive letter.
    const end = mount.lastIndexOf(":/");
    const named = mount.slice(0, end);
    const rest = mount.slice(end + 1).split(":");
    const path = resolve(dirname(file), named);
    // Docker would create a missing folder with root as its owner.
    if ((await fs.stat(path)) === null) throw mountMissingError(path);
    const target = `/${(rest[0] ?? "")
      .split("/")
      .filter((name) => name !== "" && name !== ".")
      .join("/")}`;
    if (targets.includes(target) || overlaps(target, spec.home)) throw mountTargetError(target, spec.home);
    targets.push(target);
    // All nodes share the folder, whereas the SELinux label `Z` would reserve it for the last one.
    mounts.push([path, rest[0], ...rest.slice(1).map((options) => options.toLowerCase())].join(":"));
  }
  return { ...layout, spec: { ...spec, containers: { ...spec.containers, mounts } } };
}

/** Returns true if the folders are the same, or if one contains the other. */
function overlaps(one: string, other: string): boolean {
  const isInside = (path: string, folder: string) =>
    `${path}/`.startsWith(folder.endsWith("/") ? folder : `${folder}/`);
  return isInside(one, other) || isInside(other, one);
}

const containerMountError = defineError({
  code: "SL-CONTAINER-MOUNT",
  meaning: {
    en: "A folder that cluster.yaml mounts into the containers does not exist, or its mount point is already in use.",
    zh: "cluster.yaml 中要挂载到容器的文件夹不存在，或其挂载点已被占用。",
  },
  hint: {
    en: "Create the folder, or correct the paths in containers.mounts.",
    zh: "请创建该文件夹，或修改 containers.mounts 中的路径。",
  },
  exitCode: exitCodes.usage,
});

function mountTargetError(target: string, home: string): StormLabError {
  return containerMountError({
    what: { en: `cannot mount at ${target} in the containers`, zh: `无法挂载到容器中的 ${target}` },
    why: {
      en: `containers.mounts lists that folder twice, or the mount would hide the node's data in ${home}`,
      zh: `containers.mounts 重复指定了该文件夹，或该挂载会遮盖 ${home} 中的节点数据`,
    },
    hint: { en: "use a separate folder for each mount, such as /data", zh: "请为每个挂载指定单独的文件夹，例如 /data" },
  });
}

function mountMissingError(path: string): StormLabError {
  return containerMountError({
    what: { en: `cannot mount ${path}: the folder does not exist`, zh: `要挂载的文件夹 ${path} 不存在` },
    why: {
      en: "it is listed under containers.mounts in cluster.yaml; relative paths are resolved from that file's folder",
      zh: "该文件夹由 cluster.yaml 的 containers.mounts 指定；相对路径基于该文件所在的文件夹解析",
    },
    hint: { en: "create the folder or correct the path", zh: "请创建该文件夹或修改路径" },
  });
}
