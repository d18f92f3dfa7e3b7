/** Shell functions for pid files (see managed-process.ts). They compute the same process identities as the Runtime. */
export const pidFileFunctions = `# identity PID: prints a token that distinguishes the process from a later one with the same pid.
identity() {
  if [ -d /proc/self ] && [ "$STORM_LAB_PLATFORM" != darwin ]; then
    echo "$(cat /proc/sys/kernel/random/boot_id):$(sed 's/.*) //; /^Z/d' "/proc/$1/stat" 2>/dev/null | cut -d' ' -f20)"
  else
    LC_ALL=C TZ=UTC ps -o lstart= -p "$1" | xargs | tr ' ' -
  fi
}

# running FILE: prints the pid in this file, if that process is still the one that wrote it.
running() {
  local pid known
  read -r pid known 2>/dev/null <"$1.identity" || return 1
  [ -n "$pid" ] && kill -0 "$pid" 2>/dev/null || return 1
  [ "$known" = "$(identity "$pid")" ] || return 1
  echo "$pid"
}

# end_process PID IDENTITY: sends SIGTERM, and SIGKILL after ten seconds. Fails if the process is still running.
end_process() {
  local tries=0
  while [ "$(identity "$1")" = "$2" ]; do
    case $tries in
      0) kill "$1" && kill -CONT "$1" ;;
      100) kill -9 "$1" ;;
      130) return 1 ;;
    esac 2>/dev/null
    tries=$((tries + 1))
    sleep 0.1
  done
  return 0
}
`;
