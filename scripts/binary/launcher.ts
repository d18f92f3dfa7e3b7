/**
 * The shell script at the start of the executable for Linux. The first start unpacks Node and start.ts; later
 * starts only replace the shell with them. It needs a POSIX shell, coreutils or BusyBox, and gzip.
 */
import { exitCodes } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { type ExecutableHeader, executableFormat, hasLibraries } from "../../src/software/index.ts";

const { prefix, program, startScript, loader, loaderOptions, cacheFolder, briefCommandFlag } = executableFormat;
/** An empty file which records that the system's own libraries work. */
const marker = "system-libraries";
/** Node, its libraries, all parts of the payload and the code cache, rounded up. */
const unpackedMb = 250;
/** Commands that mostly load code. Nearly all of it stays alive, so collecting garbage only costs time. */
const briefCommands = ["status", "list", "ps"];

/**
 * Returns the launcher script. To leave the user's environment intact, the script exports only one variable,
 * which start.ts removes. It forks only to unpack or to resolve a symbolic link.
 *
 * The program is normally unpacked into `FILE.d` next to the executable. In a sticky folder such as /tmp, another user
 * could have created `FILE.d`, so the user's cache folder is used instead.
 */
export function formatLauncher(header: ExecutableHeader): string {
  const { digest, files } = header;
  const test = (paths: string[]) => paths.map((path) => `[ -x "$1/${path}" ]`).join(" && ");
  const libraries = new Set([loader, ...files.map(({ path }) => path).filter(isLibrary)]);
  const run = (folder: string) => `STORM_LAB_UNPACKED=${folder}/${digest}; run "$@"`;
  const cache = `\${XDG_CACHE_HOME:-$HOME/.cache}/${cacheFolder}`;
  return `${prefix}${JSON.stringify(header)}
case $0 in /*) STORM_LAB_SELF=$0 ;; *) STORM_LAB_SELF=$PWD/\${0#./} ;; esac
[ ! -L "$0" ] || STORM_LAB_SELF=$(PATH=$PATH:/usr/bin:/bin; readlink -f "$STORM_LAB_SELF")
export STORM_LAB_SELF
case $1 in
  --node-options=*) STORM_LAB_FLAGS=\${1#*=}; shift ;;
  ${briefCommands.join("|")}) STORM_LAB_FLAGS=${briefCommandFlag} ;;
  *) STORM_LAB_FLAGS= ;;
esac
is_complete() { ${test([program, startScript])} && { [ -e "$1/${marker}" ] || { ${test([...libraries])}; }; }; }
run() {
  is_complete "$STORM_LAB_UNPACKED" || return
  set -- "$STORM_LAB_UNPACKED/${program}" $STORM_LAB_FLAGS "$STORM_LAB_UNPACKED/${startScript}" "$@"
  [ ! -e "$STORM_LAB_UNPACKED/${marker}" ] || exec "$@"
  exec "$STORM_LAB_UNPACKED/${loader}" ${loaderOptions} "$@"
}
[ -k "\${STORM_LAB_SELF%/*}/" ] || { ${run("$STORM_LAB_SELF.d")}; }
[ ! -O "${cache}" ] || { ${run(cache)}; }
${formatUnpack(header)}
${formatRemoveUnused(digest)}
choose() (
  self=$STORM_LAB_SELF cache=${cache} PATH=$PATH:/usr/bin:/bin
  unset NODE_OPTIONS LD_LIBRARY_PATH
  if [ ! -k "\${self%/*}/" ] && problem=$(unpack "$self.d" 2>&1); then remove_unused; echo "$self.d"; exit; fi
  is_own() { [ -O "$1" ] || { echo "$1 belongs to another user"; false; }; }
  problem=$(umask 077; mkdir -p "$cache" 2>&1 && is_own "$cache" && unpack "$cache" 2>&1) && { echo "$cache"; exit; }
  status=$? problem=$(printf '%s\\n' "$problem" | grep -m 1 .)
  rmdir "$cache" 2>/dev/null
  exec >&2
${formatErrors(header)}
)
STORM_LAB_UNPACKED=$(choose </dev/null) || exit
${run("$STORM_LAB_UNPACKED")}
exit ${exitCodes.preflight}
`;
}

function isLibrary(path: string): boolean {
  return path.startsWith("lib/");
}

/** Exit codes of `unpack`. Any other means that the folder is unusable. */
const failures = { damaged: 20, system: 21 };

/**
 * Returns the shell function `unpack FOLDER`, which moves whole files into `FOLDER/DIGEST`. Its lock only avoids
 * duplicate work and helps to detect abandoned folders. The bundled libraries are unpacked only if the system's
 * libraries are incompatible.
 */
function formatUnpack({ digest, processor, files }: ExecutableHeader): string {
  const extract = (areLibraries: boolean) =>
    files
      .filter(({ path }) => isLibrary(path) === areLibraries)
      .map(({ path, offset, length }) => `extract ${path} ${offset + 1} ${length}`);
  const libraries = extract(true);
  const retry =
    libraries.length === 0
      ? [`"$new/${program}" -e 0 || exit ${failures.system}`]
      : [
          'mkdir "$new/lib" || exit',
          ...libraries,
          `"$new/${loader}" ${loaderOptions} "$new/${program}" -e 0 || exit ${failures.system}`,
        ];
  return `slice() { tail -c +"$1" "$self" 2>/dev/null | head -c "$2" 2>/dev/null; }
extract() {
  slice "$2" "$3" | gzip -d >"$new/$1" && chmod 755 "$new/$1" && return
  command -v gzip >/dev/null && ! slice "$2" "$3" | gzip -t && exit ${failures.damaged}
  exit 1
}
unpack() (
  [ "$(uname -sm)" = "Linux ${processor}" ] || { uname -sm; exit ${failures.system}; }
  umask 022
  folder=$1
  mkdir -p "$folder" && exec 9<"$folder" || exit
  flock -w 120 9 2>/dev/null && locked=true || locked=false
  ! is_complete "$folder/${digest}" || exit 0
  if $locked; then rm -rf "$folder"/unfinished.*; fi
  new=$(mktemp -d "$folder/unfinished.XXXXXX") || exit
  trap 'rm -rf "$new"; rmdir "$folder" 2>/dev/null' EXIT
  trap 'exit 1' HUP INT TERM
  ${extract(false).join("; ")}
  [ -x "$new/${program}" ] || { echo "$folder: noexec"; exit 1; }
  if "$new/${program}" -e 0 >/dev/null 2>&1; then : >"$new/${marker}"; else
    ${retry.join("\n    ")}
  fi
  sync "$new"/* "$new"/lib/* 2>/dev/null
  for file in "$new"/lib/* "$new"/*; do
    target=$folder/${digest}\${file#"$new"}
    [ ! -f "$file" ] || { mkdir -p "\${target%/*}" && mv -f "$file" "$target"; } || exit
  done
)`;
}

/**
 * Returns shell code that removes unused folders. Folders in use are kept, because libraries load lazily. The cache is
 * not cleaned, because several executables share it.
 */
function formatRemoveUnused(digest: string): string {
  return `remove_unused() {
  for old in "$self.d"/${"?".repeat(digest.length)}; do
    [ "$old" = "$self.d/${digest}" ] || grep -qsF ".d/\${old##*/}/" /proc/[0-9]*/cmdline || rm -rf "$old" 2>/dev/null
  done
}`;
}

/** Returns the shell code that prints the launcher's errors. docs/errors.md explains their codes. */
function formatErrors({ processor, files }: ExecutableHeader): string {
  const damaged = formatError(
    "SL-EXECUTABLE-DAMAGED",
    { en: "$self is incomplete or damaged", zh: "$self 不完整或已损坏" },
    { en: "download or copy the file again, in binary mode", zh: "请以二进制方式重新下载或复制这个文件" },
  );
  const system = formatError(
    "SL-EXECUTABLE-SYSTEM",
    {
      en: "storm-lab cannot run on this system ($(uname -srm))",
      zh: "storm-lab 无法在这个系统上运行（$(uname -srm)）",
    },
    hasLibraries(files)
      ? {
          en: `use Linux 3.2 or newer on ${processor}, such as CentOS 7`,
          zh: `请使用 ${processor} 上的 Linux 3.2 或更新版本，例如 CentOS 7`,
        }
      : {
          en: `use Linux on ${processor} with glibc 2.28, libstdc++ and libatomic, or rebuild the file with a network`,
          zh: `请使用带 glibc 2.28、libstdc++ 和 libatomic 的 ${processor} Linux，或联网后重新构建这个文件`,
        },
  );
  const unpack = formatError(
    "SL-EXECUTABLE-UNPACK",
    { en: "storm-lab cannot unpack itself into $self.d or $cache", zh: "storm-lab 无法解压到 $self.d 或 $cache" },
    {
      en:
        `gzip and ${unpackedMb} MB in a writable folder without noexec are required: free up some space, or set ` +
        "XDG_CACHE_HOME to a suitable folder",
      zh: `需要 gzip，以及一个可写、没有 noexec、有 ${unpackedMb} MB 空间的文件夹：请腾出空间，或用 XDG_CACHE_HOME 指定文件夹`,
    },
  );
  return `  say() { case \${STORM_LAB_LANG:-\${LC_ALL:-\${LC_MESSAGES:-$LANG}}} in zh*) shift ;; esac; printf '%s\\n' "$1"; }
  case $status in
    ${failures.damaged}) ${damaged} ;;
    ${failures.system}) ${system}; exit ${exitCodes.unsupported} ;;
    *) ${unpack} ;;
  esac
  exit ${exitCodes.preflight}`;
}

function formatError(code: string, what: Text, hint: Text): string {
  const en = `✗ ${code} ${what.en}\n  why  $problem\n  fix  ${hint.en}`;
  const zh = `✗ ${code} ${what.zh}\n  原因  $problem\n  办法  ${hint.zh}`;
  return `say "${en}" "${zh}"`;
}
