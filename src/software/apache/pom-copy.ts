/**
 * Builds sanitized copies of a project's poms for dependency resolution. Plugins and extensions are removed, so that
 * Maven runs no untrusted code. This code is pure.
 */
import { getPomName } from "./maven.ts";
import {
  type Artifact,
  type ArtifactName,
  createDependency,
  createElements,
  createExclusion,
  createPomReader,
  hasName,
  type PomReader,
  type Poms,
  readArtifact,
} from "./pom.ts";
import { createXml, findXml, updateXml, type XmlElement } from "./xml.ts";

export interface PomChanges {
  /** Artifacts to exclude, including as transitive dependencies. */
  readonly excluded: readonly ArtifactName[];
  /** Version overrides, which also apply to transitive dependencies. */
  readonly replaced: readonly Artifact[];
  /** Whether to keep the repositories that the poms declare. */
  readonly hasRepositories: boolean;
}

/** The elements of a project or profile that are copied. */
const keptParts = new Set([
  ...["groupId", "artifactId", "version", "id", "activation", "properties"],
  ...["dependencyManagement", "dependencies", "repositories"],
]);
/** The scopes that need no download: tests are not run, and `system` libraries are files in the project. */
const unusedScopes = ["test", "system"];

export function copyPoms(poms: Poms, changes: PomChanges): Poms {
  const read = createPomReader(poms);
  return poms.map((pom, index) => {
    const isLast = index === poms.length - 1;
    const parents = findXml(pom, "parent").flatMap((parent) =>
      isLast ? changeArtifact(parent, read, changes) : setValues(parent, readIdentity(poms[index + 1] ?? pom, read)),
    );
    const relativePath = isLast ? "" : getPomName(index + 1);
    const profiles = activateProfiles(findXml(pom, "profiles", "profile"));
    const copy = createXml("project", [
      ...copyParts(pom, read, changes).children,
      ...parents.map((parent) => setValues(parent, { relativePath })),
      createXml(
        "profiles",
        profiles.map((profile) => copyParts(profile, read, changes)),
      ),
    ]);
    // dependencyManagement also sets the versions of transitive dependencies.
    const managed = updateXml(copy, ["dependencyManagement", "dependencies"], (entries) => [
      ...entries,
      ...changes.replaced
        .filter((each) => !entries.some((entry) => hasName(readArtifact(entry, read), each)))
        .map(createDependency),
    ]);
    const whole = isLast && parents.length > 0 ? overrideInherited(managed, changes.excluded) : managed;
    return setValues(whole, { ...readIdentity(pom, read), modelVersion: "4.0.0", packaging: "pom" });
  });
}

/**
 * Dependencies inherited from a remote parent cannot be excluded, so redeclare them as `system` to skip the download.
 */
function overrideInherited(pom: XmlElement, excluded: readonly ArtifactName[]): XmlElement {
  const overrides = excluded
    .filter(({ group }) => group !== "*")
    .map((name) =>
      setValues(createDependency({ ...name, version: "0" }), { scope: "system", systemPath: `\${basedir}/pom.xml` }),
    );
  const add = (entries: readonly XmlElement[]) => [...entries, ...overrides];
  return updateXml(updateXml(pom, ["dependencies"], add), ["dependencyManagement", "dependencies"], add);
}

/** Reads the pom's coordinates, which it may inherit from a parent that is no longer available. */
function readIdentity(pom: XmlElement, read: PomReader): Record<string, string> {
  const find = (name: string) => read(pom, name) ?? read(pom, "parent", name);
  return {
    groupId: find("groupId") ?? "project",
    artifactId: read(pom, "artifactId") ?? "project",
    version: find("version") ?? "1",
  };
}

/** Copies the kept elements of `part`, which is a project or a profile. */
function copyParts(part: XmlElement, read: PomReader, changes: PomChanges): XmlElement {
  const change = (entries: readonly XmlElement[]) => entries.flatMap((each) => changeArtifact(each, read, changes));
  const exclude = (dependency: XmlElement) =>
    updateXml(dependency, ["exclusions"], (own) => [...own, ...changes.excluded.map(createExclusion)]);
  let copy = createXml(
    part.name,
    part.children.filter(({ name }) => keptParts.has(name)),
  );
  copy = updateXml(copy, ["dependencyManagement", "dependencies"], change);
  copy = updateXml(copy, ["dependencies"], (entries) =>
    change(entries)
      .filter((each) => !unusedScopes.includes(read(each, "scope") ?? ""))
      .map(exclude),
  );
  return updateXml(copy, ["repositories"], (entries) =>
    changes.hasRepositories ? entries.map((each) => copyRepository(each, read)) : [],
  );
}

function copyRepository(repository: XmlElement, read: PomReader): XmlElement {
  const id = read(repository, "id");
  return setValues(repository, {
    // Rename `central`, so that a dead mirror cannot replace Maven Central. Keep other ids, which select credentials.
    id: id === undefined || id === "central" ? "declared" : id,
    // Maven refuses plain HTTP to other machines since 3.8.1, and the repositories that still exist have HTTPS.
    url: (read(repository, "url") ?? "").replace(/^http:(?!\/\/(localhost|127\.0\.0\.1)[:/])/, "https:"),
  });
}

/** Returns nothing for an artifact that is left out. */
function changeArtifact(element: XmlElement, read: PomReader, { excluded, replaced }: PomChanges): XmlElement[] {
  const artifact = readArtifact(element, read);
  if (excluded.some((name) => hasName(artifact, name))) return [];
  const version = replaced.find((name) => hasName(artifact, name))?.version;
  return [version === undefined ? element : setValues(element, { version })];
}

/**
 * Activates all profiles if none declares an activation, which means that the author selected one in an IDE. If
 * profiles conflict, the first one takes precedence.
 */
function activateProfiles(profiles: readonly XmlElement[]): readonly XmlElement[] {
  if (profiles.some((profile) => findXml(profile, "activation").length > 0)) return profiles;
  const activate = () => createElements({ activeByDefault: "true" });
  return profiles.toReversed().map((profile) => updateXml(profile, ["activation"], activate));
}

function setValues(element: XmlElement, values: Readonly<Record<string, string>>): XmlElement {
  const others = element.children.filter(({ name }) => !Object.hasOwn(values, name));
  return createXml(element.name, [...others, ...createElements(values)]);
}
