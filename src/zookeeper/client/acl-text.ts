/** Reads and writes ACLs as zkCli does: `world:anyone:r,digest:ada:HASH:cdrwa`. Pure. */
import { type Acl, permission } from "../../platform/wire/zookeeper/index.ts";

/** The permission letters, in the order in which zkCli prints them. */
const permissionsByLetter: ReadonlyMap<string, number> = new Map([
  ["c", permission.create],
  ["d", permission.delete],
  ["r", permission.read],
  ["w", permission.write],
  ["a", permission.admin],
]);

/** Returns null unless each entry is `scheme:id:permissions`. An id may be empty, and may contain colons. */
export function parseAcl(text: string): Acl[] | null {
  const acl: Acl[] = [];
  for (const entry of text.split(",")) {
    const [, scheme, id = "", letters = ""] = /^([^:]+):(.*):([cdrwa]*)$/.exec(entry) ?? [];
    if (scheme === undefined) return null;
    const perms = [...letters].reduce((bits, letter) => bits | (permissionsByLetter.get(letter) ?? 0), 0);
    acl.push({ scheme, id, perms });
  }
  return acl;
}

export function formatPermissions(perms: number): string {
  return [...permissionsByLetter].map(([letter, bit]) => ((perms & bit) === 0 ? "" : letter)).join("");
}
