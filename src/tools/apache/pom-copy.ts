/**
 * Makes the copy of a project's poms that Maven resolves. It has all that decides on libraries, and no plugin or
 * extension, so none of a stranger's runs. This code is pure.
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
  /** These are left out, wherever they are needed. */
  readonly excluded: readonly ArtifactName[];
  /** These get this version, wherever they are needed. */
  readonly replaced: readonly Artifact[];
  /** False means that Maven does not ask the repositories that the poms name. */
  readonly hasRepositories: boolean;
}

/** The parts of a project or a profile that count. */
const keptParts = new Set([
  ...["groupId", "artifactId", "version", "id", "activation", "properties"],
  ...["dependencyManagement", "dependencies", "repositories"],
]);
/** Tests do not run, and a library of the scope `system` is a file of the project. */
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
    // A dependency of a library gets its version from here.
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
 * No exclusion reaches what a parent in a repository declares. But Maven downloads nothing for the scope `system`.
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

/** A pom may inherit these from a parent that is gone. */
function readIdentity(pom: XmlElement, read: PomReader): Record<string, string> {
  const find = (name: string) => read(pom, name) ?? read(pom, "parent", name);
  return {
    groupId: find("groupId") ?? "project",
    artifactId: read(pom, "artifactId") ?? "project",
    version: find("version") ?? "1",
  };
}

/** `part`: a project or a profile. */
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
    // A mirror that is gone must not take the place of Maven Central. Other ids lead to the user's passwords.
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

/** If no profile activates itself, the author has chosen one in the IDE. Then all count, and the first one wins. */
function activateProfiles(profiles: readonly XmlElement[]): readonly XmlElement[] {
  if (profiles.some((profile) => findXml(profile, "activation").length > 0)) return profiles;
  const activate = () => createElements({ activeByDefault: "true" });
  return profiles.toReversed().map((profile) => updateXml(profile, ["activation"], activate));
}

function setValues(element: XmlElement, values: Readonly<Record<string, string>>): XmlElement {
  const others = element.children.filter(({ name }) => !Object.hasOwn(values, name));
  return createXml(element.name, [...others, ...createElements(values)]);
}
