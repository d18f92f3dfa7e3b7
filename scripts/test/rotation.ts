/** Prioritizes the test files that `npm run ci:full` runs only if there is time. */
import type { Durations } from "./durations.ts";
import type { Job } from "./jobs.ts";

/**
 * A test belongs to each feature that its path names. A feature is a folder of the sources, such as `nimbus` or
 * `migrate`. This table covers tests whose names differ from their source folders.
 */
const aliases: readonly (readonly [test: RegExp, folders: readonly string[]])[] = [
  [/\blab\b|labs/, ["labs", "lab-engine"]],
  [/check/, ["topology-check"]],
  [/\bclass\b/, ["classroom"]],
  [/kafka|redis/, ["connectors", "services"]],
  [/outgrow|real-thing|sequences|apache-(hosts|containers)/, ["migrate"]],
  [/interop\/(client|book)/, ["java"]],
  [/bridge|engines/, ["multilang", "submit"]],
  [/kills|hangs|threads/, ["supervisor", "worker", "executor"]],
  [/savepoints|event-time|keys/, ["savepoint", "stateful", "trident"]],
  [/simulate|stepping|playground/, ["simulation"]],
  [/ensemble/, ["zookeeper", "zookeeper-ensemble"]],
  [/yaml/, ["flux"]],
];

/**
 * Orders the optional jobs: first new or changed test files, then tests of changed features, then the rest. Ties are
 * broken by the oldest last pass, then by the most changes, then by the shortest duration.
 *
 * `listChanges` returns the paths that differ from a commit. If it returns undefined, the job counts as changed.
 */
export function orderRotation(
  jobs: readonly Job[],
  durations: Durations,
  listChanges: (commit: string) => readonly string[] | undefined,
): Job[] {
  const ranked = jobs.map((job) => {
    const { commit, passedAt = "" } = durations[job.name] ?? {};
    const paths = commit === undefined ? undefined : listChanges(commit);
    const changes = countFeatureChanges(job.name, paths ?? []);
    const isChanged = paths?.includes(job.name) ?? true;
    return { job, passedAt, changes, rank: [isChanged, changes > 0, true].indexOf(true) };
  });
  ranked.sort(
    (a, b) =>
      a.rank - b.rank || a.passedAt.localeCompare(b.passedAt) || b.changes - a.changes || a.job.seconds - b.job.seconds,
  );
  return ranked.map(({ job }) => job);
}

/**
 * Returns the required jobs, followed by the optional jobs in `rotation`. If the first optional job is longer than
 * every required job, it starts first, because there would never be enough time left for it at the end.
 */
export function appendRotation(required: readonly Job[], rotation: readonly Job[]): Job[] {
  const [first, ...others] = rotation;
  const isLongest = first !== undefined && required.every(({ seconds }) => seconds < first.seconds);
  return isLongest ? [first, ...required, ...others] : [...required, ...rotation];
}

function countFeatureChanges(test: string, paths: readonly string[]): number {
  const aliased = aliases.flatMap(([pattern, folders]) => (pattern.test(test) ? folders : []));
  const features = new Set([...test.split("/"), ...test.split(/\W/), ...aliased]);
  // These folder names identify no feature: half of the sources are in src/storm, and Maven has a `test` folder.
  for (const word of ["storm", "test"]) features.delete(word);
  const sources = paths.filter((path) => !/^(test|docs|bench|scripts)\//.test(path));
  return sources.filter((path) => path.split("/").some((folder) => features.has(folder))).length;
}
