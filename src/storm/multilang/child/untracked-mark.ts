/**
 * Marks untracked tuples on encoded streams, because Storm does not tell a subprocess whether a tuple is tracked. The
 * first value is sent as a prefix followed by JSON. The prefix contains a colon, so it cannot occur in base64. A tuple
 * without values cannot be marked.
 */
const prefix = "$storm-lab:untracked:";

export function addUntrackedMark(encoded: readonly unknown[]): readonly unknown[] {
  return encoded.length === 0 ? encoded : encoded.with(0, prefix + JSON.stringify(encoded[0]));
}

/** Returns the same list if it has no mark. */
export function removeUntrackedMark(sent: readonly unknown[]): readonly unknown[] {
  const first = sent[0];
  if (typeof first !== "string" || !first.startsWith(prefix)) return sent;
  return sent.with(0, JSON.parse(first.slice(prefix.length)));
}
