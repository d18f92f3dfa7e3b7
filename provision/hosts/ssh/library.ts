/** The only importer of ssh2, which is loaded lazily for the first connection. */
export type {
  AnyAuthMethod as LoginTry,
  BaseAgent as Agent,
  Client,
  ClientChannel as Channel,
  HTTPAgent as HttpAgent,
  ParsedKey,
  ServerHostKeyAlgorithm,
} from "ssh2";

export async function loadSshLibrary() {
  const { default: library } = await import("ssh2");
  const { default: protocolUtils } = await import("ssh2/lib/protocol/utils.js");
  return { ...library, protocolUtils };
}

export type SshLibrary = Awaited<ReturnType<typeof loadSshLibrary>>;
