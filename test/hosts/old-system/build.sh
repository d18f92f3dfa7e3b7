#!/bin/bash
# Builds the files that boot-host.sh mounts over /usr and /etc, so that a host looks like CentOS 7.
# $1: a folder with the unpacked packages of old-system.ts, each under its name; $2: the new folder.
set -euo pipefail
umask 022
here=$(cd "$(dirname "$0")" && pwd) packages=$1
mkdir -p "$2"/usr/{bin,sbin,lib64,local,share,lib/{openssh,x86_64-linux-gnu}} "$2/etc/profile.d"
cd "$2"

# Only these programs of this machine are visible. They find their own glibc by a loader with another name.
for name in awk cmp curl diff find free grep gzip hostname ip iptables ip6tables kill less mount pgrep ps run-parts scp script sed \
  setarch setpriv setsid flock ss ssh ssh-keygen tar umount unshare which xargs; do
  if path=$(PATH=/usr/bin:/usr/sbin type -P "$name"); then cp "$path" ".$path"; fi
done
cp /usr/sbin/sshd usr/lib/openssh/
find /usr/lib/openssh -name 'sshd-*' -exec cp {} usr/lib/openssh/ \;
gcc -O -o usr/sbin/old-kernel "$here/old-kernel.c"
LC_ALL=C sed -i 's|/lib64/ld-linux-x86-64.so.2|/lib64/ld-other-x86-64.so.2|' usr/{bin,sbin,lib/openssh}/*
ln -s "$(readlink -f /lib64/ld-linux-x86-64.so.2)" usr/lib64/ld-other-x86-64.so.2
printf '#!/bin/sh\nexec /usr/sbin/old-kernel /usr/lib/openssh/sshd "$@"\n' >usr/sbin/sshd
chmod 755 usr/sbin/sshd

# The shell, coreutils and every program that is copied to the host run on glibc 2.17.
sysroot=$packages/sysroot/x86_64-conda-linux-gnu/sysroot
cp -a "$sysroot"/lib64/*.so* "$packages"/readline/lib/libreadline.so* "$packages"/ncurses/lib/libtinfo.so* usr/lib64/
for path in "$sysroot"/usr/bin/{getconf,getent} "$packages"/bash/bin/bash "$packages"/coreutils/bin/*; do
  [ -e "usr/bin/${path##*/}" ] || cp "$path" usr/bin/
done
ln -s bash usr/bin/sh

# A dangling link hides the file or folder below it.
for path in etc/{ld.so.cache,debian_version} usr/lib/{jvm,node_modules,x86_64-linux-gnu/libstdc++.so.6} usr/share/{java,maven}; do
  ln -s /nonexistent "$path"
done
printf 'ID="centos"\nID_LIKE="rhel fedora"\nVERSION_ID="7"\nPRETTY_NAME="CentOS Linux 7 (Core)"\n' >etc/os-release
printf 'passwd: files sss\nshadow: files sss\ngroup: files sss\nhosts: files dns myhostname\n' >etc/nsswitch.conf
printf 'for file in /etc/profile.d/*.sh; do . "$file"; done\n' >etc/profile
: >etc/bash.bashrc
mv "$packages/openjdk" usr/local/jdk1.8.0
printf 'export JAVA_HOME=/usr/local/jdk1.8.0\nexport PATH=$PATH:$JAVA_HOME/bin\n' >etc/profile.d/java.sh
chmod -R a+rX .
