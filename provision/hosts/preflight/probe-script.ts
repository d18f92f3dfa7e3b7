/**
 * A POSIX shell script that collects facts about a host before storm-lab is installed. It prints one `name value` line
 * per fact, and omits facts for which a tool is missing.
 */
import { availableMemoryScript } from "../../../src/software/index.ts";

/** Prints the type of the file system that has the folder $1, or else its nearest existing parent. Needs Linux. */
export const fileSystemScript = `path=$1
while [ -n "$path" ] && [ ! -e "$path" ]; do path=\${path%/*}; done
df -PT "$path/" 2>/dev/null | sed -n '2s/^[^ ]* *\\([^ ]*\\).*/\\1/p'`;

/** The read-only part of the probe, which shows whether storm-lab can run on the host. */
export const systemScript = `echo "kernel $(uname -s)"
echo "release $(uname -r)"
echo "processor $(uname -m)"
echo "system $(. /etc/os-release 2>/dev/null; echo "$PRETTY_NAME")"
echo "libc $(getconf GNU_LIBC_VERSION 2>/dev/null)"
for name in libstdc++.so.6 libatomic.so.1; do
  for file in /lib*/$name /lib/*/$name /usr/lib*/$name /usr/lib/*/$name; do
    if [ -e "$file" ]; then echo "\${name%%.*} $file"; break; fi
  done
done`;

/**
 * $1: STORM_LAB_HOME on the host. $2: the host's own address. $3:
 * the ports that daemons will need, separated by spaces.
 * Sources: proc(5), proc_net_tcp(5): state 0A means listening.
 */
export const probeScript = `
echo "time $(date +%s.%N)"
export LC_ALL=C
home=$1 own=$2 ports=$3
${systemScript}
memory=$(${availableMemoryScript})
echo "memory $memory"
echo "files $(ulimit -H -n)"
echo "disk $(df -Pk "$home" | tail -n 1 | tr -s ' ' | cut -d ' ' -f 4)"
echo "filesystem $(
${fileSystemScript}
)"
echo "user $(id -un)"
# Anybody can create a folder there, and could then replace the programs in it.
case $home in /var/tmp/storm-lab-*) [ -O "$home" ] || echo "home it belongs to another user" ;; esac
try=$home/.storm-lab-try-$$
said=$( { echo '#!/bin/sh' >"$try" && chmod 700 "$try" && "$try"; } 2>&1 ) || echo "home $(echo "$said" | tail -n 1)"
rm -f "$try"
# Debian's sshd accepts files that the user's own group can write.
[ -e /etc/debian_version ] && writable=002 || writable=022
[ ! -e ~/.ssh/authorized_keys ] ||
  echo "writable" $(find -H ~ ~/.ssh ~/.ssh/authorized_keys -maxdepth 0 -perm /$writable 2>/dev/null)

address=$(getent ahosts "$own" | { read -r first _; echo "$first"; })
echo "address $address"
case $address in *.*) grep -A 1 -F -- "-- $address" /proc/net/fib_trie | grep -q 'host LOCAL' || echo "foreign $address" ;; esac

listeners=$(grep -hsE ":($(printf '%04X|' $ports)none) [0-9A-F:]+ 0A " /proc/net/tcp /proc/net/tcp6)
echo "$listeners"
inodes=" $(echo "$listeners" | awk '{ printf "%s ", $10 }')"
[ -z "$listeners" ] || ls -l /proc/[0-9]*/fd 2>/dev/null | while read -r line; do
  case $line in
    /proc/*) pid=\${line#/proc/} pid=\${pid%%/*} ;;
    *'socket:['*)
      inode=\${line##*[} inode=\${inode%]}
      case $inodes in *" $inode "*) echo "holder $inode $pid $(tr '\\0\\n' '  ' <"/proc/$pid/cmdline")" ;; esac ;;
  esac
done
`;
