/** Skips the multi-host tests unless the user is root, because creating test hosts requires root. */

/** The reason for skipping these tests, or false to run them. */
export const hostsSkipped: string | false =
  process.env.STORM_LAB_HOSTS === "1"
    ? false
    : "needs root, namespaces, openssh-server, systemd, docker.io and podman: npm test -- --kinds hosts, or set STORM_LAB_HOSTS=1";
