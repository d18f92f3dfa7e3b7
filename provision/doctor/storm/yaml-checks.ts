/** Diagnoses a cluster's storm.yaml files from the collected facts. This code is pure. */

import { isLoopback } from "../../../src/runtime/index.ts";
import type { Problem } from "../../../src/storm/health/index.ts";
import { error, warning } from "../finding.ts";
import { findOutliers } from "../outliers.ts";
import type { YamlFacts } from "./yaml-facts.ts";

export function checkYamls(yamls: readonly YamlFacts[]): Problem[] {
  const usable = yamls.filter(({ problem }) => problem === null);
  return [
    ...yamls.flatMap(({ problem }) => problem ?? []),
    ...checkValues(usable),
    ...checkShared(usable),
    ...checkIds(usable),
    ...checkHosts(usable),
  ];
}

/** Checks the files' values. A problem shared by several files is reported once. */
function checkValues(yamls: readonly YamlFacts[]): Problem[] {
  const found = new Map<string, Problem>();
  for (const { file, misspelt, callSecs, messageSecs } of yamls) {
    const own = misspelt.map(({ key, guess }) => warning("SL-DOCTOR-YAML-KEY", { key, guess }, file));
    if (callSecs < messageSecs) own.push(warning("SL-DOCTOR-DRPC-TIMEOUT", { callSecs, messageSecs }, file));
    for (const one of own) {
      const findingKey = JSON.stringify([one.code, one.values]);
      if (!found.has(findingKey)) found.set(findingKey, one);
    }
  }
  return [...found.values()];
}

function checkShared(yamls: readonly YamlFacts[]): Problem[] {
  return Object.keys(yamls[0]?.shared ?? {}).flatMap((key) =>
    findOutliers(yamls, ({ shared }) => shared[key] ?? "").map(({ odd: { name, file }, usual }) =>
      error("SL-DOCTOR-STORM-YAML", { name, other: usual.name, key }, file),
    ),
  );
}

/**
 * Finds duplicate supervisor ids, caused by a cloned machine or a shared folder. Nimbus treats them as one supervisor.
 */
function checkIds(yamls: readonly YamlFacts[]): Problem[] {
  const first = new Map<string, string>();
  return yamls.flatMap(({ name, file, supervisorId }) => {
    if (supervisorId === null) return [];
    const other = first.get(supervisorId);
    first.set(supervisorId, other ?? name);
    return other === undefined ? [] : [error("SL-DOCTOR-SUPERVISOR-ID", { name, other }, file)];
  });
}

function checkHosts(yamls: readonly YamlFacts[]): Problem[] {
  const hosts = yamls.flatMap(({ file, hosts: own }) => own.map((one) => ({ ...one, file })));
  const isOne = hosts.every(({ address }) => address === null || isLoopback(address));
  const seen = new Set<string>();
  return hosts.flatMap(({ key, host, address, file, isDefault }) => {
    if (seen.has(host) || (address !== null && (isOne || !isLoopback(address)))) return [];
    seen.add(host);
    if (address === null) return [error("SL-DOCTOR-NAME", { host, key }, file)];
    return [warning(isDefault ? "SL-DOCTOR-LOOPBACK-DEFAULT" : "SL-DOCTOR-LOOPBACK", { host, key, address }, file)];
  });
}
