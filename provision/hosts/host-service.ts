/**
 * Makes a systemd unit that keeps a host's part of a cluster running, also after the host has booted.
 * It needs systemd and a login as root. The unit runs the host's own keep-running.sh and stop-all.sh.
 */

import type { ClusterLayout } from "../cluster/layout.ts";
import { getKeepRunningPath } from "../machine/keep-script.ts";
import type { Action } from "../plan/actions.ts";
import type { Host } from "../site/host.ts";

type ServiceAction = Extract<Action, { readonly kind: "service" }>;

/** Plans changes to the unit. There are none without systemd or permission, or if the unit is up to date. */
export async function planService(
  host: Host,
  { spec, folder }: ClusterLayout,
  is: "there" | "gone",
): Promise<ServiceAction[]> {
  const unit = `storm-lab-${spec.name}.service`;
  const { code, stdout } = await host.run(["sh", "-c", inspectScript, "sh", unit]);
  const text = is === "there" ? buildSystemdUnit(spec.name, folder) : "";
  if (code !== 0 || stdout === text) return [];
  return [{ kind: "service", unit, text }];
}

/** Returns null on success, or else the reason for the failure, which does not stop the cluster. */
export async function changeService(host: Host, { unit, text }: ServiceAction): Promise<string | null> {
  const { code, stderr } = await host.run(["sh", "-c", text === "" ? removeScript : installScript, "sh", unit], {
    input: text,
  });
  return code === 0 ? null : (stderr.trim().split("\n")[0] ?? "");
}

/**
 * Returns the unit file. systemd kills only the script; stop-all.sh then stops all daemons in order, including those
 * started by `up`. A worker that runs out of memory must not stop the unit. Source: systemd.service(5),
 * systemd.kill(5).
 */
function buildSystemdUnit(cluster: string, folder: string): string {
  return `# Keeps this host's part of the cluster ${cluster} running. storm-lab up wrote this file; storm-lab down removes it.
[Unit]
Description=Storm cluster ${cluster}
Wants=network-online.target
After=network-online.target
RequiresMountsFor=${folder}

[Service]
ExecStart=${getKeepRunningPath(folder)}
ExecStopPost=-${folder}/stop-all.sh shutdown
KillMode=process
OOMPolicy=continue
Restart=on-failure
RestartSec=5

[Install]
WantedBy=multi-user.target
`;
}

/** Prints the unit $1, or "inactive" when it exists but systemd does not use it. Source: sd_booted(3). */
const inspectScript = `[ -d /run/systemd/system ] && [ -w /etc/systemd/system ] || exit 1
[ -e "/etc/systemd/system/$1" ] || exit 0
if systemctl is-enabled --quiet "$1" && systemctl is-active --quiet "$1"; then cat "/etc/systemd/system/$1"; else echo inactive; fi`;
/** Installs the unit and restarts it, because an older version may be active. */
const installScript = `cat >"/etc/systemd/system/$1" && systemctl daemon-reload &&
systemctl enable --quiet "$1" && systemctl restart "$1"`;
/** Removes the unit, which also stops the daemons. */
const removeScript = `systemctl disable --now --quiet "$1"
rm -f "/etc/systemd/system/$1" && systemctl daemon-reload`;
