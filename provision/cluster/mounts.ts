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
    mounts.push([path, ...rest].join(":"));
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
    zh: "cluster.yaml 要挂载到容器里的文件夹不存在，或它在容器里的位置已被占用。",
  },
  hint: {
    en: "Create it, or correct its paths in containers.mounts.",
    zh: "创建它，或改正 containers.mounts 里的路径。",
  },
  exitCode: exitCodes.usage,
});

function mountTargetError(target: string, home: string): StormLabError {
  return containerMountError({
    what: { en: `nothing can be mounted at ${target} in the containers`, zh: `不能挂载到容器里的 ${target}` },
    why: {
      en: `containers.mounts names that folder twice, or it would hide the data of a node, which is in ${home}`,
      zh: `containers.mounts 里这个文件夹写了两次，或者它会遮住节点在 ${home} 里的数据`,
    },
    hint: { en: "give each mount a folder of its own, such as /data", zh: "给每个挂载一个单独的文件夹，例如 /data" },
  });
}

function mountMissingError(path: string): StormLabError {
  return containerMountError({
    what: { en: `there is no folder ${path} to mount`, zh: `没有可以挂载的文件夹 ${path}` },
    why: {
      en: "containers.mounts in cluster.yaml names it; a relative path starts at the folder of that file",
      zh: "cluster.yaml 的 containers.mounts 指定了它；相对路径从该文件所在的文件夹算起",
    },
    hint: { en: "create the folder, or correct the path", zh: "创建这个文件夹，或改正路径" },
  });
}
