/** The only importer of ssh2, which is loaded lazily for the first connection. */
export type {
  AnyAuthMethod as LoginTry,
  Client,
  ClientChannel as Channel,
  ParsedKey,
  ServerHostKeyAlgorithm,
} from "ssh2";

export async function loadSshLibrary() {
  const { default: library } = await import("ssh2");
  return library;
}

export type SshLibrary = Awaited<ReturnType<typeof loadSshLibrary>>;
