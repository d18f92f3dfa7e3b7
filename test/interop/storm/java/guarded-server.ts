/**
 * Runs Storm's Netty server with our allow list extension. It has its own network namespace, so that a test can connect
 * from any address.
 */
import { mkdir, rename, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fetchStormJars } from "../../../../scripts/interop/apache-storm-jars.ts";
import { createRealRuntime } from "../../../../src/runtime/index.ts";
import { loadExtensionFiles } from "../../../../src/storm/java/index.ts";
import { listListenOptions } from "../../../../src/storm/java/worker/index.ts";
import { createTemporaryDirectory, startProcess, timeouts, waitForOutput } from "../../../kit/index.ts";
import { linkStorm } from "../../shared-storm.ts";

export const serverAddress = { v4: "198.18.0.1", v6: "fd00::1" } as const;
export const ports = [6710, 6711] as const;

/** The clients' addresses belong to no interface, or the server would treat them as its own machine. */
const network = `ip link set lo up && ip addr add 198.18.0.1/15 dev lo
ip addr add fd00::1/128 dev lo nodad && ip -6 route add local fd00::/16 dev lo
echo 1 >/proc/sys/net/ipv6/ip_nonlocal_bind
exec "$@"`;

const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
const logging = `<configuration>
  <appenders><Console name="OUT"><PatternLayout pattern="%p %msg%n"/></Console></appenders>
  <loggers><root level="warn"><appender-ref ref="OUT"/></root></loggers>
</configuration>`;

/**
 * Starts the server, at first with no allow.json and no resolvable names. If `hasVariable` is false,
 * STORM_LAB_ALLOW_LIST is not set.
 */
export async function startGuardedServer({ hasVariable = true } = {}) {
  await using resources = new AsyncDisposableStack();
  const folder = resources.use(await createTemporaryDirectory());
  const replace = async (name: string, text: string | Buffer) => {
    await mkdir(dirname(folder.join(name)), { recursive: true });
    await writeFile(folder.join(`${name}.new`), text);
    await rename(folder.join(`${name}.new`), folder.join(name));
  };
  const labHome = folder.join("home");
  const toolchain = { runtime, labHome, java: "java", stormHome: await linkStorm(labHome) };
  for (const [path, bytes] of await loadExtensionFiles(toolchain)) await replace(`extension/${path}`, bytes);
  await replace("log4j2.xml", logging);
  await replace("hosts", "");
  const java = [
    ...["java", ...listListenOptions(null), `-Djdk.net.hosts.file=${folder.join("hosts")}`],
    `-Dlog4j.configurationFile=${folder.join("log4j2.xml")}`,
    ...["-cp", `${await fetchStormJars()}/*:${folder.join("extension")}`],
    ...[join(import.meta.dirname, "stock-server.java"), ...ports.map(String)],
  ];
  const env = { STORM_LAB_ALLOW_LIST: hasVariable ? folder.join("allow.json") : undefined };
  const argv = ["--pdeathsig", "KILL", "unshare", "--net", "sh", "-ec", network, "sh", ...java];
  const server = resources.use(startProcess("setpriv", argv, { env }));
  await server.waitForLine(/^listening$/, timeouts.command);
  const owned = resources.move();
  return {
    process: server,
    writeList: (list: unknown) => replace("allow.json", typeof list === "string" ? list : JSON.stringify(list)),
    /** `text` has the form of /etc/hosts. */
    writeNames: (text: string) => replace("hosts", text),
    /**
     * Connects from each source address in turn, and returns those that the server accepts. Do not mix IPv4 and IPv6.
     */
    listAccepted: async (sources: readonly string[], port: number = ports[0]): Promise<string[]> => {
      const host = sources[0]?.includes(":") ? serverAddress.v6 : serverAddress.v4;
      const knock = [process.execPath, join(import.meta.dirname, "knock.ts"), host, `${port}`, ...sources];
      const client = startProcess("nsenter", ["--net", "--target", `${server.pid}`, ...knock]);
      return (await waitForOutput(client, timeouts.process)).split("\n").slice(0, -1);
    },
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}
