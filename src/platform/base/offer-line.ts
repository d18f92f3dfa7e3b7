/** Lets a command without a terminal pass a yes/no question to the dashboard that has started it. */

/** A command that would remove the cause of a failure, so that the failed command can be run again. */
export interface Offer {
  /** The cause, one sentence per item, in the user's language. */
  readonly reasons: readonly string[];
  /** The menu item that accepts the offer. */
  readonly label: string;
  /** The arguments after `storm-lab`. */
  readonly args: readonly string[];
}

const prefix = "storm-lab-offer:";

export function formatOfferLine(offer: Offer): string {
  return `${prefix}${JSON.stringify(offer)}\n`;
}

/** Returns null for a line of ordinary output. */
export function parseOfferLine(line: string): Offer | null {
  if (!line.startsWith(prefix)) return null;
  try {
    const { reasons, label, args } = JSON.parse(line.slice(prefix.length)) as Offer;
    return { reasons: reasons.map(String), label: String(label), args: args.map(String) };
  } catch {
    // Best effort: a user's program may print anything, and its line is then shown as it is.
    return null;
  }
}
