/** The script that is the first process of a container. */

/**
 * Podman copies the machine's /etc/hosts, in which node1 may be a virtual machine. These lines remove all such names,
 * so that the network's name server resolves them, and give the container's own line its node's name.
 */
const removeForeignNames = String.raw`if [ -e /run/.containerenv ]; then
  hosts=$(sed -E -e :next -e 's/[[:space:]]node[0-9]+([[:space:]]|$)/\1/' -e 't next' \
    -e "s/[[:space:]]$3([[:space:]]|$)/ $2&/" /etc/hosts) && printf '%s\n' "$hosts" >/etc/hosts
fi`;

/**
 * Runs keep-running.sh (`$1`) as soon as `up` has written it. `$2` is the node's name, and `$3` the container's. As
 * PID 1, the shell adopts processes whose parent has exited. On stop, it signals all other processes and exits last,
 * because the container stops with it. The engine's `StopTimeout` limits this wait.
 */
export const initScript = `${removeForeignNames}
end_all() {
  trap '' TERM INT
  echo "$2 is stopping all its processes"
  kill $! 2>/dev/null && wait $!
  kill -TERM -1 2>/dev/null
  while kill -0 -1 2>/dev/null; do sleep 0.05; done
  echo "$2 stopped"
  exit 0
}
trap 'end_all "$@"' TERM INT
echo "$2 is up; to view its logs, run: storm-lab logs $2"
while :; do
  if [ -x "$1" ]; then "$1" & wait $!; fi
  sleep 1 &
  wait $!
done
`;
