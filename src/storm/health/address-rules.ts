/** Reports the files that have a wrong address for a host, with the edit that corrects them. This code is pure. */
import { fillText, joinNames, joinTexts, type Text } from "../../platform/i18n/index.ts";
import type { HostSurvey, SurveyedHost } from "./host-survey.ts";
import { createProblem, type Problem } from "./problem.ts";
import { findStaleAddresses, type StaleAddress } from "./stale-addresses.ts";
import { addressPhrases as phrases, thenUp, tighten } from "./texts/host-texts.ts";

/** More details would push the advice off a small screen. The advice lists every entry. */
const detailsMax = 3;
const subject = { role: "host" };

/** Returns one problem for all wrong addresses that the same edit corrects, or null if there is none. */
export function findAddressProblem(survey: HostSurvey): Problem | null {
  const all = findStaleAddresses(survey);
  const literal = all.filter(({ name }) => name === null);
  if (literal.length > 0) return reportSwappedKeys(literal) ?? reportLiteralAddresses(literal);
  return all.length === 0 ? null : reportHostsFiles(all);
}

function reportHostsFiles(all: readonly StaleAddress[]): Problem {
  const nameMachines = (some: readonly StaleAddress[]) =>
    joinNames([...new Set(some.map(({ machine }) => machine))].map((machine) => machine?.title ?? phrases.thisMachine));
  const byFile = [...Map.groupBy(all, ({ file }) => file)].map(([file, some]) => ({
    file,
    machines: nameMachines(some),
  }));
  const describe = ([first, ...rest]: readonly StaleAddress[]): Text[] => {
    if (first === undefined) return [];
    const machines = nameMachines([first, ...rest]);
    const detail = describeAddress(first);
    return [machines.en === nameMachines(all).en ? detail : tighten(fillText(phrases.onlyOn, { detail, machines }))];
  };
  const details = [...Map.groupBy(all, ({ name, stale }) => `${name} ${stale}`).values()].flatMap(describe);
  const more = details.length > detailsMax ? [fillText(phrases.more, { count: details.length - detailsMax })] : [];
  const values = {
    files: tighten(joinNames(byFile.map((each) => fillText(phrases.fileOn, each)))),
    details: joinTexts([...describeSwap(all), ...details.slice(0, detailsMax), ...more], phrases.semicolon),
  };
  const edits = byFile.map((each) => fillText(each.file === "/etc/hosts" ? phrases.edit : phrases.editOnWindows, each));
  const lines = [...new Set(all.map(({ name, real }) => `"${real ?? "ADDRESS"} ${name}"`))];
  const steps = [...edits, fillText(phrases.replaceEntries, { lines: joinNames(lines) }), ...explainUnknown(all)];
  return createProblem("error", "SL-DOCTOR-HOSTS-FILE", subject, values, thenUp(steps));
}

function reportLiteralAddresses(all: readonly StaleAddress[]): Problem {
  const file = all[0]?.file ?? "";
  const some = all.filter((each) => each.file === file);
  const details = describeAddresses(some);
  const changes = joinNames(
    some.map(({ stale, real }) => fillText(phrases.change, { stale: stale ?? "", real: real ?? "ADDRESS" })),
  );
  const steps = [fillText(phrases.replaceAddresses, { file, changes }), ...explainUnknown(some)];
  return createProblem("error", "SL-DOCTOR-HOST-MOVED", subject, { file, details }, thenUp(steps));
}

/**
 * Keys of hosts that cluster.yaml gives by address are stored under those addresses, so after a swap they must be
 * swapped too. `up` then finds out by itself which host holds which node.
 */
function reportSwappedKeys(all: readonly StaleAddress[]): Problem | null {
  const [first, second] = findSwap(all) ?? [];
  if (first?.changedKey == null || second?.changedKey == null || first.name !== first.route.address) return null;
  const details = describeAddresses(all);
  const file = first.changedKey.location.replace(/:\d+$/, "");
  const step = fillText(phrases.swapKeys, { first: first.changedKey.location, second: second.changedKey.location });
  return createProblem("error", "SL-DOCTOR-HOST-MOVED", subject, { file, details }, thenUp([step]));
}

function describeAddresses(all: readonly StaleAddress[]): Text {
  return joinTexts([...describeSwap(all), ...all.slice(0, detailsMax).map(describeAddress)], phrases.semicolon);
}

function describeAddress({ host, name, stale, real, owner }: StaleAddress): Text {
  const values = { host: name ?? host.title, stale: stale ?? "", real: real ?? "", owner: owner?.title ?? "" };
  if (stale === null) return fillText(phrases.missing, values);
  if (real !== null) return fillText(phrases.stale, values);
  return fillText(owner === null ? phrases.loopback : phrases.taken, values);
}

/** Returns two hosts of which each has the other's former address. */
function findSwap(all: readonly StaleAddress[]): readonly [SurveyedHost, SurveyedHost] | null {
  const one = all.find(({ host, owner }) => all.some((other) => other.host === owner && other.owner === host));
  return one?.owner == null ? null : [one.host, one.owner];
}

function describeSwap(all: readonly StaleAddress[]): Text[] {
  const titles = findSwap(all)?.map(({ title }) => title);
  return titles === undefined ? [] : [fillText(phrases.swapped, { hosts: joinNames(titles) })];
}

function explainUnknown(all: readonly StaleAddress[]): Text[] {
  return all.some(({ real }) => real === null) ? [phrases.findAddress] : [];
}
