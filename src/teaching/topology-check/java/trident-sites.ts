/** Maps Trident components to lines of the user's source code. */
import type { LocatedCall } from "../../../java/index.ts";
import type { ComponentNode } from "../runner.ts";
import type { TridentOutline } from "./messages.ts";

type Operation = TridentOutline["operations"][number];

/**
 * Finds a Trident component's source line. For a bolt, that is the line that declares its state, else its first
 * operation's class, else its last field.
 */
export function locateTridentComponent(
  { stream, operations }: TridentOutline,
  calls: readonly LocatedCall[],
): Pick<ComponentNode, "site" | "operationSite"> {
  const listCalls = (pattern: RegExp) =>
    calls.filter(({ owner, name }) => owner.startsWith("org/apache/storm/trident/") && pattern.test(name));
  const findByText = (text = "") => calls.find(({ strings }) => strings.includes(text))?.site;
  if (stream !== undefined) {
    const sites = listCalls(/^new(DRPC)?Stream$/).map(({ site }) => site);
    const named = calls.find(({ site, strings }) => sites.includes(site) && strings.includes(stream));
    return { site: sites.length === 1 ? sites[0] : named?.site };
  }
  const findCreation = (operation?: Operation) =>
    calls.find(({ owner, name }) => name === "<init>" && owner.replaceAll("/", ".") === operation?.className)?.site;
  const states = operations.filter(({ state }) => state !== null);
  const own = operations.filter(({ className }) => className !== null);
  const lastField = operations.flatMap(({ fields }) => fields.filter((field) => !field.startsWith("$"))).at(-1);
  const stateCall = listCalls(/^(persistentAggregate|partitionPersist|newStaticState)$/)[
    Number(states[0]?.state?.slice("state".length)) - 1
  ];
  return {
    site: stateCall?.site ?? findCreation(own[0]) ?? findByText(lastField),
    operationSite: findCreation(own.findLast(({ isFilter }) => isFilter) ?? own.at(-1)),
  };
}
