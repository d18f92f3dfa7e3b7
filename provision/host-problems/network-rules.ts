/** Finds firewalls and broken networks in the hosts' attempts to connect to each other. This code is pure. */

import { advise, createProblem, type Problem } from "../../src/storm/health/index.ts";
import { buildFirewallAdvice } from "./firewall-advice.ts";
import type { Attempt, NetworkReport } from "./network-script.ts";

export interface ProbedHost {
  /** The machine's display name. */
  readonly name: string;
  /** The address that the other hosts use. */
  readonly address: string;
  /** Null if the script did not run there. */
  readonly report: NetworkReport | null;
}

export interface BlockedLink {
  readonly source: ProbedHost;
  readonly target: ProbedHost;
  readonly attempt: Attempt;
  /** False means that not even SSH gets through. */
  readonly isFirewall: boolean;
}

/** Returns the first blocked port of each pair of hosts. A target that may simply be off is left out. */
export function listBlockedLinks(hosts: readonly ProbedHost[]): BlockedLink[] {
  return hosts.flatMap((target) =>
    hosts.flatMap((source) => {
      if (source.address === target.address) return [];
      const attempts = source.report?.attempts.filter(({ address }) => address === target.address) ?? [];
      const attempt = attempts.find((each) => hasFailed(each) || isRejected(each, target));
      if (attempt === undefined || isBusy(attempt, target)) return [];
      const isFirewall = !attempts.some((each) => each.port === "ssh" && hasFailed(each));
      return isFirewall || target.report !== null ? [{ source, target, attempt, isFirewall }] : [];
    }),
  );
}

/** Returns one problem for all targets that need the same advice. */
export function reportBlockedLinks(hosts: readonly ProbedHost[], links: readonly BlockedLink[]): Problem[] {
  const ips = [...new Set(hosts.flatMap(({ report }) => report?.attempts.map(({ ip }) => ip) ?? []))].sort();
  // If the target could not be asked, it most likely has the same system as the source.
  const getKind = ({ source, target }: BlockedLink) => (target.report ?? source.report)?.firewall ?? null;
  const firewalls = Map.groupBy(
    links.filter(({ isFirewall }) => isFirewall),
    getKind,
  );
  const away = Map.groupBy(
    links.filter(({ isFirewall }) => !isFirewall),
    ({ target }) => target,
  );
  return [
    ...[...firewalls].map(([kind, group]) => {
      const problem = reportGroup("SL-DOCTOR-HOST-FIREWALL", group);
      const { text, command } = buildFirewallAdvice(kind, ips);
      // The command comes last, so that it is easy to copy.
      const next = advise({ en: `${text.en}   ${command}`, zh: `${text.zh}   ${command}` });
      return { ...problem, values: { ...problem.values, advice: text, command }, next };
    }),
    ...[...away.values()].map((group) => reportGroup("SL-DOCTOR-HOST-UNREACHABLE", group)),
  ];
}

function reportGroup(code: `SL-DOCTOR-HOST-${"FIREWALL" | "UNREACHABLE"}`, links: readonly BlockedLink[]): Problem {
  const join = (select: (link: BlockedLink) => string) => [...new Set(links.map(select))].sort().join(", ");
  const values = {
    sources: join(({ source }) => source.name),
    ports: join(({ attempt }) => attempt.port),
    reason: join(({ attempt }) => attempt.result),
  };
  return {
    ...createProblem("error", code, { role: "host" }, values),
    on: join(({ target }) => target.name),
    where: values.sources,
  };
}

function hasFailed({ result }: Attempt): boolean {
  return result !== "open" && result !== "refused";
}

/** A paused daemon's port stops answering once its queue of connections is full. */
function isBusy({ port, result }: Attempt, { report }: ProbedHost): boolean {
  return result === "no answer" && report?.busyPorts.includes(Number(port)) === true;
}

/**
 * A plain REJECT rule looks like a closed port, unless the target itself can connect to that port. The rules of
 * firewall.sh do not count: they reject a new host only until `up` updates them.
 */
function isRejected({ ip, port, result }: Attempt, { report }: ProbedHost): boolean {
  if (result !== "refused" || report === null || report.hasOwnRules) return false;
  return report.attempts.some((own) => own.ip === ip && own.port === port && own.result === "open");
}
