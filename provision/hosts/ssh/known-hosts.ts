/** Reads and writes `known_hosts` like ssh: the file lists the keys that hosts have shown before. */
import { createHash, createHmac } from "node:crypto";
import { matchesPatterns } from "./config.ts";

export interface HostKey {
  /** The kind of key, such as `ssh-ed25519`. */
  readonly type: string;
  /** The key in base64, as in known_hosts. */
  readonly base64: string;
}

export interface KnownHost {
  readonly marker: string | null;
  readonly names: string;
  readonly key: HostKey;
  /** The entry's `file:line`, for messages. */
  readonly location: string;
}

export type HostKeyVerdict =
  | { readonly kind: "known" }
  /** `hasAuthority`: a certificate authority vouches for the host, but certificates are not supported. */
  | { readonly kind: "unknown"; readonly hasAuthority: boolean }
  | { readonly kind: "changed"; readonly known: KnownHost }
  | { readonly kind: "revoked"; readonly known: KnownHost };

const defaultPort = 22;

export function parseKnownHosts(text: string, file: string): KnownHost[] {
  return text.split("\n").flatMap((line, index) => {
    const fields = line.trim().split(/\s+/);
    const marker = fields[0]?.startsWith("@") === true ? (fields.shift() ?? null) : null;
    const [names = "", type = "", base64 = ""] = fields;
    if (names === "" || names.startsWith("#") || base64 === "") return [];
    return [{ marker, names, key: { type, base64 }, location: `${file}:${index + 1}` }];
  });
}

/** Returns the name under which a host's keys are stored. */
export function formatKnownHostName(host: string, port: number): string {
  return port === defaultPort ? host.toLowerCase() : `[${host.toLowerCase()}]:${port}`;
}

export function verifyHostKey(lines: readonly KnownHost[], host: string, port: number, key: HostKey): HostKeyVerdict {
  const isSame = (line: KnownHost): boolean => line.key.base64 === key.base64;
  const ofHost = findMatchingLines(lines, formatKnownHostName(host, port));
  // A host on a non-default port may be listed without the port. Such a line can confirm a key, but a different key on
  // that line does not count as changed.
  const byName = findMatchingLines(lines, formatKnownHostName(host, defaultPort));
  const revoked = [...ofHost, ...byName].find((line) => line.marker === "@revoked" && isSame(line));
  if (revoked !== undefined) return { kind: "revoked", known: revoked };
  const plain = ofHost.filter(({ marker }) => marker === null);
  if (plain.some(isSame)) return { kind: "known" };
  // A key of a different type also counts as changed, because the known types were requested first.
  const known = plain.find((line) => line.key.type === key.type) ?? plain[0];
  if (known !== undefined) return { kind: "changed", known };
  if (byName.some((line) => line.marker === null && isSame(line))) return { kind: "known" };
  return { kind: "unknown", hasAuthority: ofHost.some(({ marker }) => marker === "@cert-authority") };
}

/** Returns the host's key types in known_hosts, so that they can be requested first. */
export function listKnownKeyTypes(lines: readonly KnownHost[], host: string, port: number): string[] {
  const ofHost = findMatchingLines(lines, formatKnownHostName(host, port)).filter(({ marker }) => marker === null);
  return [...new Set(ofHost.map(({ key }) => key.type))];
}

/** Formats a line, including its newline. With `salt`, the name is hashed as for `HashKnownHosts yes`. */
export function formatKnownHostsLine(name: string, key: HostKey, salt?: Uint8Array): string {
  const shown = salt === undefined ? name : `|1|${Buffer.from(salt).toString("base64")}|${hashHostName(name, salt)}`;
  return `${shown} ${key.type} ${key.base64}\n`;
}

/** Returns `SHA256:…`, as ssh shows it. */
export function computeFingerprint({ base64 }: HostKey): string {
  const digest = createHash("sha256").update(Buffer.from(base64, "base64")).digest("base64");
  return `SHA256:${digest.replace(/=+$/, "")}`;
}

function findMatchingLines(lines: readonly KnownHost[], name: string): KnownHost[] {
  return lines.filter(({ names }) => {
    const [, version, salt = "", hash] = names.split("|");
    if (!names.startsWith("|")) return matchesPatterns(name, names.toLowerCase().split(","));
    return version === "1" && hashHostName(name, Buffer.from(salt, "base64")) === hash;
  });
}

function hashHostName(name: string, salt: Uint8Array): string {
  return createHmac("sha1", salt).update(name).digest("base64");
}
