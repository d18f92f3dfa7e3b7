/** Stores each access list once, under a small key, and counts the nodes that use it (ReferenceCountedACLCache). */
import type { Acl } from "../../../platform/wire/zookeeper/index.ts";

/** The key of world:anyone:cdrwa, for nodes that were created without an ACL. The table has no entry for it. */
export const openAclKey = -1;
/**
 * The key for a node in a fuzzy snapshot whose ACL was created after the table was written. The node is inaccessible
 * until the replayed transaction restores its ACL.
 */
export const unresolvedAclKey = -2;
const openAcl: readonly Acl[] = [{ perms: 31, scheme: "world", id: "anyone" }];
const denyAllAcl: readonly Acl[] = [{ perms: 0, scheme: "world", id: "anyone" }];

interface Entry {
  readonly acl: readonly Acl[];
  readonly text: string;
  useCount: number;
}

export class AclTable {
  readonly #byKey = new Map<number, Entry>();
  readonly #byText = new Map<string, number>();
  #lastKey = 0;

  /** Returns the key of this list, and counts one more use. */
  use(acl: readonly Acl[] | null): number {
    if (acl === null) return openAclKey;
    const text = toAclKey(acl);
    const known = this.#byText.get(text);
    if (known !== undefined) {
      this.#byKey.get(known)!.useCount++;
      return known;
    }
    const key = ++this.#lastKey;
    this.#byKey.set(key, { acl, text, useCount: 1 });
    this.#byText.set(text, key);
    return key;
  }

  release(key: number): void {
    const entry = this.#byKey.get(key);
    if (entry === undefined) return;
    entry.useCount--;
    if (entry.useCount > 0) return;
    this.#byKey.delete(key);
    if (this.#byText.get(entry.text) === key) this.#byText.delete(entry.text);
  }

  /** Returns the ACL for a key. An unknown key, which only a corrupt snapshot can contain, denies all access. */
  list(key: number): readonly Acl[] {
    if (key === openAclKey) return openAcl;
    return this.#byKey.get(key)?.acl ?? denyAllAcl;
  }

  get size(): number {
    return this.#byKey.size;
  }

  /** Adds an entry from a snapshot. `countFromSnapshot` then counts the nodes that refer to it. */
  restore(key: number, acl: readonly Acl[]): void {
    const text = toAclKey(acl);
    this.#byKey.set(key, { acl, text, useCount: 0 });
    this.#byText.set(text, key);
    if (key > this.#lastKey) this.#lastKey = key;
  }

  /** Returns the key for a node of a snapshot, and counts it. */
  countFromSnapshot(key: number): number {
    if (key === openAclKey) return key;
    const entry = this.#byKey.get(key);
    if (entry === undefined) return unresolvedAclKey;
    entry.useCount++;
    return key;
  }

  purgeUnused(): void {
    for (const [key, entry] of this.#byKey) if (entry.useCount <= 0) this.release(key);
  }

  *entries(): Generator<readonly [key: number, acl: readonly Acl[]]> {
    for (const [key, entry] of this.#byKey) yield [key, entry.acl];
  }
}

/** Writes the length of each part, so that no two lists give the same text. */
function toAclKey(acl: readonly Acl[]): string {
  let text = "";
  for (const { perms, scheme, id } of acl) text += `${perms}:${scheme.length}:${scheme}${id.length}:${id}`;
  return text;
}
