/** Finds what keeps a cluster's hosts from being reached, or from reaching each other. This code is pure. */
import { fillText, joinNames } from "../../platform/i18n/index.ts";
import { findAddressProblem } from "./address-rules.ts";
import type { HostSurvey, SurveyedHost } from "./host-survey.ts";
import { createProblem, type Problem } from "./problem.ts";
import type { Severity } from "./report.ts";
import { findOwnReport } from "./stale-addresses.ts";
import { addressPhrases, connectionFailures, thenUp } from "./texts/host-texts.ts";

const sshPort = 22;
const failureKinds: Readonly<Record<string, keyof typeof connectionFailures>> = {
  ETIMEDOUT: "silent",
  EHOSTUNREACH: "silent",
  EHOSTDOWN: "silent",
  ENETUNREACH: "noRoute",
  ECONNREFUSED: "refused",
  ENOTFOUND: "unresolved",
  EAI_AGAIN: "unresolved",
  LOGIN_TIMEOUT: "frozen",
};

/**
 * Returns the first problem that the user must solve before `up` can work, or null. A wrong address comes first,
 * because it also makes a running host look as if it were off. `workingNodes` have a daemon that responds.
 */
export function findHostProblem(survey: HostSurvey, workingNodes: readonly string[] = []): Problem | null {
  const getKind = ({ node, failure, route }: SurveyedHost) => {
    // Behind a jump host or a forwarded port, the failure may not be the host's. Its own error is shown then.
    const kind = route.isDirect ? failureKinds[failure ?? ""] : undefined;
    return kind === "silent" && workingNodes.includes(node) ? "bypassed" : kind;
  };
  const [kind] = survey.hosts.flatMap((host) => getKind(host) ?? []);
  const hosts = survey.hosts.filter((host) => getKind(host) === kind);
  // If no host responds, this machine's own network may be down. A host whose daemons respond is not broken either.
  const isBroken = hosts.length < survey.hosts.length && !hosts.some(({ node }) => workingNodes.includes(node));
  const unreachable = kind && reportUnreachable(kind, hosts, survey, isBroken ? "error" : "unknown");
  return findOffline(survey) ?? findAddressProblem(survey) ?? unreachable ?? findClone(survey);
}

/** Reports that the observer's own host has no network, which makes all others look as if they were off. */
function findOffline({ hosts, ownNode }: HostSurvey): Problem | null {
  const own = hosts.find(({ node }) => node === ownNode);
  if (own === undefined || findOwnReport(own, hosts)?.isOffline !== true) return null;
  if (hosts.some((host) => host !== own && host.failure === null)) return null;
  const values = { host: own.title };
  const next = thenUp([fillText(addressPhrases.reconnect, values)]);
  return createProblem("error", "SL-DOCTOR-HOST-OFFLINE", { role: "host", node: own.node }, values, next);
}

/** If all other hosts are where they belong, a machine with one of their keys cannot be one of them: it is a clone. */
function findClone({ hosts }: HostSurvey): Problem | null {
  const [host, ...others] = hosts.filter(({ report }) => report === null);
  if (host?.changedKey?.isOfOtherHost !== true || others.length > 0) return null;
  const values = { host: host.title, removal: host.changedKey.removal };
  const next = thenUp([fillText(addressPhrases.removeOldKey, values)]);
  return createProblem("error", "SL-DOCTOR-HOST-CLONED", { role: "host", node: host.node }, values, next);
}

function reportUnreachable(
  kind: keyof typeof connectionFailures,
  hosts: readonly SurveyedHost[],
  { hosts: all, ownNode }: HostSurvey,
  severity: Severity,
): Problem {
  const { reason, advice } = connectionFailures[kind];
  const names = joinNames(hosts.map(({ title }) => title));
  const addresses = hosts.map(({ title, route: { address, port } }) => {
    if (address === null || (address === title && port === sshPort)) return title;
    return fillText(addressPhrases.hostAt, { title, address: port === sshPort ? address : `${address}:${port}` });
  });
  const codes = [...new Set(hosts.map(({ failure }) => failure))].join(", ");
  const values = { hosts: joinNames(addresses), reason: fillText(reason, { codes }) };
  const subject = { role: "host", node: hosts.length === 1 ? hosts[0]?.node : undefined };
  // The web page shows this advice on another machine than the one that has the file.
  const machines = all.find(({ node }) => node === ownNode)?.title ?? addressPhrases.thisMachine;
  const file = fillText(addressPhrases.fileOn, { file: hosts[0]?.route.file ?? "", machines });
  const step = fillText(advice, { hosts: names, file });
  const isAlone = kind === "silent" && all.every((host) => host.node === ownNode || hosts.includes(host));
  const steps = isAlone ? [fillText(addressPhrases.checkOwnNetwork, { machines }), step] : [step];
  return createProblem(severity, "SL-DOCTOR-HOST-DOWN", subject, values, thenUp(steps));
}
