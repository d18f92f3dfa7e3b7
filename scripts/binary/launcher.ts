/**
 * The shell script at the start of the single executable. The first start unpacks the program; later starts only
 * replace the shell with it. It needs a POSIX shell, coreutils or BusyBox, and gzip.
 */
import { exitCodes } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { type ExecutableHeader, executableFormat } from "../../src/tools/index.ts";

const { prefix, program, loader, loaderOptions, cacheFolder } = executableFormat;

/**
 * Returns the launcher script. To leave the user's environment intact, the script sets only two variables outside
 * subshells, and start.ts removes both. It forks only to unpack or to resolve a symbolic link.
 *
 * The program is normally unpacked into `FILE.d` next to the executable. In a sticky folder such as /tmp, another user
 * could have created `FILE.d`, so the user's cache folder is used instead.
 */
export function formatLauncher(header: ExecutableHeader, unpackedBytes: number): string {
  const { digest } = header;
  const run = (folder: string) => `STORM_LAB_UNPACKED=${folder}/${digest}; run "$@"`;
  const cache = `\${XDG_CACHE_HOME:-$HOME/.cache}/${cacheFolder}`;
  return `${prefix}${JSON.stringify(header)}
case $0 in /*) STORM_LAB_SELF=$0 ;; *) STORM_LAB_SELF=$PWD/\${0#./} ;; esac
[ ! -L "$0" ] || STORM_LAB_SELF=$(PATH=$PATH:/usr/bin:/bin; readlink -f "$STORM_LAB_SELF")
export STORM_LAB_SELF STORM_LAB_UNPACKED
run() {
  [ -x "$STORM_LAB_UNPACKED/${program}" ] || return
  [ -e "$STORM_LAB_UNPACKED/${loader}" ] || exec "$STORM_LAB_UNPACKED/${program}" "$@"
  exec "$STORM_LAB_UNPACKED/${loader}" ${loaderOptions} "$STORM_LAB_UNPACKED/${program}" "$@"
}
[ -k "\${STORM_LAB_SELF%/*}/" ] || { ${run("$STORM_LAB_SELF.d")}; }
${run(cache)}
${formatUnpack(header)}
${formatRemoveUnused(digest)}
choose() (
  self=$STORM_LAB_SELF cache=${cache} PATH=$PATH:/usr/bin:/bin
  unset NODE_OPTIONS LD_LIBRARY_PATH
  if [ ! -k "\${self%/*}/" ] && problem=$(unpack "$self.d" 2>&1); then remove_unused; echo "$self.d"; exit; fi
  problem=$(umask 077; mkdir -p "$cache" 2>&1 && unpack "$cache" 2>&1) && { echo "$cache"; exit; }
  status=$? problem=$(printf '%s\\n' "$problem" | grep -m 1 .)
  rmdir "$cache" 2>/dev/null
  exec >&2
${formatErrors(header, unpackedBytes)}
)
STORM_LAB_UNPACKED=$(choose </dev/null) || exit
${run("$STORM_LAB_UNPACKED")}
exit ${exitCodes.preflight}
`;
}

/** Exit codes of `unpack`. Any other means that the folder is unusable. */
const failures = { damaged: 20, system: 21 };

/**
 * Returns the shell function `unpack FOLDER`, which creates `FOLDER/DIGEST` with an atomic rename. Its lock only avoids
 * duplicate work and helps to detect abandoned folders. The bundled libraries are unpacked only if the system's
 * libraries are incompatible.
 */
function formatUnpack({ digest, processor, files }: ExecutableHeader): string {
  const extract = (isProgram: boolean) =>
    files
      .filter(({ path }) => (path === program) === isProgram)
      .map(({ path, offset, length }) => `extract ${path} ${offset + 1} ${length}`);
  const libraries = extract(false);
  const retry =
    libraries.length === 0
      ? [`"$new/${program}" --version || exit ${failures.system}`]
      : [
          'mkdir "$new/lib" || exit',
          ...libraries,
          `"$new/${loader}" ${loaderOptions} "$new/${program}" --version || exit ${failures.system}`,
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
  [ ! -x "$folder/${digest}/${program}" ] || exit 0
  if $locked; then rm -rf "$folder"/unfinished.* "$folder/${digest}"; fi
  work=$(mktemp -d "$folder/unfinished.XXXXXX") || exit
  trap 'rm -rf "$work"; rmdir "$folder" 2>/dev/null' EXIT
  trap 'exit 1' HUP INT TERM
  new=$work/${digest}
  mkdir "$new" || exit
  ${extract(true).join("")}
  [ -x "$new/${program}" ] || { echo "$folder: noexec"; exit 1; }
  if ! "$new/${program}" --version >/dev/null 2>&1; then
    ${retry.join("\n    ")}
  fi
  sync "$new/${program}" "$new"/lib/* 2>/dev/null
  mv "$new" "$folder/" || [ -x "$folder/${digest}/${program}" ]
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

/** Returns the shell code that prints the launcher's errors. scripts/external-errors.ts explains their codes. */
function formatErrors({ processor, files }: ExecutableHeader, unpackedBytes: number): string {
  const megabytes = Math.ceil(unpackedBytes / 1_000_000);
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
    files.some(({ path }) => path === loader)
      ? {
          en: `use Linux 3.2 or newer on ${processor}, such as CentOS 7`,
          zh: `请使用 ${processor} 上的 Linux 3.2 或更新版本，例如 CentOS 7`,
        }
      : {
          en: `use Linux on ${processor} with glibc 2.28 and libstdc++, or build the file again where its libraries can be downloaded`,
          zh: `请使用带 glibc 2.28 和 libstdc++ 的 ${processor} Linux，或在能下载这些库的机器上重新构建这个文件`,
        },
  );
  const unpack = formatError(
    "SL-EXECUTABLE-UNPACK",
    { en: "storm-lab cannot unpack itself into $self.d or $cache", zh: "storm-lab 无法解压到 $self.d 或 $cache" },
    {
      en: `it needs gzip, and ${megabytes} MB in a writable folder without noexec: free some space, or name a folder in XDG_CACHE_HOME`,
      zh: `需要 gzip，以及一个可写、没有 noexec、有 ${megabytes} MB 空间的文件夹：请腾出空间，或用 XDG_CACHE_HOME 指定文件夹`,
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
  const en = `✗ ${code} ${what.en}\n  why  $problem\n  try  ${hint.en}`;
  const zh = `✗ ${code} ${what.zh}\n  原因  $problem\n  办法  ${hint.zh}`;
  return `say "${en}" "${zh}"`;
}
