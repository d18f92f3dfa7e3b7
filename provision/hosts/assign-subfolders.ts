/** Decides which hosts need their own folder below a shared `home`, and names these folders. This code is pure. */
import { defineError, exitCodes, suggest } from "../../src/platform/base/index.ts";
import { joinNames } from "../../src/platform/i18n/index.ts";
import type { ClusterSpec, SshHostSpec } from "../cluster/cluster-spec.ts";
import { withSubfolder } from "../cluster/host-home.ts";

/** What a host finds in `home`. */
export interface HomeReport {
  readonly entry: SshHostSpec;
  /** The same for two entries that lead to one machine. */
  readonly machineId: string;
  /** The machine's own name, in a form that can name a folder. */
  readonly hostName: string;
  /** The subfolder in which the host already has a node of the cluster. */
  readonly existing: string | undefined;
  /** True if a node of the cluster is at least partly installed in `home` itself. */
  readonly isInHome: boolean;
  /** The ids of the machines whose markers the host can see. */
  readonly visibleIds: readonly string[];
}

/**
 * Names each subfolder after its machine, so that it is found again if cluster.yaml reaches the machine by another
 * name or address. Throws SL-HOST-HOME-SHARED.
 */
export function assignSubfolders(spec: ClusterSpec, reports: readonly HomeReport[]): ClusterSpec {
  const sees = (one: HomeReport, other: HomeReport) =>
    one.machineId !== other.machineId && one.visibleIds.includes(other.machineId);
  const sharing = reports.filter((one) => reports.some((other) => sees(one, other) || sees(other, one)));
  const stuck = sharing.filter(({ isInHome }) => isInHome).map(({ entry }) => entry.host);
  if (stuck.length > 0) throw installedInHomeError(spec, stuck);
  const choose = (report: HomeReport): string | undefined => {
    const { entry, hostName, existing } = report;
    if (!sharing.includes(report)) return existing;
    // Machines that boot from one image may all have the same name.
    const isTaken = reports.some(
      (other) => other !== report && [other.hostName, other.entry.subfolder].includes(hostName),
    );
    return isTaken ? `${hostName}-${toFolderName(entry.host)}` : (existing ?? hostName);
  };
  const chosen = new Map(reports.map((report) => [report.entry, choose(report)]));
  return { ...spec, hosts: spec.hosts.map((entry) => withSubfolder(entry, chosen.get(entry))) };
}

/** Replaces the characters of a host's name or address that a folder's name should not have. */
export function toFolderName(host: string): string {
  return host.replace(/[^\w.-]/g, "-");
}

const installedInHomeError = defineError({
  code: "SL-HOST-HOME-SHARED",
  meaning: {
    en: "Several hosts share the `home` folder, but the cluster was installed there as if only one host used it.",
    zh: "多台主机共用 home 文件夹，但安装集群时，它被当作某一台主机独占的文件夹。",
  },
  hint: {
    en: "Remove the cluster with `storm-lab down`, which deletes its data. `storm-lab up` then gives each host its own subfolder.",
    zh: "请用 `storm-lab down` 删除集群（数据也会删除），再运行 `storm-lab up`，为每台主机创建独立的子文件夹。",
  },
  exitCode: exitCodes.conflict,
  describe: ({ name, home }: ClusterSpec, hosts: readonly string[]) => ({
    what: {
      en: `${joinNames(hosts).en} share ${home}, where cluster "${name}" is already installed for a single host`,
      zh: `${joinNames(hosts).zh} 共用 ${home}，而集群“${name}”已按单台主机独占的方式安装在那里`,
    },
    why: {
      en: "the hosts would overwrite each other's files, so nothing was changed",
      zh: "这些主机会互相覆盖文件，所以未做任何更改",
    },
    hint: suggest(
      {
        en: "run `{0}` to remove the cluster and its data, then `{1}` to give each host its own subfolder",
        zh: "运行 `{0}` 删除集群及其数据，再运行 `{1}` 为每台主机创建独立的子文件夹",
      },
      `storm-lab down --cluster ${name}`,
      "storm-lab up",
    ),
  }),
});
