/** A choice is one step in a simulated world, written as a file keeps it: `deliver zk3 zk1`. */

export type Verb = "deliver" | "drop" | "wait" | "kill" | "start" | "partition" | "heal";

export interface Choice {
  readonly verb: Verb;
  /** The hosts that the verb is about: from and to, two partners, or one. */
  readonly names: readonly string[];
}

export function choose(verb: Verb, ...names: readonly string[]): Choice {
  return { verb, names };
}

export function formatChoice({ verb, names }: Choice): string {
  return [verb, ...names].join(" ");
}
