/**
 * Makes the commands that start the servers. Each runs in a folder of its own, and keeps its data in `data` below that.
 */

import { must, type Service, serviceHost, servicePorts } from "../../platform/base/index.ts";
import { dirname } from "../../platform/base/paths.ts";
import type { Runtime } from "../../runtime/index.ts";
import { listUtf8Options, readLocalJavaFacts } from "../../tools/index.ts";
import { kafkaConfigName } from "../kafka/config.ts";
import { isMariaDb, requireServerPrograms, requireServiceProgram } from "../programs/programs.ts";

export interface ServerCommand {
  readonly program: string;
  readonly args: readonly string[];
}

/** The server reports this name, so a client can tell storm-lab's server from one of the user's. */
export const mysqlMark = "storm-lab";

export const mysqlSocketName = "mysql.sock";

/** Source: "Java Version" in the documentation of Kafka 3.9. */
const kafkaJavaMin = 8;

/** Like `requireServer` for each service, but one error names all that is missing. */
export async function requireServers(runtime: Runtime, services: readonly Service[]): Promise<Map<Service, string>> {
  await requireServerPrograms(runtime, services);
  const programs = new Map<Service, string>();
  for (const service of services) programs.set(service, await requireServer(runtime, service));
  return programs;
}

/** Returns the path of the service's program. Throws SL-SERVICE-MISSING and SL-APACHE-JAVA. */
export async function requireServer(runtime: Runtime, service: Service): Promise<string> {
  if (service !== "kafka") return requireServiceProgram(runtime, service);
  const { requireJava } = await import("../../tools/index.ts");
  return `${(await requireJava(runtime, await readLocalJavaFacts(runtime, []), kafkaJavaMin)).home}/bin/java`;
}

/** All of these are absolute paths. */
interface ServerPaths {
  readonly program: string;
  /** The server's working folder. */
  readonly folder: string;
  /** The folder with Kafka's `lib`. Only Kafka needs it. */
  readonly kafkaHome?: string;
}

export function listServerArgs(
  { clock }: Pick<Runtime, "clock">,
  service: Service,
  { program, folder, kafkaHome }: ServerPaths,
): string[] {
  if (service === "kafka") return listKafkaArgs(must(kafkaHome, "Kafka's folder"));
  return service === "redis" ? listRedisArgs() : listMysqlArgs(program, `${folder}/data`, clock.nowMs());
}

function listKafkaArgs(home: string): string[] {
  const logging = {
    showDateTime: true,
    dateTimeFormat: "yyyy-MM-dd HH:mm:ss.SSS",
    showThreadName: false,
    // At each start, the controller warns that it cannot reach its own broker yet.
    "log.kafka.controller.RequestSendThread": "error",
    "log.org.apache.kafka.clients.NetworkClient": "error",
  };
  return [
    ...["-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", ...listUtf8Options()],
    // The logs of all daemons have their times in UTC.
    "-Duser.timezone=UTC",
    ...Object.entries(logging).map(([key, value]) => `-Dorg.slf4j.simpleLogger.${key}=${value}`),
    ...["-cp", `${home}/lib/*`, "kafka.Kafka", kafkaConfigName],
  ];
}

/**
 * Many programs send the password of their author's Redis, and a Redis without one answers with an error.
 * With these options AUTH is the command ECHO, which never fails. The server has no ECHO then.
 */
const anyPasswordArgs = ["--rename-command", "AUTH", "", "--rename-command", "ECHO", "AUTH"] as const;

/** A state that promises exactly once needs each write on disk before its answer. */
function listRedisArgs(): string[] {
  const address = ["--bind", serviceHost, "--port", String(servicePorts.redis)];
  return [...address, ...anyPasswordArgs, "--dir", "data", "--appendonly", "yes", "--appendfsync", "always"];
}

function listMysqlArgs(program: string, data: string, nowMs: number): string[] {
  return [
    "--no-defaults",
    ...[`--datadir=${data}`, `--bind-address=${serviceHost}`, `--port=${servicePorts.mysql}`],
    // The path of a socket has at most 107 bytes, so it is relative to the data.
    ...[`--socket=${mysqlSocketName}`, "--pid-file=mysql.pid", "--console", `--report-host=${mysqlMark}`],
    // The server then starts on an empty folder, and takes the user and password of any program.
    // It opens no file of the user's for them.
    ...["--skip-grant-tables", `--secure-file-priv=${data}`],
    // MariaDB refuses to run as root without this, and ignores it for other users.
    "--user=root",
    // Most programs have Chinese data, and were written on Windows, where the case of a table's name does not count.
    ...["--character-set-server=utf8mb4", "--lower-case-table-names=1"],
    // The server would name China's zone CST, which Connector/J before 8.0.23 takes for Chicago.
    `--default-time-zone=${formatOffset(-new Date(nowMs).getTimezoneOffset())}`,
    ...["--innodb-buffer-pool-size=32M", "--innodb-log-file-size=8M"],
    ...(isMariaDb(program) ? [] : listPinnedMysqlArgs(dirname(dirname(program)))),
  ];
}

function listPinnedMysqlArgs(home: string): string[] {
  const share = `${home}/share/mysql`;
  return [
    // The program knows only the folders in which it was built.
    ...[`--basedir=${home}`, `--lc-messages-dir=${share}`, `--character-sets-dir=${share}/charsets`],
    // SHOW VARIABLES, which Connector/J before 5.1.36 sends, would need the performance schema.
    ...["--performance-schema=OFF", "--show-compatibility-56=ON"],
    // Its notes would push the cause of a failure out of the last lines of the log.
    "--log-error-verbosity=2",
    // These are as in MariaDB, so that a statement works on both servers.
    ...["--max-allowed-packet=16M", "--sql-mode=STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION"],
  ];
}

/** Returns a time zone such as `+08:00`. MariaDB knows no offset beyond 13 hours. */
function formatOffset(minutes: number): string {
  if (minutes > 13 * 60) return "SYSTEM";
  const parts = [Math.trunc(minutes / 60), minutes % 60].map((part) => String(Math.abs(part)).padStart(2, "0"));
  return `${minutes < 0 ? "-" : "+"}${parts.join(":")}`;
}
