/** Installs the programs that tests start, except Java 25 and Maven 3.10, which are newer than Debian's. */
import { spawnSync } from "node:child_process";
import { globSync } from "node:fs";

/** The Debian packages of each program. */
const programs: Readonly<Record<string, readonly string[]>> = {
  chromium: ["chromium", "fonts-wqy-zenhei"],
  curl: ["curl"],
  dockerd: ["docker.io", "iptables"],
  "firefox-esr": ["firefox-esr"],
  fish: ["fish"],
  gcc: ["gcc", "libc6-dev"],
  git: ["git"],
  gpg: ["gnupg"],
  ip: ["iproute2"],
  "locale-gen": ["locales"],
  mariadb: ["mariadb-client-core"],
  mariadbd: ["mariadb-server-core"],
  patchelf: ["patchelf"],
  podman: ["podman", "netavark", "aardvark-dns"],
  prometheus: ["prometheus"],
  ps: ["procps"],
  python3: ["python3", "python3-venv", "python3-pip"],
  "redis-server": ["redis-server"],
  ruby: ["ruby"],
  sshd: ["openssh-server"],
  systemctl: ["systemd"],
  zsh: ["zsh"],
};

/** The tests of programs for Java 8 need a JDK that still has its locale data, next to the default Java. */
const olderJdk = { files: "/usr/lib/jvm/*-{17,21}-*/bin/javac", name: "default-jdk-headless" };

/** Installs missing programs with apt-get, as root or with sudo. If that fails, the tests say what is missing. */
export function installMissing(): void {
  const packages = Object.entries(programs).flatMap(([program, names]) => (isInstalled(program) ? [] : names));
  if (globSync(olderJdk.files).length === 0) packages.push(olderJdk.name);
  if (packages.length === 0) return;
  process.stdout.write(`== apt-get install ${packages.join(" ")}\n`);
  const sudo = process.getuid?.() === 0 ? [] : ["sudo", "-n"];
  for (const aptArgs of [
    ["update", "-q"],
    ["install", "-q", "-y", "--no-install-recommends", ...packages],
  ]) {
    const [program = "", ...args] = [...sudo, "apt-get", ...aptArgs];
    const { status } = spawnSync(program, args, {
      stdio: "inherit",
      // The servers in these packages are not started: tests start their own.
      env: { ...process.env, DEBIAN_FRONTEND: "noninteractive", SYSTEMD_OFFLINE: "1", RUNLEVEL: "1" },
    });
    if (status !== 0)
      process.stdout.write(`apt-get ${aptArgs[0]} ended with code ${status}; the tests will say what is missing\n`);
  }
}

function isInstalled(program: string): boolean {
  return spawnSync("sh", ["-c", `command -v ${program}`], { stdio: "ignore" }).status === 0;
}
