/**
 * SSH test hosts, each with a network, processes, users and a disk of its own, connected by a switch. They are kernel
 * namespaces that live as long as the test. If the test is killed, the kernel removes them with their cables and
 * processes.
 */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { chownSync, cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { networkInterfaces } from "node:os";
import { join } from "node:path";
import { createTemporaryDirectory, type RunningProcess, repositoryRoot, startProcess, timeouts } from "../kit/index.ts";
import { getCgroupPath, removeCgroup } from "./cgroups.ts";
import { prepareOldSystem } from "./old-system/old-system.ts";

export interface SshHosts extends AsyncDisposable {
  readonly hosts: readonly SshHostMachine[];
  /** The home folder of the person who logs in. All hosts know the key in its `.ssh/id_ed25519`. */
  readonly localHome: string;
  /** A folder shared with all hosts at the same path, as with NFS. */
  readonly shared: string;
  /** This machine's address in the network of the hosts. */
  readonly ownAddress: string;
  /** Returns the IPv6 address that a machine has besides its first IPv4 address. */
  toIpv6(address: string): string;
}

export interface SshHostMachine {
  readonly name: string;
  /** The current address. */
  readonly address: string;
  /** A process of this machine that sees the running host's files. */
  readonly pid: number | undefined;
  /** The host's key with its type, as in known_hosts. */
  readonly hostKey: string;
  /** The folder with the host's files on this machine: `home`, `root`, `tmp` … */
  readonly disk: string;
  /** Sets the ordinary user's shell for later logins. */
  setShell(program: string): void;
  /** Pulls the host's network cable. */
  unplug(): void;
  plug(): void;
  /** Switches the machine off. All its processes end at once, but its disk stays. */
  powerOff(): Promise<void>;
  /** Boots the machine, and resolves when it accepts logins. */
  powerOn(): Promise<void>;
  /**
   * Assigns a previously unused address, as DHCP would, even while the machine is off. Updates /etc/hosts on all hosts,
   * and the local copy made by `startNamedHosts`.
   */
  changeAddress(): void;
  /** Exchanges the addresses of two machines that are off. Updates the same files as `changeAddress`. */
  swapAddress(other: SshHostMachine): void;
  /** Adds a second address, which becomes the source of outgoing connections. */
  sendFrom(address: string): void;
  /** Runs a program of this machine in the network of the running host. */
  startInside(program: string, args: readonly string[]): RunningProcess;
}

/** An ordinary user of every host. `root` has the same key and password. */
export const hostUser = { name: "student", password: "tuple", id: 4711 } as const;
/** The password in the form of crypt(3). */
const passwordHash =
  "$6$stormlab$Z5qtzaLYB/H.69HT3l45Kt8/vri5pvkOexCahXghdhZUnfq/VZCHnQWnfj7qv7WhOSNKguvQCWtcM3PGxky4K/";

const sshdConfig = `HostKey /run/host-key
PidFile none
UsePAM no
UseDNS no
PermitRootLogin yes
PasswordAuthentication yes
KbdInteractiveAuthentication no
MaxStartups 100
`;

/** Makes the hosts renew their session keys after each megabyte, so that an upload sees many renewals. */
export const frequentRekeying: HostsOptions = { setUp: "echo RekeyLimit 1M >>/run/sshd_config" };

export interface HostsOptions {
  /** Whether each host's /etc/hosts lists all hosts. Default: true. */
  readonly knowEachOther?: boolean;
  /** The host's init process. Default: sshd. */
  readonly init?: "sshd" | "systemd";
  /** Lines of shell that each host runs before it starts. `$1` is its name. */
  readonly setUp?: string;
  /** Whether the hosts have SFTP, which `scp` needs. storm-lab does not, so the default is false. */
  readonly sftp?: boolean;
  /**
   * `centos7` imitates a course's virtual machine: glibc 2.17 without libstdc++, the system calls of Linux 3.10, and a
   * JDK 8 that only the profile names. It has no other Java, no Python, Node, server or package manager, and cannot
   * run systemd. The default has all programs of this machine. Neither has a route out of the hosts' network.
   */
  readonly system?: "this-machine" | "centos7";
}

export async function startSshHosts(
  count = 3,
  { knowEachOther = true, init = "sshd", setUp = "", sftp = false, system }: HostsOptions = {},
): Promise<SshHosts> {
  const layer = system === "centos7" ? await prepareOldSystem() : "";
  const folder = await createTemporaryDirectory();
  const running: RunningProcess[] = [];
  const end = async (): Promise<void> => {
    for (const each of running.reverse()) await each[Symbol.asyncDispose]();
    for (let number = 1; number <= count && init === "systemd"; number++) await removeCgroup(getCgroup(number));
    await folder[Symbol.asyncDispose]();
  };
  try {
    const localHome = folder.join("local");
    makeKey(join(localHome, ".ssh"), "id_ed25519");
    const shared = folder.join("shared");
    runShell(`mkdir -m 1777 '${shared}'`);
    const net = findFreeNetwork();
    const numbers = Array.from({ length: count }, (_, index) => index + 1);
    const names = knowEachOther ? numbers.map((number) => `${net}.${number} node${number}\n`).join("") : "";
    const hostsFiles = [join(localHome, "hosts"), ...numbers.map((number) => folder.join(`node${number}/etc/hosts`))];
    const { getAddress, getMac, changeAddress, swapAddresses } = leaseAddresses(net, count, hostsFiles);
    const wall = startSwitch(net);
    running.push(wall);
    await wall.waitForLine(/^ready$/, timeouts.process);
    connectThisMachine(net, wall.pid);
    const boot = async (number: number): Promise<RunningProcess> => {
      const machine = startMachine(number, folder.join(`node${number}`), shared, init, setUp, layer);
      running.push(machine);
      await machine.waitForLine(/Server listening on 0\.0\.0\.0/, timeouts.process);
      connectHost(getAddress(number), getMac(number), number, machine.pid, wall.pid);
      return machine;
    };
    const disks = numbers.map((number) => ({ number, disk: folder.join(`node${number}`) }));
    const hosts = disks.map((host) => ({ ...host, hostKey: makeDisk(host.disk, localHome, names, sftp) }));
    const machines = new Map(await Promise.all(numbers.map(async (number) => [number, await boot(number)] as const)));
    return {
      localHome,
      shared,
      ownAddress: `${net}.${ownHostNumber}`,
      toIpv6,
      hosts: hosts.map(({ number, disk, hostKey }) => ({
        name: `node${number}`,
        get address() {
          return getAddress(number);
        },
        get pid() {
          return machines.get(number)?.pid;
        },
        hostKey,
        disk: join(disk, "disk"),
        setShell: (program) => writeUsers(disk, program),
        unplug: () => runInside(wall.pid, `ip link set port${number} down`),
        plug: () => runInside(wall.pid, `ip link set port${number} up`),
        powerOff: async () => {
          await machines.get(number)?.[Symbol.asyncDispose]();
          machines.delete(number);
          // The kernel removes the machine's network link only after a delay.
          runInside(wall.pid, `ip link del port${number} 2>/dev/null || true`);
        },
        powerOn: async () => {
          machines.set(number, await boot(number));
        },
        ...createNetworkControls(net, () => machines.get(number)?.pid ?? 0),
        changeAddress: () => changeAddress(number, machines.get(number)?.pid),
        swapAddress: ({ name }) => swapAddresses(number, Number(name.slice("node".length))),
      })),
      [Symbol.asyncDispose]: end,
    };
  } catch (error) {
    await end();
    throw error;
  }
}

function createNetworkControls(net: string, getPid: () => number): Pick<SshHostMachine, "sendFrom" | "startInside"> {
  return {
    sendFrom: (address) =>
      runInside(getPid(), `ip addr add ${address}/24 dev eth0 && ip route replace ${net}.0/24 dev eth0 src ${address}`),
    startInside: (program, args) => startProcess("nsenter", ["--net", "--target", `${getPid()}`, program, ...args]),
  };
}

/** Starts a process in a new network namespace, which exists for as long as the process runs. */
function startInNamespaces(kinds: readonly string[], args: readonly string[]): RunningProcess {
  return startProcess("setpriv", ["--pdeathsig", "KILL", "unshare", "--net", ...kinds, ...args]);
}

function startMachine(
  number: number,
  disk: string,
  shared: string,
  init: "sshd" | "systemd",
  setUp: string,
  layer: string,
): RunningProcess {
  const kinds = ["--mount", "--uts", "--ipc", "--pid", "--fork", "--kill-child"];
  const getScriptPath = (name: string) => join(repositoryRoot, "test", "hosts", name);
  const boot = ["sh", getScriptPath("boot-host.sh"), `node${number}`, disk, shared];
  if (init === "sshd") return startInNamespaces(kinds, [...boot, setUp, layer]);
  const argv = [
    "unshare",
    "--net",
    ...kinds,
    "--cgroup",
    ...boot,
    `${setUp}\n${readFileSync(getScriptPath("boot-systemd.sh"), "utf8")}`,
    layer,
  ];
  return startProcess("setpriv", ["--pdeathsig", "KILL", "sh", "-c", inCgroup, "sh", getCgroup(number), ...argv]);
}

/**
 * Runs a command in the cgroup `$1`, so that systemd creates its service groups below it. Some machines have a
 * hierarchy for each controller.
 */
const inCgroup = `for folder in /sys/fs/cgroup /sys/fs/cgroup/*/; do
  [ -e "$folder/cgroup.procs" ] && mkdir -p "$folder/$1" && echo $$ >"$folder/$1/cgroup.procs"
done 2>/dev/null
shift && exec "$@"`;

function getCgroup(number: number): string {
  return getCgroupPath(`node${number}`);
}

function startSwitch(net: string): RunningProcess {
  const script = `ip link add switch type bridge forward_delay 0 && ip link set switch up && echo ready && exec sleep infinity`;
  return startInNamespaces([], ["sh", "-c", script, `switch of ${net}`]);
}

/** The last byte of this machine's address. */
const ownHostNumber = 254;

function connectThisMachine(net: string, wall: number): void {
  const cable = `lab${wall}`;
  runShell(`ip link add ${cable} type veth peer name port0 netns ${wall}
    ip addr add ${net}.${ownHostNumber}/24 dev ${cable} && ip link set ${cable} up
    ${formatIpv6Command(`${net}.${ownHostNumber}`, cable)}`);
  runInside(wall, "ip link set port0 master switch up");
}

function connectHost(address: string, mac: string, number: number, host: number, wall: number): void {
  runInside(wall, `ip link add port${number} type veth peer name eth0 address ${mac} netns ${host}`);
  runInside(wall, `ip link set port${number} master switch up`);
  runInside(host, `ip addr add ${address}/24 dev eth0 && ip link set eth0 up; ${formatIpv6Command(address, "eth0")}`);
}

/** Each network has a unique local prefix (RFC 4193) that repeats its IPv4 digits. */
function toIpv6(address: string): string {
  const [, second, third, last] = address.split(".");
  return `fd98:${second}:1${third}::${last}`;
}

/** Returns a command that adds the IPv6 address. On a kernel without IPv6, only the IPv6 tests fail. */
function formatIpv6Command(address: string, device: string): string {
  return `ip -6 addr add ${toIpv6(address)}/64 dev ${device} nodad || :`;
}

/** Allocates the hosts' addresses. The initial address of host N ends in N. */
function leaseAddresses(net: string, count: number, hostsFiles: readonly string[]) {
  const changed = new Map<number, string>();
  let leases = count;
  const getAddress = (number: number): string => changed.get(number) ?? `${net}.${number}`;
  // An IP address always has the same MAC address, because other hosts cache it across a reboot.
  const inheritedMacs = new Map<string, string>();
  const getMac = (number: number): string => {
    const address = getAddress(number);
    const lastByte = Number(address.split(".")[3]).toString(16).padStart(2, "0");
    return inheritedMacs.get(address) ?? `02:00:00:00:00:${lastByte}`;
  };
  const changeAddress = (number: number, pid: number | undefined): void => {
    assert.ok(++leases < ownHostNumber, "the network has no unused address left");
    inheritedMacs.set(`${net}.${leases}`, getMac(number));
    moveAddress(pid, hostsFiles, getAddress(number), `${net}.${leases}`);
    changed.set(number, `${net}.${leases}`);
  };
  const swapAddresses = (one: number, other: number): void => {
    const first = getAddress(one);
    const second = getAddress(other);
    const spare = `${net}.0`;
    moveAddress(undefined, hostsFiles, first, spare);
    moveAddress(undefined, hostsFiles, second, first);
    moveAddress(undefined, hostsFiles, spare, second);
    changed.set(one, second).set(other, first);
  };
  return { getAddress, getMac, changeAddress, swapAddresses };
}

/**
 * Changes a host's address. `pid` is undefined if the host is off. The hosts files are edited in place, because they
 * are bind-mounted.
 */
function moveAddress(pid: number | undefined, hostsFiles: readonly string[], before: string, after: string): void {
  if (pid !== undefined) runInside(pid, `ip addr del ${before}/24 dev eth0 && ip addr add ${after}/24 dev eth0`);
  for (const file of hostsFiles.filter((path) => existsSync(path)))
    writeFileSync(file, readFileSync(file, "utf8").replaceAll(`${before} `, `${after} `));
}

function runInside(pid: number, script: string): void {
  execFileSync("nsenter", ["--net", "--target", `${pid}`, "sh", "-ec", script], { stdio: "pipe" });
}

function runShell(script: string): void {
  execFileSync("sh", ["-ec", script], { stdio: "pipe" });
}

/** Returns one of 512 networks in the range for network tests (RFC 2544), which is used nowhere else. */
function findFreeNetwork(): string {
  const taken = Object.values(networkInterfaces()).flatMap((all) => all?.map(({ address }) => address) ?? []);
  for (let offset = 0; offset < 512; offset++) {
    const number = (process.pid + offset) % 512;
    const net = `198.${18 + (number >> 8)}.${number & 255}`;
    if (!taken.some((address) => address.startsWith(`${net}.`))) return net;
  }
  throw new Error("no network is free in 198.18.0.0/15");
}

/** Creates the host's files, and returns its host key. */
function makeDisk(folder: string, localHome: string, names: string, sftp: boolean): string {
  const { name, id } = hostUser;
  const disk = join(folder, "disk");
  for (const path of ["etc", "disk/run/sshd", "disk/root", "disk/opt", `disk/home/${name}`, "disk/var/tmp", "disk/tmp"])
    mkdirSync(join(folder, path), { recursive: true });
  writeUsers(folder, "/bin/bash");
  writeFileSync(join(folder, "etc", "group"), `root:x:0:\n${name}:x:${id}:\nnogroup:x:65534:\n`);
  writeFileSync(
    join(folder, "etc", "shadow"),
    ["root", name].map((user) => `${user}:${passwordHash}:1::::::\n`).join(""),
  );
  writeFileSync(join(folder, "etc", "hosts"), `127.0.0.1 localhost\n${names}`);
  writeFileSync(join(disk, "run", "sshd_config"), `${sshdConfig}${sftp ? "Subsystem sftp internal-sftp\n" : ""}`);
  makeKey(join(disk, "run"), "host-key");
  for (const home of ["root", `home/${name}`]) {
    cpSync(join(localHome, ".ssh", "id_ed25519.pub"), join(disk, home, ".ssh", "authorized_keys"));
  }
  for (const path of ["", ".ssh", ".ssh/authorized_keys"]) chownSync(join(disk, "home", name, path), id, id);
  for (const path of ["tmp", "var/tmp"]) runShell(`chmod 1777 '${join(disk, path)}'`);
  return readFileSync(join(disk, "run", "host-key.pub"), "utf8")
    .split(" ", 2)
    .join(" ");
}

function writeUsers(folder: string, shell: string): void {
  const { name, id } = hostUser;
  const users = [
    "root:x:0:0::/root:/bin/bash",
    `${name}:x:${id}:${id}::/home/${name}:${shell}`,
    "sshd:x:101:65534::/run/sshd:/usr/sbin/nologin",
  ];
  writeFileSync(join(folder, "etc", "passwd"), `${users.join("\n")}\n`);
}

function makeKey(folder: string, name: string): void {
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  execFileSync("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-C", "storm-lab tests", "-f", join(folder, name)]);
}
