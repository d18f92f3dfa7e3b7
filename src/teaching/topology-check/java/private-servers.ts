/** Starts a Redis and a MySQL for a Java program that needs them, and leads its clients there. */

import {
  type BuildEvent,
  type JarOptions,
  type JavaContext,
  listSqlFiles,
  type PreparedProgram,
  type ProgramCode,
} from "../../../java/index.ts";
import type { CallRedirects } from "../../../java/toolchain.ts";
import { relative } from "../../../platform/base/paths.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import type { Runtime, Scope } from "../../../runtime/index.ts";
import {
  installMissingServers,
  PrivateMysql,
  PrivateRedis,
  readSqlFiles,
  type SqlFile,
} from "../../../services/servers.ts";
import type { ResultObject } from "../../../storm/results/values.ts";
import { storedLimits } from "../limits.ts";
import { noteNoSqlFile, noteSqlFile } from "../reasons.ts";
import type { RunRecord } from "../runner.ts";
import { hasDatabase, jdbc, redis, usesJdbcBatches, usesOnlyJedis } from "./outside-calls.ts";
import { toMysqlContent, toRedisContent } from "./stored-content.ts";

export interface ServerOptions extends Pick<JarOptions, "workingFolder"> {
  /** Ends the wait for the servers, and for the program's `main`. */
  readonly signal: AbortSignal;
  /** The paths of the files that make MySQL's tables. Default: those of the project. */
  readonly sqlFiles?: readonly string[] | undefined;
}

export interface PrivateServers {
  /** By their names in `RunRecord.stored`. */
  readonly byName: Map<string, PrivateRedis | PrivateMysql>;
  /** The words of `listOutside` that are no longer true. */
  readonly replaced: string[];
  /** The changed copies of Jedis. They stand before the user's jars. */
  readonly jars: string[];
  /** The changed copies of the JDBC drivers. Java registers a driver once, so the workers of a process share them. */
  readonly sharedJars: string[];
  readonly jvmOptions: string[];
  readonly notes: Text[];
}

const mysql = "MySQL";

const driverFiles =
  /^(com\/mysql\/|org\/(mariadb|gjt)\/|META-INF\/services\/org\.mariadb\.|(mariadb|driver|deprecated)\.properties)/;
/** Druid's drivers only wrap another one. */
const knownDrivers = /^(com\.mysql|org\.mariadb|com\.alibaba\.druid)\./;

const socketCalls = [
  "java/net/Socket.connect:(Ljava/net/SocketAddress;I)V",
  "java/net/Socket.getOutputStream:()Ljava/io/OutputStream;",
];
/** All versions of Jedis from 2.1 to 5.1 connect through these calls. */
const jedisRedirects = redirectTo("stormlab/check/RedirectedJedis", socketCalls);
const driverRedirects = redirectTo("stormlab/check/RedirectedMysql", [
  ...socketCalls,
  "java/net/Socket.connect:(Ljava/net/SocketAddress;)V",
  "com/mysql/jdbc/SocketFactory.connect:(Ljava/lang/String;ILjava/util/Properties;)Ljava/net/Socket;",
]);

/** The servers end with `scope`. `folder` exists. Throws SL-SERVICE-MISSING, SL-SERVICE-START and SL-SERVICE-SQL. */
export async function startPrivateServers(
  scope: Scope,
  context: JavaContext<BuildEvent>,
  { program, code, folder }: { program: PreparedProgram; code: ProgramCode; folder: string },
  options: ServerOptions,
): Promise<PrivateServers> {
  const { runtime } = context;
  const { signal } = options;
  const copyLibrary = async (name: string, files: RegExp, redirects: CallRedirects) => {
    const jars = await code.redirectLibrary(program, files, redirects);
    for (const [at, jar] of jars.entries()) await runtime.fs.writeFile(`${folder}/${name}-${at}.jar`, jar);
    return jars.map((_, at) => `${folder}/${name}-${at}.jar`);
  };
  const { servers: needed, databases } = await code.findNeeds(runtime.fs, program.run.args, program.workingFolder);
  const jars = usesOnlyJedis(code.calls) ? await copyLibrary("jedis", /^redis\/clients\//, jedisRedirects) : [];
  const needsMysql = needed.includes("mysql") || (options.sqlFiles ?? []).length > 0;
  const sharedJars = needsMysql ? await copyLibrary("driver", driverFiles, driverRedirects) : [];
  const servers: PrivateServers = { byName: new Map(), replaced: [], jars, sharedJars, jvmOptions: [], notes: [] };
  if (jars.length > 0) {
    await installMissingServers(context, ["redis"], signal);
    servers.byName.set(redis, await PrivateRedis.start(runtime, scope, folder, signal));
    servers.replaced.push(redis);
  }
  if (sharedJars.length > 0) {
    const files = await findSqlFiles(runtime, options);
    await installMissingServers(context, ["mysql"], signal);
    const server = await PrivateMysql.start(runtime, scope, { folder, signal, databases, files });
    servers.byName.set(mysql, server);
    if (files.length === 0) servers.notes.push(noteNoSqlFile());
    for (const { path, error } of server.loaded) servers.notes.push(noteSqlFile(path, error));
    if (code.listJdbcDrivers().every((name) => knownDrivers.test(name))) servers.replaced.push(jdbc);
  }
  for (const [name, { port }] of servers.byName)
    servers.jvmOptions.push(`-Dstorm-lab.check.${name.toLowerCase()}=${port}`);
  return servers;
}

/** Call it after a run. `outside`: what the code still reaches. `isResult` selects keys, tables and columns. */
export async function readServers(
  { byName }: PrivateServers,
  { events }: RunRecord,
  { code, outside, isResult }: { code: ProgramCode; outside: readonly string[]; isResult: (name: string) => boolean },
): Promise<Pick<RunRecord, "stored" | "databases">> {
  const stored: ResultObject = {};
  for (const [name, server] of byName) {
    const read = await server.read(storedLimits, isResult);
    const content = name === mysql ? toMysqlContent(read, isResult) : toRedisContent(read);
    if (content !== null) stored[name] = content;
  }
  const isUnsent =
    usesJdbcBatches(code.calls) && !events.some((event) => event.kind === "write" && event.text === mysql);
  if (hasDatabase(outside) || isUnsent || Object.keys(stored).length < byName.size)
    return { stored, databases: "unread" };
  return { stored, databases: byName.size > 0 ? "read" : undefined };
}

/** Of a project's own files, those that make tables come before those that fill them. */
async function findSqlFiles(runtime: Runtime, { sqlFiles = [], workingFolder }: ServerOptions): Promise<SqlFile[]> {
  if (sqlFiles.length > 0 || workingFolder == null) return readSqlFiles(runtime, sqlFiles);
  const paths = (await listSqlFiles(runtime, workingFolder)).map((path) => relative(".", path));
  const rank = ({ text }: SqlFile) => (/create\s+table/i.test(text) ? 0 : 1);
  return (await readSqlFiles(runtime, paths)).sort((a, b) => rank(a) - rank(b));
}

/** Each call goes to the static method of the same name, which gets the object first. No host is looked up. */
function redirectTo(owner: string, calls: readonly string[]): CallRedirects {
  const lookUp = {
    owner: "stormlab/check/PrivateServers",
    name: "getAllByName",
    descriptor: "(Ljava/lang/String;)[Ljava/net/InetAddress;",
  };
  const redirects = calls.map((call) => {
    const [type = "", name = "", rest = ""] = call.split(/\.|:\(/);
    const descriptor = `(L${type.startsWith("java/") ? type : "java/lang/Object"};${rest}`;
    return [call, { owner, name, descriptor }] as const;
  });
  return new Map([...redirects, [`java/net/InetAddress.${lookUp.name}:${lookUp.descriptor}`, lookUp]]);
}
