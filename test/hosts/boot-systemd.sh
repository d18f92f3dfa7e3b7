# The last part of boot-host.sh: starts systemd as init, with the units on the host's disk and only this machine's targets.
# systemd cannot change global kernel state. sshd runs outside systemd, so that it is ready as early as on other hosts.
mkdir -p /run/empty /run/targets /home/units
cp /lib/systemd/system/*.target /run/targets
mount --bind /run/targets /lib/systemd/system
mount --bind /run/empty /lib/systemd/system-generators
mount --bind /home/units /etc/systemd/system
rm -rf /run/systemd
for folder in /proc/sys /sys; do mount --rbind "$folder" "$folder" && mount -o remount,bind,ro "$folder"; done
if [ -d /sys/fs/cgroup/systemd ]; then
  umount -R /sys/fs/cgroup
  mount -t tmpfs -o mode=755 cgroups /sys/fs/cgroup
  mkdir /sys/fs/cgroup/systemd
  mount -t cgroup -o none,name=systemd cgroup /sys/fs/cgroup/systemd
else
  umount -R /sys/fs/cgroup
  mount -t cgroup2 cgroup /sys/fs/cgroup
fi
/usr/sbin/sshd -D -e -f /run/sshd_config &
exec env -i container=test PATH=/usr/sbin:/usr/bin:/sbin:/bin /lib/systemd/systemd --unit=multi-user.target
