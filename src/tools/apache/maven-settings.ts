/** Reads how this user's Maven reaches Maven Central. Source: Maven's Settings Reference, and its guide to mirror settings. */
import { dirname } from "../../platform/base/paths.ts";
import { findProgram, type Runtime, readTextIfExists } from "../../runtime/index.ts";
import { findXml, parseXml, readXmlText, type XmlElement } from "./xml.ts";

export interface MavenSettings {
  /** The folder in which Maven keeps what it has downloaded. */
  readonly localRepository: string;
  /** Maven Central or its mirror, without a slash at the end. */
  readonly url: string;
  /** `USER:PASSWORD` for `url`. Null: it needs none. */
  readonly login: string | null;
  /** Null: the settings name none for `url`. */
  readonly proxy: { readonly address: string; readonly login: string | null } | null;
}

const mavenCentral = "https://repo.maven.apache.org/maven2";

/** The user's settings come before those of the Maven that is installed, where many guides put the mirror. */
export async function readMavenSettings({ fs, processes }: Runtime): Promise<MavenSettings> {
  const { environment } = processes;
  const onPath = await findProgram(fs, environment, "mvn");
  const mvn = onPath === null ? null : await fs.realPath(onPath);
  const installed = mvn === null ? (environment.MAVEN_HOME ?? environment.M2_HOME) : dirname(dirname(mvn));
  const paths = [`${environment.HOME}/.m2/settings.xml`];
  // Homebrew's mvn is a script beside the folder libexec.
  if (installed !== undefined) paths.push(`${installed}/conf/settings.xml`, `${installed}/libexec/conf/settings.xml`);
  const texts = await Promise.all(paths.map((path) => readTextIfExists(fs, path).catch(() => null)));
  return parseMavenSettings(
    texts.filter((text) => text !== null),
    environment,
  );
}

/** `texts`: the files, the most important first. */
function parseMavenSettings(texts: readonly string[], environment: Readonly<Record<string, string>>): MavenSettings {
  const roots = texts.map(parseXml);
  const findAll = (...path: string[]) => roots.flatMap((root) => findXml(root, ...path));
  const read = (element: XmlElement | undefined, ...path: string[]) =>
    (element && readXmlText(element, ...path))?.replace(
      /\$\{(?:env\.(\w+)|user\.home)\}/g,
      (whole, name: string | undefined) => environment[name ?? "HOME"] ?? whole,
    ) || undefined;
  const readLogin = (element: XmlElement | undefined) =>
    read(element, "username") === undefined ? null : `${read(element, "username")}:${read(element, "password") ?? ""}`;
  const mirrors = findAll("mirrors", "mirror");
  const mirror =
    mirrors.find((each) => read(each, "mirrorOf") === "central") ??
    mirrors.find((each) => mirrorsCentral(read(each, "mirrorOf") ?? ""));
  const url = (read(mirror, "url") ?? mavenCentral).replace(/\/+$/, "");
  const server = findAll("servers", "server").find((each) => read(each, "id") === (read(mirror, "id") ?? "central"));
  const host = URL.parse(url)?.hostname ?? "";
  const proxy = findAll("proxies", "proxy").find(
    (each) =>
      read(each, "active") !== "false" &&
      !(read(each, "nonProxyHosts") ?? "").split(/[|,]/).some((pattern) => matchesHost(pattern, host)),
  );
  return {
    localRepository: read(findAll("localRepository")[0]) ?? `${environment.HOME}/.m2/repository`,
    url,
    login: readLogin(server),
    proxy:
      proxy === undefined
        ? null
        : { address: `${read(proxy, "host")}:${read(proxy, "port") ?? 8080}`, login: readLogin(proxy) },
  };
}

function mirrorsCentral(mirrorOf: string): boolean {
  const patterns = mirrorOf.split(",").map((pattern) => pattern.trim());
  return !patterns.includes("!central") && patterns.some((pattern) => ["*", "external:*", "central"].includes(pattern));
}

function matchesHost(pattern: string, host: string): boolean {
  return new RegExp(
    `^${pattern
      .trim()
      .replace(/[^\w*-]/g, "\\$&")
      .replaceAll("*", ".*")}$`,
    "i",
  ).test(host);
}
