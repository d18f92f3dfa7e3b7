/**
 * Reads how this user's Maven reaches Maven Central.
 * Source: Maven's Settings Reference, and its guide to mirror settings.
 */

import { dirname } from "../../platform/base/paths.ts";
import { wildcardsToRegExp } from "../../platform/base/wildcards.ts";
import { findProgram, ignoreDenied, type Runtime } from "../../runtime/index.ts";
import {
  findXml,
  isXmlProblem,
  mavenFileError,
  parseXml,
  readXmlText,
  type XmlElement,
  type XmlProblem,
} from "./xml.ts";

export interface MavenSettings {
  /** The folder in which Maven keeps what it has downloaded. */
  readonly localRepository: string;
  /** Maven Central or its mirror, without a slash at the end. */
  readonly url: string;
  /** `USER:PASSWORD` for `url`. Null means that it needs none. */
  readonly login: string | null;
  /** The proxy for `url`, or null if none is configured. */
  readonly proxy: { readonly address: string; readonly login: string | null } | null;
}

/** A settings.xml that Maven refuses. */
export interface BrokenSettings extends XmlProblem {
  readonly path: string;
}

/** Tags that Maven allows only once within their parent element. */
const singleTags = {
  settings: ["localRepository", "mirrors", "proxies", "servers", "profiles", "activeProfiles", "pluginGroups"],
  mirror: ["id", "mirrorOf", "name", "url"],
  proxy: ["id", "active", "protocol", "host", "port", "username", "password", "nonProxyHosts"],
  server: ["id", "username", "password"],
} as const;

const unreadable: XmlProblem = { line: 1, why: { en: "it cannot be read", zh: "无法读取" } };

/** Reads the user's and the installation's Maven settings. Throws SL-MAVEN-FILE. */
export async function readMavenSettings(runtime: Runtime): Promise<MavenSettings> {
  const { roots, broken } = await readSettingsFiles(runtime);
  if (broken[0] !== undefined) throw mavenFileError(broken[0].path, broken[0]);
  const { environment } = runtime.processes;
  // Maven reads this variable from 3.10 on.
  return chooseSettings(roots, environment, environment.MAVEN_REPO_CENTRAL || (await findMavenCentral()));
}

export async function findBrokenMavenSettings(runtime: Runtime): Promise<BrokenSettings[]> {
  return (await readSettingsFiles(runtime)).broken;
}

/** Derives Maven Central's URL from an artifact URL, because the library does not export it. Makes no request. */
async function findMavenCentral(): Promise<string> {
  const { default: library } = await import("mvn-artifact-url");
  const artifact = { groupId: "group", artifactId: "artifact", version: "1" };
  const url = await library.default(artifact);
  const path = await library.default(artifact, "/");
  return url.slice(0, -path.length);
}

async function readSettingsFiles(runtime: Runtime): Promise<{ roots: XmlElement[]; broken: BrokenSettings[] }> {
  const roots: XmlElement[] = [];
  const broken: BrokenSettings[] = [];
  for (const path of await listSettingsPaths(runtime)) {
    if ((await runtime.fs.stat(path).catch((error: unknown) => ignoreDenied(error, null))) === null) continue;
    // Best effort: the file is then reported as broken.
    const parsed = await runtime.fs.readFile(path).then(parseXml, () => unreadable);
    const problem = isXmlProblem(parsed) ? parsed : findMistake(parsed);
    if (problem !== undefined) broken.push({ path, ...problem });
    else if (!isXmlProblem(parsed)) roots.push(parsed);
  }
  return { roots, broken };
}

/** Finds mistakes that Maven rejects in the elements that we read. Unknown tags are only warnings in Maven. */
function findMistake(root: XmlElement): XmlProblem | undefined {
  const mirrors = findXml(root, "mirrors", "mirror");
  const proxies = findXml(root, "proxies", "proxy");
  return [
    ...findRepeatedTags(root, singleTags.settings),
    ...mirrors.flatMap((mirror) => findRepeatedTags(mirror, singleTags.mirror)),
    ...proxies.flatMap((proxy) => findRepeatedTags(proxy, singleTags.proxy)),
    ...findXml(root, "servers", "server").flatMap((server) => findRepeatedTags(server, singleTags.server)),
    ...mirrors.flatMap((mirror) => findMissingTags(mirror, ["url", "mirrorOf"])),
    ...proxies.flatMap((proxy) => findMissingTags(proxy, ["host"])),
  ][0];
}

function findRepeatedTags(parent: XmlElement, names: readonly string[]): XmlProblem[] {
  return names
    .flatMap((name) => findXml(parent, name).slice(1))
    .map(({ name, line }) => ({
      line,
      why: { en: `<${parent.name}> contains more than one <${name}>`, zh: `<${parent.name}> 里出现了第二个 <${name}>` },
    }));
}

function findMissingTags(parent: XmlElement, names: readonly string[]): XmlProblem[] {
  return names
    .filter((name) => !readXmlText(parent, name))
    .map((name) => ({
      line: parent.line,
      why: { en: `<${parent.name}> is missing <${name}>`, zh: `<${parent.name}> 里缺少 <${name}>` },
    }));
}

/** Lists the user's settings file, then the Maven installation's, where many guides configure the mirror. */
async function listSettingsPaths({ fs, processes }: Runtime): Promise<string[]> {
  const { environment } = processes;
  const onPath = await findProgram(fs, environment, "mvn");
  const mvn = onPath === null ? null : await fs.realPath(onPath);
  const installed = mvn === null ? (environment.MAVEN_HOME ?? environment.M2_HOME) : dirname(dirname(mvn));
  const paths = [`${environment.HOME}/.m2/settings.xml`];
  // Homebrew's mvn is a script beside the folder libexec.
  if (installed !== undefined) paths.push(`${installed}/conf/settings.xml`, `${installed}/libexec/conf/settings.xml`);
  return paths;
}

/** Merges the parsed settings files in `roots`, which are in order of precedence. */
function chooseSettings(
  roots: readonly XmlElement[],
  environment: Readonly<Record<string, string>>,
  mavenCentral: string,
): MavenSettings {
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
  const server = findAll("servers", "server").find((each) =>
    [read(each, "id"), ...findXml(each, "aliases", "alias").map((alias) => read(alias))].includes(
      read(mirror, "id") ?? "central",
    ),
  );
  const host = URL.parse(url)?.hostname ?? "";
  const proxy = findAll("proxies", "proxy").find(
    (each) =>
      read(each, "active") !== "false" &&
      !(read(each, "nonProxyHosts") ?? "")
        .split(/[|,]/)
        .some((pattern) => wildcardsToRegExp(pattern.trim(), "i").test(host)),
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
