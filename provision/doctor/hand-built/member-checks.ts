/** Diagnoses the names, ids and versions with which nimbuses and supervisors have registered. This code is pure. */

import { isLoopback } from "../../../src/runtime/index.ts";
import type { RegisteredSupervisor } from "../../../src/storm/cluster-state/index.ts";
import type { Problem } from "../../../src/storm/health/index.ts";
import { error, warning } from "../finding.ts";
import type { LiveFacts } from "./live-facts.ts";

/** `version` is that of nimbus, or null if it is unknown. `starting` names the topologies that await workers. */
export function checkMembers(live: LiveFacts, version: string | null, starting: readonly string[] = []): Problem[] {
  const { registrations, nimbuses } = live;
  if (registrations === null) return [];
  const { supervisors } = registrations;
  const isEmpty = supervisors.length === 0 && nimbuses.some(({ conf }) => conf !== null);
  return [
    ...checkNames(live),
    ...supervisors.flatMap(checkId),
    ...checkSharedNames(supervisors),
    ...supervisors.flatMap(({ host, version: own }) =>
      own === null || version === null || own === version
        ? []
        : [warning("SL-DOCTOR-VERSIONS", { host, own, version }, host)],
    ),
    ...starting.map((topology) => warning("SL-DOCTOR-STARTING", { topology }, "nimbus")),
    ...(isEmpty ? [warning("SL-DOCTOR-NO-SUPERVISOR", {}, "ZooKeeper")] : []),
  ];
}

function checkNames({ zooKeepers, seeds, nimbuses, slots }: LiveFacts): Problem[] {
  const addresses = [...zooKeepers, ...seeds, ...nimbuses, ...slots].filter(({ isLocal }) => !isLocal);
  const hasSeveralMachines = addresses.some(({ address }) => address !== null);
  const members = [
    ...nimbuses.map((probe) => ({ ...probe, daemon: "nimbus" })),
    ...new Map(slots.map((probe) => [probe.host, { ...probe, daemon: "supervisor" }])).values(),
  ];
  return members.flatMap(({ daemon, host, address }) => {
    if (address === null) return [error("SL-DOCTOR-REGISTERED-NAME", { daemon, host }, "/etc/hosts")];
    const isLocalName = /^localhost\d?(\.|$)/.test(host) || isLoopback(host);
    return isLocalName && hasSeveralMachines
      ? [error("SL-DOCTOR-REGISTERED-LOOPBACK", { daemon, host }, "ZooKeeper")]
      : [];
  });
}

function checkId({ id, host, twinHost }: RegisteredSupervisor): Problem[] {
  if (twinHost === null) return [];
  const [name = host, other = host] = [host, twinHost].sort();
  return [
    error("SL-DOCTOR-SUPERVISOR-ID", { name, other }, id, {
      en: "on the cloned machine, stop the supervisor, delete the supervisor folder in storm.local.dir, and start it again",
      zh: "请在克隆出的机器上停止 supervisor，删除 storm.local.dir 中的 supervisor 文件夹，然后重新启动",
    }),
  ];
}

/** Two supervisors may share a machine, but not a slot. */
function checkSharedNames(supervisors: readonly RegisteredSupervisor[]): Problem[] {
  return [...Map.groupBy(supervisors, ({ host }) => host)].flatMap(([host, own]) => {
    const slots = own.flatMap((supervisor) => [...new Set(supervisor.slots)]);
    return new Set(slots).size < slots.length
      ? [error("SL-DOCTOR-SAME-NAME", { host, count: own.length }, "ZooKeeper")]
      : [];
  });
}
