/** Installs Redis and MySQL without root, each in a folder under STORM_LAB_HOME/packages. */

import { quoteTypedArg } from "../../platform/base/index.ts";
import { getLabHome, type Runtime } from "../../runtime/index.ts";
import type { PackageSet } from "../../software/conda/index.ts";

/**
 * Unpacks Debian packages on systems without pinned servers, such as Debian on ARM64. apt keeps its lists in a folder
 * of the user's, since only root may refresh those of the system.
 */
const unpackDebsScript = `#!/bin/sh
# Unpacks the named packages of Debian or Ubuntu into the folder "debian" beside this file, with the libraries that the
# system lacks. apt takes them from the system's sources, and checks their signatures. It needs no root.
set -eu
folder=$(CDPATH= cd -- "$(dirname -- "$0")" && pwd)/debian
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 1' HUP INT TERM
mkdir -p "$work/lists/partial" "$work/archives/partial" "$folder/root" "$folder/bin"
# The system's hooks would write to folders owned by root.
printf '#clear APT::Update::%s;\\n' Pre-Invoke Post-Invoke Post-Invoke-Success >"$work/apt.conf"
run_apt() { "$@" -c "$work/apt.conf" -o Dir::State::Lists="$work/lists" -o Dir::Cache="$work" -o Debug::NoLocking=1; }
# One broken source does not matter while another has the packages.
run_apt apt-get update || true
# In older systems, the names of MariaDB's packages end with its version.
run_apt apt-cache pkgnames | sort >"$work/names"
packages=$(for name; do grep -m 1 -Ex "$name(-[0-9.]+)?" "$work/names" || echo "$name"; done)
run_apt apt-get install --download-only --reinstall --no-install-recommends --yes $packages
for deb in "$work"/archives/*.deb; do dpkg-deb --extract "$deb" "$folder/root"; done
write_starter() {
  [ -e "$folder/root/usr/$1/$2" ] || return 0
  cat >"$folder/bin/$2" <<END
#!/bin/sh
root=\\\${0%/*}/../root
for lib in "\\$root"/lib/*-linux-* "\\$root"/usr/lib/*-linux-*; do
  export LD_LIBRARY_PATH="\\$lib\\\${LD_LIBRARY_PATH:+:\\$LD_LIBRARY_PATH}"
done
exec "\\$root/usr/$1/$2" "\\$@" \${3:-}
END
  chmod +x "$folder/bin/$2"
  "$folder/bin/$2" --version
}
write_starter bin redis-server
write_starter bin redis-cli
write_starter bin mariadb
write_starter sbin mariadbd '--basedir="$root/usr"'
`;

export function getPackagesFolder(labHome = getLabHome()): string {
  return `${labHome}/packages`;
}

export function getServerFolder(labHome: string, { folderName }: PackageSet): string {
  return `${getPackagesFolder(labHome)}/${folderName}`;
}

/** Writes the script, and returns the command line that unpacks these packages with it. */
export async function prepareUnpackCommand({ fs }: Runtime, packages: readonly string[]): Promise<string> {
  const script = `${getPackagesFolder()}/unpack-debs.sh`;
  await fs.makeDirectory(getPackagesFolder(), 0o700);
  await fs.writeFile(script, Buffer.from(unpackDebsScript));
  return ["sh", quoteTypedArg(script), ...packages].join(" ");
}
