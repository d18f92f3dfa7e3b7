/** The script that is the first process of a container. */

/**
 * Runs keep-running.sh (`$1`) as soon as `up` has written it. `$2` is the node's name. As PID 1, the shell adopts
 * orphaned processes. On stop, it signals all other processes and exits last, because the container stops with it. The
 * engine's `StopTimeout` limits this wait.
 */
export const initScript = `end_all() {
  trap '' TERM INT
  echo "$2 stops all its processes"
  kill $! 2>/dev/null && wait $!
  kill -TERM -1 2>/dev/null
  while kill -0 -1 2>/dev/null; do sleep 0.05; done
  echo "$2 has stopped"
  exit 0
}
trap 'end_all "$@"' TERM INT
echo "$2 is up; its logs: storm-lab logs $2"
while :; do
  if [ -x "$1" ]; then "$1" & wait $!; fi
  sleep 1 &
  wait $!
done
`;
