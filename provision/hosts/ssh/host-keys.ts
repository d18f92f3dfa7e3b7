/** Verifies host keys against known_hosts, and treats unknown keys as StrictHostKeyChecking says. */

import { pushAll, type StormLabError } from "../../../src/platform/base/index.ts";
import { dirname } from "../../../src/platform/base/paths.ts";
import type { Runtime } from "../../../src/runtime/index.ts";
import { readText } from "./config-files.ts";
import { hostKeyChangedError, hostKeyRevokedError, hostKeyUnknownError } from "./errors.ts";
import {
  computeFingerprint,
  formatKnownHostName,
  formatKnownHostsLine,
  type HostKey,
  type KnownHost,
  listKnownKeyTypes,
  parseKnownHosts,
  verifyHostKey,
} from "./known-hosts.ts";
import type { ServerHostKeyAlgorithm } from "./library.ts";
import type { Target } from "./resolved-target.ts";

export interface UnknownHostKey {
  readonly host: string;
  /** The kind of key, such as `ssh-ed25519`. */
  readonly type: string;
  /** The form `SHA256:…` that ssh and ssh-keygen -l show. */
  readonly fingerprint: string;
}

/** Asks whether to trust an unknown host key. If it resolves to true, the key is saved. */
export type AcceptHostKey = (key: UnknownHostKey) => Promise<boolean>;

export interface HostKeyCheck {
  /** The algorithms to offer, with the known kinds of keys first. */
  readonly algorithms: ServerHostKeyAlgorithm[];
  /** Verifies a host key. Returns null if the key is trusted, and otherwise the error. */
  check(blob: Uint8Array): Promise<StormLabError | null>;
}

/** The SSH library's verification callback. Calling `verify(false)` closes the connection. */
export type HostVerifier = (blob: Uint8Array, verify: (isRight: boolean) => void) => void;

/** The signature algorithms for each key type, in OpenSSH's order of preference. */
const algorithmsOf: Readonly<Record<string, readonly ServerHostKeyAlgorithm[]>> = {
  "ssh-ed25519": ["ssh-ed25519"],
  "ecdsa-sha2-nistp256": ["ecdsa-sha2-nistp256"],
  "ecdsa-sha2-nistp384": ["ecdsa-sha2-nistp384"],
  "ecdsa-sha2-nistp521": ["ecdsa-sha2-nistp521"],
  "ssh-rsa": ["rsa-sha2-512", "rsa-sha2-256"],
};
const saltBytes = 20;

export async function openHostKeyCheck(runtime: Runtime, target: Target, accept: AcceptHostKey): Promise<HostKeyCheck> {
  const lines: KnownHost[] = [];
  for (const file of target.knownHostsFiles) pushAll(lines, parseKnownHosts(await readText(runtime.fs, file), file));
  const kinds = new Set([...listKnownKeyTypes(lines, target.keyName, target.keyPort), ...Object.keys(algorithmsOf)]);
  return {
    algorithms: [...kinds].flatMap((kind) => algorithmsOf[kind] ?? []),
    check: async (blob) => {
      const key = parseHostKey(blob);
      const verdict = verifyHostKey(lines, target.keyName, target.keyPort, key);
      if (verdict.kind === "known") return null;
      const owner = lines.find((line) => line.marker === null && line.key.base64 === key.base64);
      if (verdict.kind === "changed") return hostKeyChangedError(target, key, verdict.known, owner);
      if (verdict.kind === "revoked") return hostKeyRevokedError(target, key, verdict.known);
      const ask = () => accept({ host: target.name, type: key.type, fingerprint: computeFingerprint(key) });
      const isAccepted = await acceptsUnknownKey(target, verdict.hasAuthority, ask);
      if (!isAccepted) return hostKeyUnknownError(target, key, verdict.hasAuthority);
      await keep(runtime, target, key);
      return null;
    },
  };
}

/**
 * Checks the host's key when a connection begins. The SSH library asks again each time the session keys are renewed
 * (RFC 4253, 9), and breaks the connection unless it gets an answer at once. So the accepted key is remembered.
 */
export function createHostVerifier(check: HostKeyCheck, onRefused: (reason: Error) => void): HostVerifier {
  let accepted: Uint8Array | null = null;
  return (blob, verify) => {
    if (accepted !== null && Buffer.compare(accepted, blob) === 0) {
      verify(true);
      return;
    }
    const refuse = (reason: Error): void => {
      onRefused(reason);
      verify(false);
    };
    check.check(blob).then((reason) => {
      if (reason !== null) return refuse(reason);
      accepted = Uint8Array.from(blob);
      verify(true);
    }, refuse);
  };
}

async function acceptsUnknownKey(target: Target, hasAuthority: boolean, ask: () => Promise<boolean>): Promise<boolean> {
  const mode = target.strictHostKeyChecking;
  // A host with a certificate authority is not new: ssh would verify its certificate.
  if (mode === "no" || (mode === "accept-new" && !hasAuthority)) return true;
  // If the answer cannot be saved, every connection of every command would ask again.
  return mode !== "yes" && target.discardingFile === null && ask();
}

/** Parses a key blob, which starts with a four-byte length followed by the key type. */
function parseHostKey(blob: Uint8Array): HostKey {
  const bytes = Buffer.from(blob);
  return { type: bytes.toString("latin1", 4, 4 + bytes.readUInt32BE(0)), base64: bytes.toString("base64") };
}

async function keep({ fs, random }: Runtime, target: Target, key: HostKey): Promise<void> {
  const [file] = target.knownHostsFiles;
  if (file === undefined || target.discardingFile !== null) return;
  const salt = target.hashKnownHosts ? random.bytes(saltBytes) : undefined;
  const line = formatKnownHostsLine(formatKnownHostName(target.keyName, target.keyPort), key, salt);
  await fs.makeDirectory(dirname(file));
  const before = await readText(fs, file);
  const handle = await fs.open(file, "append");
  try {
    const text = before === "" || before.endsWith("\n") ? line : `\n${line}`;
    await handle.write(new TextEncoder().encode(text), 0);
  } finally {
    await handle.close();
  }
}
