/** Gives the components of Trident the user's own names, and the lines of their code. This code is pure. */
import type { LocatedCall } from "../../../storm/java/program/index.ts";
import type { ComponentNode } from "../runner.ts";
import type { TridentOutline } from "./messages.ts";

type Operation = TridentOutline["operations"][number];

/** A bolt has the name that the user gave it. Else it is named after its state, its classes, or its last field. */
export function nameTridentComponent(
  { stream, operations }: TridentOutline,
  calls: readonly LocatedCall[],
): Pick<ComponentNode, "label" | "site" | "operationSite"> {
  const listCalls = (pattern: RegExp) =>
    calls.filter(({ owner, name }) => owner.startsWith("org/apache/storm/trident/") && pattern.test(name));
  const findByText = (text = "") => calls.find(({ strings }) => strings.includes(text))?.site;
  if (stream !== undefined) {
    const sites = listCalls(/^new(DRPC)?Stream$/).map(({ site }) => site);
    const named = calls.find(({ site, strings }) => sites.includes(site) && strings.includes(stream));
    return { label: stream, site: sites.length === 1 ? sites[0] : named?.site };
  }
  const findCreation = (operation?: Operation) =>
    calls.find(({ owner, name }) => name === "<init>" && owner.replaceAll("/", ".") === operation?.className)?.site;
  const states = operations.filter(({ state }) => state !== null);
  const own = operations.filter(({ className }) => className !== null);
  const lastField = operations.flatMap(({ fields }) => fields.filter((field) => !field.startsWith("$"))).at(-1);
  const names = [
    operations.flatMap(({ name }) => name || []),
    states.flatMap((each) => each.fields.at(-1) ?? getSimpleName(each)),
    own.flatMap(getSimpleName),
    lastField === undefined ? [] : [`emit-${lastField}`],
  ];
  const stateCall = listCalls(/^(persistentAggregate|partitionPersist|newStaticState)$/)[
    Number(states[0]?.state?.slice("state".length)) - 1
  ];
  return {
    label: [...new Set(names.find((each) => each.length > 0))].join("+"),
    site: stateCall?.site ?? findCreation(own[0]) ?? findByText(lastField),
    operationSite: findCreation(own.findLast(({ isFilter }) => isFilter) ?? own.at(-1)),
  };
}

/** Returns nothing for a lambda or an anonymous class. */
function getSimpleName({ className }: Operation): string[] {
  if (className === null || className.includes("$$Lambda")) return [];
  return /(?:^|[.$])(\p{L}[^.$]*)$/u.exec(className)?.slice(1) ?? [];
}
