/**
 * Authenticates clients and checks ACLs. It supports the schemes world, auth, digest, ip and super, and compares access
 * lists with the identities of a connection. Source: DigestAuthenticationProvider, IPAuthenticationProvider,
 * ZooKeeperServer.checkACL of 3.8.
 */
import { createHash } from "node:crypto";
import { isSameSecret } from "../../../platform/base/index.ts";
import { type Acl, errorCode, type Id } from "../../../platform/wire/zookeeper/index.ts";
import { parseSubnet } from "../../../runtime/index.ts";

/** The default of zookeeper.DigestAuthenticationProvider.digestAlg. */
export const defaultDigestAlgorithm = "SHA1";

/**
 * Returns `user:base64(hash(user:password))`, the id in access lists. Returns null if the text is not of the form
 * `user:password`.
 */
export function computeDigestId(userAndPassword: string, algorithm = defaultDigestAlgorithm): string | null {
  const colon = userAndPassword.indexOf(":");
  if (colon < 0) return null;
  const hash = createHash(algorithm.replace("-", "").toLowerCase()).update(userAndPassword, "utf8").digest("base64");
  return `${userAndPassword.slice(0, colon)}:${hash}`;
}

export interface AuthOptions {
  /** zookeeper.DigestAuthenticationProvider.superDigest, as `user:hash`. Null means that there is no superuser. */
  readonly superDigest: string | null;
  readonly digestAlgorithm: string;
}

/** Returns the identities that an auth packet proves. Null means that there is none. */
export function authenticate(
  scheme: string,
  data: string,
  address: string,
  options: AuthOptions,
): readonly Id[] | null {
  if (scheme === "ip") return [{ scheme: "ip", id: address }];
  if (scheme !== "digest") return null;
  const id = computeDigestId(data, options.digestAlgorithm);
  if (id === null) return null;
  const ids: Id[] = [];
  if (options.superDigest !== null && isSameSecret(id, options.superDigest)) ids.push({ scheme: "super", id: "" });
  ids.push({ scheme: "digest", id });
  return ids;
}

/** Returns `ok` or `noAuth`. An empty list allows everybody, and super is always allowed. */
export function checkAcl(acl: readonly Acl[], perms: number, ids: readonly Id[]): number {
  if (acl.length === 0) return errorCode.ok;
  for (const entry of acl) {
    if ((entry.perms & perms) !== 0 && entry.scheme === "world" && entry.id === "anyone") return errorCode.ok;
  }
  for (const id of ids) if (id.scheme === "super") return errorCode.ok;
  for (const entry of acl) {
    if ((entry.perms & perms) === 0) continue;
    for (const id of ids) if (id.scheme === entry.scheme && matches(entry, id.id)) return errorCode.ok;
  }
  return errorCode.noAuth;
}

function matches(entry: Acl, id: string): boolean {
  if (entry.scheme === "digest") return isSameSecret(id, entry.id);
  return entry.scheme === "ip" && parseSubnet(entry.id)?.(id) === true;
}

/**
 * Returns the list to store: without duplicates, and with the caller's own ids in place of `auth`.
 * Null means that the list is invalid (`errorCode.invalidAcl`).
 */
export function fixupAcl(acl: readonly Acl[] | null, ids: readonly Id[]): readonly Acl[] | null {
  if (acl === null || acl.length === 0) return null;
  const fixed: Acl[] = [];
  for (const entry of acl) {
    if (isDuplicate(acl, entry)) continue;
    if (entry.scheme === "world" && entry.id === "anyone") fixed.push(entry);
    else if (entry.scheme === "auth") {
      const own = ids.filter((id) => id.scheme === "digest");
      if (own.length === 0) return null;
      for (const id of own) fixed.push({ perms: entry.perms, scheme: id.scheme, id: id.id });
    } else {
      if (!isValidId(entry.scheme, entry.id)) return null;
      fixed.push(entry);
    }
  }
  return fixed;
}

/** Returns whether an equal entry comes before this one. */
function isDuplicate(acl: readonly Acl[], entry: Acl): boolean {
  const first = acl.find(
    (other) => other.perms === entry.perms && other.scheme === entry.scheme && other.id === entry.id,
  );
  return first !== entry;
}

function isValidId(scheme: string, id: string): boolean {
  if (scheme === "digest") {
    const parts = id.split(":");
    return parts.length === 2 && parts[0] !== undefined && parts[1] !== "";
  }
  return scheme === "ip" && parseSubnet(id) !== null;
}

/** Returns an identity's user name for whoAmI, without any password hash. */
export function getUserName(id: Id): string {
  return id.scheme === "digest" ? id.id.slice(0, Math.max(0, id.id.indexOf(":"))) : id.id;
}
