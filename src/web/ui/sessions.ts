/** Lists ZooKeeper's sessions, using the four-letter-word commands `cons` and `dump`. */
import type { Runtime } from "../../runtime/index.ts";
import type { UiSessions } from "../../storm/client/index.ts";
import { formatHost, parseConnectString, sendFourLetterWord } from "../../zookeeper/index.ts";

type Sessions = NonNullable<UiSessions["sessions"]>;

const responseTimeoutMs = 2000;

/**
 * Lists the sessions. Returns null unless a server's `4lw.commands.whitelist` allows it. `servers` is a connect string.
 */
export async function fetchSessions(runtime: Runtime, servers: string): Promise<Sessions | null> {
  const query = (host: ReturnType<typeof parseConnectString>[number], word: string) =>
    sendFourLetterWord(runtime, host, word, responseTimeoutMs).catch(() => "");
  const responses = await Promise.all(
    parseConnectString(servers).map(async (host) => {
      const [cons, dump] = await Promise.all([query(host, "cons"), query(host, "dump")]);
      return { server: formatHost(host), cons, dump };
    }),
  );
  const answered = responses.filter(({ cons }) => / \/\S+\[\d+\]\(/.test(cons));
  if (answered.length === 0) return null;
  const ephemerals = new Map(responses.flatMap(({ dump }) => parseEphemerals(dump)));
  return answered.flatMap(({ server, cons }) => parseSessions(server, cons, ephemerals));
}

/** Parses `cons` output, one connection per line. Skips connections that have no session. */
export function parseSessions(
  server: string,
  cons: string,
  ephemerals: ReadonlyMap<string, readonly string[]>,
): Sessions {
  return [...cons.matchAll(/^ \/(\S+?)\[\d+\]\(.*?\bsid=(0x[0-9a-f]+),.*?\bto=(\d+),/gm)].map(
    ([, client = "", id = "", timeoutMs]) => ({
      id,
      server,
      client,
      timeoutMs: Number(timeoutMs),
      ephemerals: ephemerals.get(id) ?? [],
    }),
  );
}

/** Parses `dump` output: each session id, followed by its indented znodes. Every server lists all sessions. */
export function parseEphemerals(dump: string): [string, readonly string[]][] {
  const [, text = ""] = dump.split(/^Sessions with Ephemerals.*\n/m);
  const [own = ""] = text.split(/^Connections dump/m);
  return [...own.matchAll(/^(0x[0-9a-f]+):\n((?:\t.*\n?)*)/gm)].map(([, id = "", paths = ""]) => [
    id,
    paths.split("\n").flatMap((line) => (line.trim() === "" ? [] : [line.trim()])),
  ]);
}
