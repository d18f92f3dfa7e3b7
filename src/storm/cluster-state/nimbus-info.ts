/**
 * Formats and parses `host:port:tlsPort`, which identifies a nimbus in the leader latch and the blob store's znodes.
 */
export interface NimbusInfo {
  readonly host: string;
  readonly port: number;
  /** 0 if the nimbus has no TLS port. */
  readonly tlsPort: number;
}

export function formatNimbusInfo({ host, port, tlsPort }: NimbusInfo): string {
  return `${host}:${port}:${tlsPort}`;
}

/** Returns null if the text is malformed. Older nimbuses omit the TLS port. */
export function parseNimbusInfo(text: string): NimbusInfo | null {
  const parsed = /^(.+?):(\d{1,5})(?::(\d{1,5}))?$/.exec(text);
  if (parsed === null) return null;
  return { host: parsed[1] ?? "", port: Number(parsed[2]), tlsPort: Number(parsed[3] ?? 0) };
}
