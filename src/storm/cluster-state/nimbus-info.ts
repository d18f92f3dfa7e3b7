/** The leader latch and the blob store's nodes name a nimbus `host:port:tlsPort`. */
export interface NimbusInfo {
  readonly host: string;
  readonly port: number;
  /** 0: it has no TLS port. */
  readonly tlsPort: number;
}

export function formatNimbusInfo({ host, port, tlsPort }: NimbusInfo): string {
  return `${host}:${port}:${tlsPort}`;
}

/** Returns null for other texts. Older nimbuses leave out the TLS port. */
export function parseNimbusInfo(text: string): NimbusInfo | null {
  const parsed = /^(.+?):(\d{1,5})(?::(\d{1,5}))?$/.exec(text);
  if (parsed === null) return null;
  return { host: parsed[1] ?? "", port: Number(parsed[2]), tlsPort: Number(parsed[3] ?? 0) };
}
