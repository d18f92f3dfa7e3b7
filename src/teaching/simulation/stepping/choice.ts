/** A choice is one step of a step-by-step simulation. Its text form is, for example, `deliver zk3 zk1`. */

export type Verb = "deliver" | "drop" | "wait" | "kill" | "start" | "partition" | "heal";

export interface Choice {
  readonly verb: Verb;
  /** The hosts that the verb applies to: sender and receiver, the two ends of a link, or a single host. */
  readonly names: readonly string[];
}

export function choose(verb: Verb, ...names: readonly string[]): Choice {
  return { verb, names };
}

export function formatChoice({ verb, names }: Choice): string {
  return [verb, ...names].join(" ");
}
