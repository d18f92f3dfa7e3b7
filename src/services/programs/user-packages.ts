/** Lets a user without root have Redis and MySQL, each in a folder below STORM_LAB_HOME/packages. */

import { quoteTypedArg } from "../../platform/base/index.ts";
import { join } from "../../platform/base/paths.ts";
import { type FileSystem, findProgram, getLabHome, listFolderIfExists, type Runtime } from "../../runtime/index.ts";
import { installMark, type PackageSet } from "../../tools/conda/index.ts";

/**
 * This serves systems without pinned servers, such as Debian on ARM64.
 * apt keeps its lists in a folder of the user's, since only root may refresh those of the system.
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
# The system's hooks would write to folders of root.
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

/** The folder of the pinned MySQL begins with this. MySQL 8 would accept no connection with storm-lab's options. */
export const pinnedMysqlPrefix = "mysql-5.7.";

export function getPackagesFolder(labHome = getLabHome()): string {
  return `${labHome}/packages`;
}

export function getServerFolder(labHome: string, { folderName }: PackageSet): string {
  return `${getPackagesFolder(labHome)}/${folderName}`;
}

/** Returns the folders with the programs that the user has installed without root or an administrator. */
export async function listUserProgramFolders({ fs, processes }: Runtime): Promise<string[]> {
  // winget adds its folder to PATH, but only for terminals that are opened later.
  const { LOCALAPPDATA: data } = processes.environment;
  const ofWinget = data === undefined ? [] : await listSubfolders(fs, join(data, "Microsoft/WinGet/Packages"));
  const packages = [
    ...(await listSubfolders(fs, getPackagesFolder())),
    ...ofWinget.filter((path) => path.includes("redis-windows")),
  ];
  // Windows unpacks an archive into a folder of its name, so the archive's own folder is one level deeper.
  const below = (await Promise.all(packages.map((folder) => listSubfolders(fs, folder)))).flat();
  const found = new Set<string>();
  // storm-lab has installed a pinned server because the others were unsuitable, so that comes first.
  for (const folder of packages) if ((await fs.stat(`${folder}/${installMark}`)) !== null) found.add(`${folder}/bin`);
  for (const PATH of [...packages, ...below, ...below.map((folder) => `${folder}/bin`)])
    for (const server of ["redis-server", "mariadbd", "mysqld"])
      if ((await findProgram(fs, { PATH }, server)) !== null) found.add(PATH);
  return [...found];
}

/** Writes the script, and returns the command line that unpacks these packages with it. */
export async function prepareUnpackCommand({ fs }: Runtime, packages: readonly string[]): Promise<string> {
  const script = `${getPackagesFolder()}/unpack-debs.sh`;
  await fs.makeDirectory(getPackagesFolder(), 0o700);
  await fs.writeFile(script, Buffer.from(unpackDebsScript));
  return ["sh", quoteTypedArg(script), ...packages].join(" ");
}

async function listSubfolders(fs: FileSystem, parent: string): Promise<string[]> {
  // A hidden folder is still being unpacked. In reverse order, a newer version comes first.
  const names = (await listFolderIfExists(fs, parent)).filter((name) => !name.startsWith(".")).toReversed();
  const paths = names.map((name) => `${parent}/${name}`);
  const stats = await Promise.all(paths.map((path) => fs.stat(path)));
  return paths.filter((_, index) => stats[index]?.kind === "directory");
}
