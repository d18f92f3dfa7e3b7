#!/bin/sh
# Becomes the first process of a machine that tests log in to: it sees this machine's programs, read-only, and has folders and users
# of its own.
# $1: its name; $2: the folder that holds its disk; $3: a folder that it has in common with the others and with this machine;
# $4: shell code that starts a different init process; $5: empty, or a folder of old-system/build.sh.
set -eu
hostname "$1"
mount --make-rprivate /
mount -t proc proc /proc
mount -t tmpfs -o size=2m,mode=1777 tmpfs /mnt
if [ -n "$5" ]; then
  # Relative paths keep commas and colons out of the options.
  cd "$5"
  for folder in etc usr; do mount -t overlay -o "lowerdir=$folder:/$folder" overlay "/$folder"; done
  for folder in etc/profile.d usr/local usr/sbin usr/bin; do mount --bind -o ro "$folder" "/$folder"; done
  hash -r
fi
# The mounts below can hide the folder that contains this disk, so use relative paths from here on.
cd "$2"
mkdir -p "disk$3"
mount --bind "$3" "disk$3"
for file in passwd group shadow hosts; do mount --bind "etc/$file" "/etc/$file"; done
for folder in home opt root run var/tmp tmp; do mount --rbind "disk/$folder" "/$folder"; done
cd /
mount -o remount,bind,ro /
ip link set lo up
eval "$4"
exec /usr/sbin/sshd -D -e -f /run/sshd_config
