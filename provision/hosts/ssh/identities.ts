/** Reads the user's keys and certificates, and chooses the keys that an SSH agent offers. */
import { createPrivateKey } from "node:crypto";
import type { FileSystem } from "../../../src/runtime/index.ts";
import { readText } from "./config-files.ts";
import type { Agent, ParsedKey, SshLibrary } from "./library.ts";
import type { Target } from "./resolved-target.ts";

export interface Identity {
  readonly file: string;
  readonly text: string;
  /** Null if the file has no private key that can be read without a passphrase. */
  readonly key: ParsedKey | null;
  readonly publicKey: ParsedKey | null;
  readonly isLocked: boolean;
}

export interface Certificate {
  readonly file: string;
  /** The algorithms under which a server may accept it, the newest first. */
  readonly types: readonly string[];
  readonly blob: Buffer;
}

const rsaCertificate = "ssh-rsa-cert-v01@openssh.com";

/** Leaves out the files that are missing or unreadable. */
export async function readIdentities(library: SshLibrary, fs: FileSystem, target: Target): Promise<Identity[]> {
  const identities: Identity[] = [];
  for (const file of target.identityFiles) {
    const text = await readText(fs, file);
    const publicKey = parseKey(library, text) ?? parseKey(library, await readText(fs, `${file}.pub`));
    if (text === "" && publicKey === null) continue;
    const key = parsePrivateKey(library, text);
    const parsed = library.utils.parseKey(text);
    const isLocked = text.includes("ENCRYPTED") || (parsed instanceof Error && /encrypted/i.test(parsed.message));
    identities.push({ file, text, key, publicKey: key ?? publicKey, isLocked });
  }
  return identities;
}

/** Returns null if the text has no usable private key, or the passphrase is wrong. */
export function parsePrivateKey(library: SshLibrary, text: string, passphrase?: string): ParsedKey | null {
  const isPkcs8 = /^-----BEGIN (?:ENCRYPTED )?PRIVATE KEY-----/m.test(text);
  const key = isPkcs8 ? parseKey(library, convertPkcs8(text, passphrase)) : parseKey(library, text, passphrase);
  return key?.isPrivateKey() === true ? key : null;
}

/** Returns the certificates for a key: the configured ones, and the one beside its file. */
export async function readCertificates(
  fs: FileSystem,
  target: Target,
  file: string,
  key: ParsedKey,
): Promise<Certificate[]> {
  // A certificate contains the fields of its public key, which follow the key's type. Source: PROTOCOL.certkeys.
  const fields = key.getPublicSSH().subarray(4 + key.type.length);
  const certificates: Certificate[] = [];
  for (const path of new Set([...target.certificateFiles, `${file}-cert.pub`])) {
    const [type = "", base64 = ""] = (await readText(fs, path)).trim().split(/\s+/);
    const blob = Buffer.from(base64, "base64");
    const types = type === rsaCertificate ? ["rsa-sha2-256-cert-v01@openssh.com", type] : [type];
    if (blob.includes(fields)) certificates.push({ file: path, types, blob });
  }
  return certificates;
}

/**
 * Returns an agent that offers the identities' keys first, because a server allows only about six attempts. With
 * `IdentitiesOnly`, it offers no others. Returns null if there is no agent, or it has no key to offer.
 */
export async function openAgent(
  library: SshLibrary,
  { agentSocket, identitiesOnly }: Target,
  identities: readonly Identity[],
): Promise<Agent | null> {
  if (agentSocket === null) return null;
  const agent = library.createAgent(agentSocket);
  const all = await new Promise<ParsedKey[]>((resolve) => {
    agent.getIdentities((_error, keys = []) => resolve(keys as ParsedKey[]));
  });
  const isNamed = (key: ParsedKey) =>
    identities.some(({ publicKey }) => publicKey?.getPublicSSH().equals(key.getPublicSSH()));
  const offered = [...all.filter(isNamed), ...(identitiesOnly ? [] : all.filter((key) => !isNamed(key)))];
  agent.getIdentities = (onKeys) => onKeys(undefined, offered);
  return offered.length === 0 ? null : agent;
}

function parseKey({ utils }: SshLibrary, text: string, passphrase?: string): ParsedKey | null {
  const parsed = utils.parseKey(text, passphrase);
  const key = Array.isArray(parsed) ? parsed[0] : parsed;
  return key === undefined || key instanceof Error ? null : key;
}

/** Converts an RSA or ECDSA key to the older PEM format that ssh2 reads. Returns an empty text if it cannot. */
function convertPkcs8(text: string, passphrase = ""): string {
  try {
    const key = createPrivateKey({ key: text, passphrase });
    return key.export({ format: "pem", type: key.asymmetricKeyType === "rsa" ? "pkcs1" : "sec1" }).toString();
  } catch {
    // The caller names the key as unusable.
    return "";
  }
}
