/** The script that is the first process of a container. */

/**
 * It runs `$1`, the path of keep-running.sh, as soon as `up` has written that file. `$2` is the node's name.
 * While it waits, the shell adopts processes that have lost their parents. When the engine stops the container,
 * it asks all others to end and ends last, since the container ends with its first process.
 * The engine's `StopTimeout` limits how long it may wait.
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
