/**
 * The format of the executable for Linux: a shell script of a fixed length, the payload, and a gzip stream per file.
 * The script's second line is a comment with the table of contents. scripts/binary/wrap.ts writes it
 * (docs/design/packaging.md).
 */

export interface ExecutableHeader {
  /** The target architecture, as `uname -m` prints it. */
  readonly processor: string;
  /** Identifies the content. `FILE` runs from the folder `FILE.d/DIGEST`, and unpacks nothing if that exists. */
  readonly digest: string;
  /** `offset` and `length` are in bytes, and locate the compressed file. */
  readonly files: readonly { readonly path: string; readonly offset: number; readonly length: number }[];
}

export const executableFormat = {
  /** The option for Node that the launcher adds for brief commands. They end before this young generation is full. */
  briefCommandFlag: "--min-semi-space-size=16",
  scriptBytes: 8192,
  /** The header follows as one line of JSON. */
  prefix: "#!/bin/sh\n# storm-lab ",
  /** Node, under the name that `ps` should show. */
  program: "storm-lab",
  /** Unpacks the payload, and starts it. All other files are in `lib/`. */
  startScript: "start.cjs",
  /** glibc's dynamic loader. It is named `storm-lab`, because `ps` and `top` show its name as the process name. */
  loader: "lib/storm-lab",
  /** The loader's options. They are arguments instead of environment variables, so children do not inherit them. */
  loaderOptions: "--inhibit-cache --library-path '$ORIGIN/lib'",
  /** The fallback folder in the user's cache, for when `FILE.d` cannot be used. */
  cacheFolder: "storm-lab/program",
} as const;

/** Parses the header from the file's first bytes. Returns null for another kind of file, or a corrupt header. */
export function parseExecutableHeader(start: Uint8Array): ExecutableHeader | null {
  const { prefix, scriptBytes } = executableFormat;
  const script = new TextDecoder().decode(start.subarray(0, scriptBytes));
  if (!script.startsWith(prefix)) return null;
  try {
    return JSON.parse(script.slice(prefix.length, script.indexOf("\n", prefix.length))) as ExecutableHeader;
  } catch {
    return null;
  }
}

/** True if an executable with these files carries the libraries for older systems. */
export function hasLibraries(files: ExecutableHeader["files"]): boolean {
  return files.some(({ path }) => path === executableFormat.loader);
}
