/** What ssh2 has no public interface for. package.json pins its version, and tests with OpenSSH cover each use. */
import type { Readable } from "node:stream";
import type { Client, ParsedKey, SshLibrary } from "./library.ts";

type Sign = (data: Buffer, onSigned: (signature: Buffer) => void) => void;

interface Protocol {
  authPK(username: string, key: ParsedKey, algorithm?: string, sign?: Sign): void;
  readonly _kex: { readonly sessionID: Buffer };
  readonly _authsQueue: string[];
  readonly _packetRW: {
    readonly write: { readonly allocStart: number; alloc(length: number): Buffer; finalize(packet: Buffer): Buffer };
  };
}

interface Internals {
  readonly _sock: Readable;
  readonly _protocol: Protocol;
}

/** A private key that presents a certificate in place of its public key. Its `type` is the certificate's. */
interface CertifiedKey extends ParsedKey {
  readonly plain: ParsedKey;
}

/** SSH_MSG_USERAUTH_REQUEST. Source: RFC 4252, 6. */
const userAuthRequest = 50;

/** Calls `onData` whenever bytes arrive, even those of an unfinished packet. The client must be connected. */
export function watchIncoming(client: Client, onData: () => void): void {
  (client as unknown as Internals)._sock.on("data", onData);
}

/** `type` names a certificate algorithm, such as `ssh-ed25519-cert-v01@openssh.com`. */
export function toCertifiedKey(plain: ParsedKey, type: string, certificate: Buffer): ParsedKey {
  return Object.assign(Object.create(plain) as ParsedKey, {
    plain,
    type,
    getPublicSSH: () => certificate,
    sign: (data: Buffer) => plain.sign(data, type.startsWith("rsa-sha2-256") ? "sha256" : undefined),
  });
}

/**
 * Lets the client log in with the results of `toCertifiedKey`. ssh2 would label the signature with the certificate's
 * algorithm, whereas servers expect the plain key's. Source: RFC 4252, 7, and PROTOCOL.certkeys of OpenSSH.
 */
export function supportCertificates({ protocolUtils }: SshLibrary, client: Client): void {
  const protocol = (client as unknown as Internals)._protocol;
  const sendPlain = protocol.authPK.bind(protocol);
  protocol.authPK = (username, key, algorithm, sign) => {
    if (!("plain" in key) || sign === undefined) return sendPlain(username, key, algorithm, sign);
    const request = Buffer.concat([
      Buffer.of(userAuthRequest),
      encodeStrings(username, "ssh-connection", "publickey"),
      Buffer.of(1),
      encodeStrings(key.type, key.getPublicSSH()),
    ]);
    sign(Buffer.concat([encodeStrings(protocol._kex.sessionID), request]), (signature) => {
      const converted = protocolUtils.convertSignature(signature, (key as CertifiedKey).plain.type);
      const payload = Buffer.concat([
        request,
        encodeStrings(encodeStrings(key.type.replace(/-cert-.*/, ""), converted)),
      ]);
      const { write } = protocol._packetRW;
      const start = write.allocStart;
      const packet = write.alloc(payload.length);
      packet.set(payload, start);
      protocol._authsQueue.push("publickey");
      protocolUtils.sendPacket(protocol, write.finalize(packet));
    });
  };
}

function encodeStrings(...values: readonly (string | Buffer)[]): Buffer {
  return Buffer.concat(
    values.flatMap((value) => {
      const bytes = Buffer.from(value);
      const length = Buffer.alloc(4);
      length.writeUInt32BE(bytes.length);
      return [length, bytes];
    }),
  );
}
