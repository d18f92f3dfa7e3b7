/** Skips tests on several hosts unless the user is root, because only root may make such hosts on this machine. */

/** False: these tests run. Otherwise the reason why they do not. */
export const hostsSkipped: string | false =
  process.env.STORM_LAB_HOSTS === "1"
    ? false
    : "needs root, namespaces, openssh-server, systemd, docker.io and podman: npm test -- --kinds hosts, or set STORM_LAB_HOSTS=1";
