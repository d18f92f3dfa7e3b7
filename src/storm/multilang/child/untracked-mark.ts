/**
 * Storm does not tell a process whether a tuple belongs to a tree.
 * So on an encoded stream, the first value of a tuple without a tree travels as a prefix and its JSON.
 * No encoded value begins so, since base64 has no colon. A tuple without values has no mark.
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
