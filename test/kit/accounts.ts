/** Runs commands under other accounts, for tests of a shared server. That needs Linux and root. */

/** The reason to skip a test that needs other accounts, or false if it can run. */
export const accountsSkipped: string | false =
  process.platform === "linux" && process.getuid?.() === 0 ? false : "running as another account needs Linux and root";

/** Returns a command prefix that runs a command as `uid`, which need not be in /etc/passwd. */
export function asAccount(uid: number): [program: string, ...args: string[]] {
  return ["setpriv", `--reuid=${uid}`, `--regid=${uid}`, "--clear-groups"];
}
