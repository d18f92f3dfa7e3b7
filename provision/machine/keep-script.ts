/**
 * What other code needs to work with keep-running.sh: its path, and shell code for the locks that
 * processes/kept-daemons.ts explains. That code needs `pidFileFunctions`.
 */

/** `folder` is the cluster's folder. */
export function getKeepRunningPath(folder: string): string {
  return `${folder}/keep-running.sh`;
}

export const lockFunction = `# is_locked FOLDER KIND: whether a process that still runs has a lock of this kind there.
is_locked() {
  local file owner
  for file in "$1/$2".*.lock; do
    [ -e "$file" ] || continue
    owner=\${file#"$1/$2."}
    [ "\${owner#*.}" != "$(identity "\${owner%%.*}").lock" ] || return 0
    rm -f "$file"
  done
  return 1
}
`;

/**
 * Returns lines that stop keep-running.sh from starting daemons until the script exits. `runFolder` is shell syntax.
 */
export function buildLockLines(runFolder: string): string {
  return `${lockFunction}
# keep-running.sh starts nothing while this script runs.
lock=${runFolder}/command.$$.$(identity $$).lock
trap 'rm -f "$lock"' EXIT
true 2>/dev/null >"$lock"
for _ in {1..600}; do
  is_locked ${runFolder} restart || break
  sleep 0.1
done
`;
}
