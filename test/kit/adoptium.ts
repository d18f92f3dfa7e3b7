/** Plays Adoptium's API, its downloads and a mirror, with the archives of a folder. */
import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { once } from "node:events";
import { readdirSync, readFileSync, realpathSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { basename, dirname, join } from "node:path";
import { startProcess, waitForOutput } from "./process.ts";
import { timeouts } from "./timeouts.ts";

/** The API gives the checksums that the files have now. The mirror is `/Adoptium`. */
export function createAdoptiumHandler(folder: string): RequestListener {
  const assets = readdirSync(folder).map((name) => {
    const bytes = readFileSync(join(folder, name));
    const [, architecture, os] = name.split("_");
    return { architecture, os, name, checksum: hash("sha256", bytes), size: bytes.length };
  });
  return (request, response) => {
    const { origin, pathname, searchParams } = new URL(request.url ?? "", `http://${request.headers.host}`);
    if (pathname === "/v3/assets/latest/17/hotspot" && searchParams.get("image_type") === "jdk") {
      const found = assets
        .filter(
          ({ architecture, os }) => architecture === searchParams.get("architecture") && os === searchParams.get("os"),
        )
        .map((asset) => ({ binary: { package: { ...asset, link: `${origin}/releases/${asset.name}` } } }));
      return response.end(JSON.stringify(found));
    }
    const asset = assets.find(({ architecture, os, name }) =>
      [`/releases/${name}`, `/Adoptium/17/jdk/${architecture}/${os}/${name}`].includes(pathname),
    );
    return asset === undefined ? response.writeHead(404).end() : response.end(readFileSync(join(folder, asset.name)));
  };
}

/** Serves on loopback. `paths` lists what was asked for. */
export async function serveAdoptium(folder: string) {
  const paths: string[] = [];
  const server = createServer(createAdoptiumHandler(folder)).on("request", ({ url = "" }) => paths.push(url));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { url, paths, [Symbol.asyncDispose]: () => server[Symbol.asyncDispose]() };
}

/** Packs the JDK of this Linux machine into the folder, under a name of Temurin's. */
export async function packLocalJdk(folder: string): Promise<void> {
  const home = dirname(dirname(realpathSync(execFileSync("which", ["javac"], { encoding: "utf8" }).trim())));
  const name = `OpenJDK17U-jdk_${process.arch === "arm64" ? "aarch64" : "x64"}_linux_hotspot_17.0.6_10.tar.gz`;
  // Debian's JDK has links to files elsewhere, and to packages that need not be installed.
  const unneeded = ["jmods", "src.zip", "docs", "libatk-wrapper.so"].map((each) => `--exclude=${each}`);
  const args = ["-chf", join(folder, name), "-I", "gzip -1", ...unneeded, "-C", dirname(home), basename(home)];
  await waitForOutput(startProcess("tar", args), timeouts.job);
}
