/**
 * Writes src/software/conda/pinned-packages.json with the newest packages that run on glibc 2.17. It needs micromamba.
 * `node scripts/run.mjs scripts/dependencies/pin-packages.ts [SET…]` renews only the named sets.
 * Afterwards, run `npm run soak -- pinned-packages`.
 */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { must } from "../../src/platform/base/index.ts";
import type { PackageSet } from "../../src/software/conda/index.ts";

interface Recipe extends Pick<PackageSet, "name" | "trial"> {
  readonly product: string;
  /** The packages for each system. The first one gives the set its version. */
  readonly specs: Readonly<Record<string, string>>;
  /** True means that the dependencies that nodes use are pinned, too. Default: only the named packages. */
  readonly withDependencies?: boolean;
}

interface SolvedPackage {
  readonly name: string;
  readonly version: string;
  readonly subdir: string;
  readonly fn: string;
  readonly size: number;
  readonly sha256: string;
}

const cpp = "libstdcxx libgcc";
const tools = "bash coreutils findutils gawk grep gzip procps-ng sed tar";
/** Dependencies needed only for compilers, GUIs and installing other packages. */
const unusedDependency =
  /^(?:kernel-headers_.+|ld_impl_.+|zstd|libgomp|_openmp_mutex|libpython|tk|pip|setuptools|wheel|packaging)$/;
const openJdk = { product: "OpenJDK", trial: ["bin/java", "-version"] };

const recipes: readonly Recipe[] = [
  {
    name: "libraries",
    product: "glibc",
    trial: [],
    specs: { "linux-x64": `sysroot_linux-64=2.28 ${cpp}`, "linux-arm64": `sysroot_linux-aarch64=2.28 ${cpp}` },
  },
  {
    name: "image",
    product: "Python",
    trial: [],
    specs: { "linux-x64": `python=3.12 sysroot_linux-64=2.28 ${cpp} ${tools}` },
    withDependencies: true,
  },
  // A JDK's other dependencies are for GUIs, fonts and sound.
  {
    name: "jdk",
    ...openJdk,
    specs: { "linux-x64": `openjdk=17 libzlib ${cpp}`, "win32-x64": "openjdk=17 vc14_runtime" },
  },
  { name: "jdk25", ...openJdk, specs: { "linux-x64": `openjdk=25 libzlib ${cpp}` } },
  {
    name: "redis",
    product: "Redis",
    trial: ["bin/redis-server", "--version"],
    specs: { "linux-x64": "redis-server openssl" },
  },
  // MySQL 8 is not used, because it rejects the old drivers and arbitrary passwords of course projects.
  {
    name: "mysql",
    product: "MySQL",
    trial: ["bin/mysqld", "--no-defaults", "--version"],
    specs: { "linux-x64": `mysql=5.7 libxcrypt1 ncurses ${cpp}` },
  },
];

const platforms: Readonly<Record<string, string>> = {
  "linux-x64": "linux-64",
  "linux-arm64": "linux-aarch64",
  "win32-x64": "win-64",
};

const file = join(import.meta.dirname, "../../src/software/conda/pinned-packages.json");
const renewed = process.argv.slice(2);
const sets = recipes.flatMap((recipe) =>
  renewed.length === 0 || renewed.includes(recipe.name)
    ? Object.entries(recipe.specs).map(([system, specs]) => pinSet(recipe, system, specs.split(" ")))
    : (JSON.parse(readFileSync(file, "utf8")) as PackageSet[]).filter(({ name }) => name === recipe.name),
);
writeFileSync(file, `${JSON.stringify(sets, null, 2)}\n`);

function pinSet({ name, product, trial, withDependencies }: Recipe, system: string, specs: string[]): PackageSet {
  const solved = solve(system, specs);
  const named = specs.map((spec) =>
    must(
      solved.find((one) => one.name === spec.split("=")[0]),
      spec,
    ),
  );
  const { version } = must(named[0], name);
  const packages = (withDependencies ? solved.filter((one) => !unusedDependency.test(one.name)) : named).map(
    ({ subdir, fn, size, sha256 }) => ({
      file: `${subdir}/${fn}`,
      bytes: size,
      sha256,
    }),
  );
  return {
    name,
    system,
    title: `${product} ${version}`,
    folderName: `${product.toLowerCase()}-${version}`,
    trial,
    packages,
  };
}

function solve(system: string, specs: readonly string[]): SolvedPackage[] {
  const place = ["--prefix", join(tmpdir(), "storm-lab-pin"), "--platform", must(platforms[system], system)];
  const args = ["create", "--dry-run", "--json", "--yes", ...place, "--override-channels", "-c", "conda-forge"];
  // A set that brings its own C library needs none from the machine.
  const glibc = specs.some((spec) => spec.startsWith("sysroot")) ? "2.28" : "2.17";
  const env = { ...process.env, CONDA_OVERRIDE_GLIBC: glibc };
  return JSON.parse(execFileSync("micromamba", [...args, ...specs], { encoding: "utf8", env })).actions.LINK;
}
