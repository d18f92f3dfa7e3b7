/** Fakes Adoptium's API, its download server and a mirror. It serves the archives in a local folder. */
import { hash } from "node:crypto";
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";

/** Creates a handler whose API serves the files' current checksums. The mirror is at `/Adoptium`. */
function createAdoptiumHandler(folder: string): RequestListener {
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

/** Starts the fake server on loopback. `paths` records the requested paths. */
export async function serveAdoptium(folder: string) {
  const paths: string[] = [];
  const server = createServer(createAdoptiumHandler(folder)).on("request", ({ url = "" }) => paths.push(url));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { url, paths, [Symbol.asyncDispose]: () => server[Symbol.asyncDispose]() };
}
