/**
 * Finds in Java's output the first server, file or table that a program could not reach. Programs often print that
 * exception and continue, and later fail with an unhelpful error. This code is pure.
 */
import { splitLines } from "../../platform/base/index.ts";
import { servicePorts } from "../../services/index.ts";
import type { Route } from "../../services/routes.ts";
import { findOtherService } from "../needs/clients.ts";
import { type Connection, type failureReasons, parseConnection } from "../needs/connections.ts";

export type UnmetNeed = MissingServer | MissingFile | MissingTable;

export interface MissingTable {
  readonly kind: "table";
  readonly database: string;
  readonly table: string;
}

export interface MissingServer {
  /** `clientBug`: ZooKeeper's client 3.4.14 resolves no address at all since Java 14. */
  readonly kind: keyof typeof failureReasons | "clientBug";
  /** `host`, `port` and `server` are each null if the output does not show them. */
  readonly host: string | null;
  readonly port: number | null;
  /** The kind of server, such as `Kafka` or `HBase`. */
  readonly server: string | null;
}

export interface MissingFile {
  readonly kind: "file";
  /** The path as the program specified it. */
  readonly path: string;
  /** True means that the program wanted to write it, so its folder is missing. */
  readonly isWritten: boolean;
  /** A file of the project with the same name, as a path from the project's folder. */
  readonly sameNameFile?: string | undefined;
}

type Server = keyof typeof servers;

/**
 * The servers, in matching order. ZooKeeper precedes Kafka, because old Kafka clients call ZooKeeper's client. The
 * patterns are narrower than `serverClients`, because a trace also has the frames of callers, such as a Kafka spout.
 */
const servers = {
  Redis: { port: servicePorts.redis, client: /\bredis\.clients\.|\bio\.lettuce\./ },
  MySQL: { port: servicePorts.mysql, client: /\bcom\.mysql\.|\borg\.mariadb\./ },
  ZooKeeper: { port: servicePorts.zookeeper, client: /\borg\.apache\.zookeeper\./ },
  Kafka: { port: servicePorts.kafka, client: /bootstrap\.servers|\bkafka\.(clients|common|network)\./ },
} as const;

/** Java prints `name/address:port`, and omits the name if it is unknown. */
const socketAddress = String.raw`(?<name>[\w.-]*)/(?<address>[\d.]+|\[[\w:%]+\]):(?<port>\d+)`;
const hostAndPort = String.raw`(?<name>[\w.-]+):(?<port>\d+)`;
/** These patterns rely on exception classes, because system error messages are localized. The first match wins. */
const serverLines = (
  [
    [
      "unreachable",
      `(NoRouteToHostException|[Cc]onnect(ion)? timed out|Network is unreachable)(.*?: ${socketAddress})?`,
    ],
    ["refused", `(ConnectException: |Connection refused)(.*?${socketAddress})?`],
    ["unknownHost", String.raw`UnknownHostException: (.*\((?=[\w.-]+\)$))?(?<name>[\w.-]+)(:|\)?$)`],
    ["unknownHost", `server ${hostAndPort} from bootstrap.servers as DNS resolution failed`],
    ["unknownHost", `DNS resolution failed for url in bootstrap.servers: ${hostAndPort}`],
    ["unknownHost", String.raw`Unable to canonicalize address (?<name>[\w.-]+)/<unresolved>:(?<port>\d+)`],
    ["unknownHost", String.raw`java\.nio\.channels\.UnresolvedAddressException`],
  ] as const
).map(([kind, source]) => ({ kind, pattern: new RegExp(source) }));
const fileLines = [
  /FileNotFoundException: (?:File (?:does not exist: )?'?(.+?)'? does not exist|File does not exist: (.+))/,
  /FileNotFoundException: (.+) \((?!Permission denied|Is a directory|Access is denied|拒绝访问|权限不够|是一个目录)[^()]*\)$/,
  /NoSuchFileException: (.+)/,
  /^(\S+) \((?:No such file or directory|The system cannot find the \w+ specified|系统找不到指定的..。)\)$/,
];
/** A cheap prefilter that runs on every line of output. */
const suspectLine = /Exception|refused|timed out|unreachable|DNS res|No such file|cannot find|doesn't exist|找不到/;
const traceLine = /^(\s+at |\s+\.\.\. \d+ more|\s*(Caused by|Suppressed): )/;
/** The number of trace lines to search for a client library's frames. */
const traceLinesMax = 40;
/**
 * Lines are truncated to this length, because the patterns are slow on long lines and addresses appear near the start.
 */
const lineCharactersMax = 1000;

export class NeedReader {
  #found: UnmetNeed | null = null;
  /** The line that shows a need, and the stack below it so far. */
  #trace: string[] = [];

  /** The connections that the agent reported. The agent limits their number. */
  readonly #connections = new Map<string, Connection>();

  /** The first unmet need, or null. The agent's observations take precedence over the program's output. */
  get first(): UnmetNeed | null {
    const connections = [...this.#connections.values()];
    // Ignore failures for a server that was also reached, because a client may try several addresses.
    const isReached = (server: string | null) =>
      server !== null &&
      server in servers &&
      connections.some((each) => each.server === server && each.failure === null);
    const failed = connections.flatMap(({ failure: kind, host, port, server }) =>
      kind === null || isReached(server) ? [] : { host, port, server, kind },
    );
    const observed = failed.find(({ port }) => port !== null) ?? failed[0];
    const printed = addAddress(this.#found ?? parseNeed(this.#trace), connections);
    // Prefer a missing file or table to an unknown server, which may be just a library's update check.
    const isSideIssue = observed?.server === null && printed !== null && !("host" in printed);
    return isSideIssue ? printed : (observed ?? printed);
  }

  /** The latest route of each address that concerns a service. */
  get routes(): Route[] {
    return [...this.#connections.values()].flatMap(({ route }) => route ?? []);
  }

  /** Returns true if the line is the agent's report of a connection, and not the program's own output. */
  add(line: string): boolean {
    const connection = parseConnection(line);
    if (connection === null) this.#addPrinted(line);
    else this.#connections.set(`${connection.host}:${connection.port}`, connection);
    return connection !== null;
  }

  #addPrinted(whole: string): void {
    if (this.#found !== null) return;
    const line = whole.slice(0, lineCharactersMax).trimEnd();
    if (this.#trace.length > 0 && this.#trace.length < traceLinesMax && traceLine.test(line)) this.#trace.push(line);
    else {
      this.#found = parseNeed(this.#trace);
      this.#trace = suspectLine.test(line) && parseNeed([line]) !== null ? [line] : [];
    }
  }
}

export function findUnmetNeed(output: string): UnmetNeed | null {
  const reader = new NeedReader();
  for (const line of splitLines(output)) reader.add(line);
  return reader.first;
}

/** Fills in an address that the exception lacks, if the program used exactly one unknown server. */
function addAddress(need: UnmetNeed | null, connections: readonly Connection[]): UnmetNeed | null {
  const [only, ...others] = connections.filter(({ server }) => server === null);
  const isUnnamed = need !== null && "host" in need && need.host === null && need.server === null;
  return isUnnamed && only !== undefined && others.length === 0 ? { ...need, host: only.host, port: only.port } : need;
}

function parseNeed(trace: readonly string[]): UnmetNeed | null {
  if (trace.length === 0) return null;
  const text = trace.join("\n");
  // Ignore a failed lookup of the local host name, because libraries tolerate it.
  if (text.includes("InetAddress.getLocalHost(")) return null;
  // Parse all lines and prefer one with a host, because a wrapping exception may omit the address.
  const needs = trace
    .map((line) => parseFile(line, text) ?? parseTable(line) ?? parseServer(line, text))
    .filter((need) => need !== null);
  return needs.find((need) => !("host" in need) || need.host !== null) ?? needs[0] ?? null;
}

function parseFile(line: string, trace: string): MissingFile | null {
  const path = fileLines.flatMap((pattern) => pattern.exec(line)?.slice(1) ?? []).find((group) => group !== undefined);
  const isWritten = /\b(FileOutputStream\.open|Files\.newOutputStream)/.test(trace);
  return path === undefined ? null : { kind: "file", path, isWritten };
}

function parseTable(line: string): MissingTable | null {
  const [, database, table = ""] = /Table '([^.']+)\.([^']+)' doesn't exist/.exec(line) ?? [];
  return database === undefined ? null : { kind: "table", database, table };
}

function parseServer(line: string, trace: string): MissingServer | null {
  const known = serverLines.find(({ pattern }) => pattern.test(line));
  if (known === undefined) return null;
  const { name, address, port: digits } = known.pattern.exec(line)?.groups ?? {};
  // Ignore a failure on IPv6 `localhost`, because the client falls back to IPv4.
  if (name === "localhost" && address?.startsWith("[") === true) return null;
  const host = name || address || null;
  const port = digits === undefined ? null : Number(digits);
  const names = Object.keys(servers) as Server[];
  const server =
    names.find((each) => servers[each].port === port) ??
    names.find((each) => servers[each].client.test(trace)) ??
    findServiceInTrace(trace, port);
  const isBug = line.includes("Unable to canonicalize") && /^(localhost|[\d.]+)$/.test(host ?? "");
  return { kind: isBug ? "clientBug" : known.kind, host, port, server };
}

function findServiceInTrace(trace: string, port: number | null): string | null {
  return trace.split(/\s+at /).flatMap((frame) => findOtherService(frame, port ?? 0) ?? [])[0] ?? null;
}
