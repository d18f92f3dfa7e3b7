/** What defines a service. See docs/design/services.md. */
import type { Text } from "../platform/i18n/index.ts";
import type { Endpoint, Runtime } from "../runtime/index.ts";
import type { PackageSetName } from "../tools/conda/index.ts";
import type { ResultTable } from "./tables/result-table.ts";
import type { Scans } from "./tables/scans.ts";
import type { ReadLimits } from "./tables/table.ts";

/** Almost every command loads the definitions. So a definition holds plain facts, and loads its code on demand. */
export interface ServiceDefinition {
  readonly title: string;
  /** Programs have the usual port in their code, so only the private server of a check gets another one. */
  readonly port: number;
  /** The proportional set size on Linux with little data, rounded up. */
  readonly memoryMb: number;
  /** What the server stores, in the singular, such as a table. */
  readonly contentUnit: Text;
  /** Matches the start of the class names of its Java clients. */
  readonly clientClasses: RegExp;
  /** True means that storm-lab can log in to a server of the user's. Default: false. */
  readonly hasLogin?: boolean;
  /** The file and the key that say on which addresses a user's own server listens. */
  readonly listenSetting?: string;
  /** Default: it has no native programs. */
  readonly programs?: ServicePrograms;
  /** A file in the server's folder. `zooKeeper`: as in `ServerOptions`. Default: none. */
  readonly configFile?: { readonly name: string; format(zooKeeper: string): string };
  loadServer(): Promise<ServerDriver>;
  /** Default: `results` shows nothing of this service. */
  loadResults?(): Promise<ReadResults>;
}

/** In each list of names, the first program that a machine has is used. */
export interface ServicePrograms {
  /** What a user would install. */
  readonly product: string;
  readonly servers: readonly [string, ...string[]];
  readonly clients: readonly [string, ...string[]];
  /** False means that only the user runs the client. */
  readonly needsClient: boolean;
  /** Default: a program is usable at every path. */
  isUsable?(path: string): boolean;
  /** `pattern` captures the major version in the output of the server's `--version`. Default: any version. */
  readonly version?: { readonly pattern: RegExp; readonly min: number };
  /** What storm-lab installs on a machine without a suitable server. */
  readonly packageSet: PackageSetName;
  /** For the advice on other systems. `debs` are unpacked without root. */
  readonly packages: Readonly<Record<"winget" | "apt-get" | "dnf" | "brew" | "debs", string> & { conda?: string }>;
  /** A web page with an archive, for users who can use none of the packages. */
  readonly downloadPage: string;
}

export type { Endpoint };

export interface ServerDriver {
  /** Returns the path of the server's program. Throws if this machine lacks it. */
  requireProgram(runtime: Runtime): Promise<string>;
  /** Makes the folder ready for a start. A run, a cluster and a check all start the returned command. */
  prepare(runtime: Runtime, options: ServerOptions): Promise<ServerCommand>;
  /** Is called when a new server in Java serves, to make later starts cheaper. `home`: as in `ServerOptions`. */
  finishStart?(runtime: Runtime, home: string): Promise<void>;
  /** True means that such a server answers. With its working `folder`, it must also have loaded the data there. */
  isServing(runtime: Runtime, endpoint: Endpoint, folder?: string): Promise<boolean>;
  /** True means that the server answers, and accepts the login. Only services with `hasLogin` have it. */
  canLogIn?(runtime: Runtime, endpoint: Endpoint): Promise<boolean>;
  /** Names at least `namesMax` items, if there are so many. Throws if the server does not answer. */
  listContents(runtime: Runtime, endpoint: Endpoint, namesMax: number): Promise<ServiceContents>;
}

export interface ServerOptions {
  /** The absolute path of the working folder. The data belong in `data` below it. */
  readonly folder: string;
  readonly port: number;
  /** False means that the data end with the server, so it need not wait for the disk. */
  readonly isDurable: boolean;
  /** The folder with the `lib` of a server in Java. */
  readonly home?: string;
  /** For a server that needs ZooKeeper, as `host:port,host:port`. */
  readonly zooKeeper?: string;
  /** Ends the start. */
  readonly signal: AbortSignal;
}

export interface ServerCommand {
  readonly program: string;
  readonly args: readonly string[];
}

/** The topics, keys or tables of a server, without their values. */
export interface ServiceContents {
  readonly count: number;
  readonly names: readonly string[];
}

/** Reads what one topology has stored. It changes nothing, and throws if the server does not answer. */
export type ReadResults = (runtime: Runtime, endpoint: Endpoint, query: ResultsQuery) => Promise<ServiceResults>;

export interface ResultsQuery {
  /** The databases in the topology's addresses, in small letters. Empty means that it may use any. */
  readonly databases: readonly string[];
  /** Texts of the topology that may be keys. */
  readonly keys: readonly string[];
  /** Matches the keys of storm-lab's own states, which are shown elsewhere. */
  readonly stateKeyPattern: RegExp;
  readonly isTrident: boolean;
  /**
   * True means that the server is the user's own and has other data, too. Only what the topology names is read then.
   */
  readonly isExternal?: boolean;
  readonly limits: ReadLimits;
  /** For a server that cannot rank. The scans continue from one reading to the next. */
  readonly scans: Scans;
}

export interface ServiceResults {
  readonly tables: readonly ResultTable[];
  /** They are shown above the tables. Default: none. */
  readonly notes?: readonly Text[];
  /** True means that the server has further tables. */
  readonly isTruncated: boolean;
}
