/**
 * Imitates a laptop whose user is not root. It has Node, JDK 8 and a fresh clone, but no other Java, Maven, Redis or
 * MariaDB. It runs in its own network namespace, and reaches the package registries through a proxy.
 */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { createServer, get } from "node:http";
import { connect } from "node:net";
import { pipeline } from "node:stream";
import { installJdk8 } from "../../scripts/windows/install.ts";
import { createTemporaryDirectory, repositoryRoot, startProcess, timeouts, withDeadline } from "../kit/index.ts";
import { TestTerminal } from "../tui/terminal.ts";

export interface BareLaptop extends AsyncDisposable {
  /** Maps a path on the laptop to the path that the test can access. */
  locate(path: string): string;
  /** Opens a new terminal in the home folder, and runs the line. The terminal is so large that no line wraps. */
  open(line: string): TestTerminal;
}

const home = "/mnt/student";
const nobody = 65534;
const proxyPort = 3128;
/** The packages that the laptop lacks. A server installed without root must bring these libraries itself. */
const absentPackages =
  "redis-server redis-tools libjemalloc2 liblzf1 mariadb-server-core mariadb-client-core liburing2 maven";

/** $1: an empty folder, $2: the repository, $3: JDK 8. The packages are removed only from an overlay. */
const bootScript = `ip link set lo up
mkdir -p "$1/mnt/student/storm-lab" "$1/mnt/jdk8"
git -C "$2" ls-files -z --cached --others --exclude-standard | tar -C "$2" --null -T - -cf - | tar -C "$1/mnt/student/storm-lab" -xf -
chown -R ${nobody}:${nobody} "$1/mnt/student"
mount --bind "$3" "$1/mnt/jdk8"
mkdir "$1/layers"
mount -t tmpfs none "$1/layers"
mkdir "$1/layers/upper" "$1/layers/work"
mount -t overlay -o "lowerdir=/usr,upperdir=$1/layers/upper,workdir=$1/layers/work" overlay /usr
for package in ${absentPackages}; do
  dpkg -L $package | grep '^/usr/' | while read -r file; do [ -d "$file" ] || rm -f "$file"; done
done
mount --rbind "$1/mnt" /mnt
for folder in /usr/lib/jvm /tmp; do mount -t tmpfs none $folder; done
echo ready
tail -f /dev/null &
wait`;

export async function startBareLaptop(): Promise<BareLaptop> {
  await using stack = new AsyncDisposableStack();
  const folder = stack.use(await createTemporaryDirectory());
  const unshare = "--pdeathsig KILL unshare --mount --net --pid --kill-child --mount-proc".split(" ");
  const boot = ["sh", "-ec", bootScript, "sh", folder.path, repositoryRoot, installJdk8()];
  const machine = stack.use(startProcess("setpriv", [...unshare, ...boot]));
  await machine.waitForLine(/^ready$/, timeouts.command);
  stack.use(await serveProxy(machine.pid));
  const enter = [
    ...["nsenter", "--target", `${machine.pid}`, "--mount", "--net", `--pid=/proc/${machine.pid}/ns/pid_for_children`],
    ...["setpriv", `--reuid=${nobody}`, `--regid=${nobody}`, "--clear-groups", "--no-new-privs"],
    ...["env", "-i", "-C", home, ...listVariables()],
  ];
  const owned = stack.move();
  return {
    locate: (path) => folder.join(path),
    open: (line) => {
      const shell = ["bash", "-c", `[ ! -f .bashrc ] || . .bashrc\n${line}`];
      return owned.use(new TestTerminal([...enter, ...shell], {}, { columns: 500, rows: 500 }));
    },
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}

function listVariables(): string[] {
  const proxy = `http://127.0.0.1:${proxyPort}`;
  const { NODE_EXTRA_CA_CERTS, STORM_LAB_TIMEOUT_FACTOR } = process.env;
  return Object.entries({
    HOME: home,
    PATH: "/mnt/jdk8/bin:/usr/local/bin:/usr/bin:/bin",
    JAVA_HOME: "/mnt/jdk8",
    SHELL: "/bin/bash",
    TERM: "xterm-256color",
    LANG: "C.UTF-8",
    STORM_LAB_LANG: "zh",
    http_proxy: proxy,
    https_proxy: proxy,
    no_proxy: "127.0.0.1",
    npm_config_registry: execFileSync("npm", ["config", "get", "registry"], { encoding: "utf8" }).trim(),
    NODE_EXTRA_CA_CERTS,
    STORM_LAB_TIMEOUT_FACTOR,
  }).flatMap(([name, value]) => (value === undefined ? [] : [`${name}=${value}`]));
}

/**
 * Serves the proxy inside the network namespace of process `pid`. A child process opens the port there, and passes the
 * listener back.
 */
async function serveProxy(pid: number): Promise<Disposable> {
  const script = `const server = net.createServer().listen(${proxyPort}, "127.0.0.1", () => process.send("", server))`;
  using child = spawn("nsenter", ["--net", "--target", `${pid}`, process.execPath, "-e", script], {
    stdio: ["ignore", "inherit", "inherit", "ipc"],
  });
  const [, listener] = await withDeadline(once(child, "message"), timeouts.process, "the proxy's port");
  const server = createServer((request, response) => {
    const { url = "/", headers } = request;
    get(url, { headers, agent: false }, (answer) =>
      pipeline(answer, response.writeHead(answer.statusCode ?? 502, answer.headers), () => {}),
    ).on("error", () => response.destroy());
  });
  server.on("connect", ({ url = "" }, client) => {
    const [host = "", port] = url.split(":");
    client.write("HTTP/1.1 200 OK\r\n\r\n");
    pipeline(client, connect(Number(port), host), client, () => {});
  });
  await once(server.listen(listener), "listening");
  return { [Symbol.dispose]: () => server.close().closeAllConnections() };
}
