/**
 * Makes a systemd unit that keeps a host's part of a cluster running, also after the host has booted.
 * It needs systemd and a login as root. The unit runs the host's own keep-running.sh and stop-all.sh.
 */
import { getKeepRunningPath } from "../cluster/keep-running-script.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import type { Action } from "../plan/actions.ts";
import type { Host } from "../site/host.ts";

/** Returns nothing when there is no systemd, when the user may not change its units, or when the unit is right. */
export async function planService(
  host: Host,
  { spec, folder }: ClusterLayout,
  is: "there" | "gone",
): Promise<Action[]> {
  const unit = `storm-lab-${spec.name}.service`;
  const { code, stdout } = await host.run(["sh", "-c", inspectScript, "sh", unit]);
  const text = is === "there" ? buildSystemdUnit(spec.name, folder) : "";
  if (code !== 0 || stdout === text) return [];
  return [{ kind: "service", unit, text }];
}

/** Returns null when done, or the reason why not. The cluster runs in any case. */
export async function changeService(
  host: Host,
  { unit, text }: Extract<Action, { readonly kind: "service" }>,
): Promise<string | null> {
  const { code, stderr } = await host.run(["sh", "-c", text === "" ? removeScript : installScript, "sh", unit], {
    input: text,
  });
  return code === 0 ? null : (stderr.trim().split("\n")[0] ?? "");
}

/**
 * systemd ends only the script; stop-all.sh then ends the daemons in their order, also those that `up` has started.
 * A worker that runs out of memory must not end the unit. Source: systemd.service(5), systemd.kill(5).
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
/** The unit may be active with another text, so it is restarted. */
const installScript = `cat >"/etc/systemd/system/$1" && systemctl daemon-reload &&
systemctl enable --quiet "$1" && systemctl restart "$1"`;
/** The daemons end with the unit. */
const removeScript = `systemctl disable --now --quiet "$1"
rm -f "/etc/systemd/system/$1" && systemctl daemon-reload`;
