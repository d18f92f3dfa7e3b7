/** The views of the files that a bolt writes. This code is pure. */
import { isObject, type ResultValue } from "../../../storm/results/values.ts";
import { countItems, type Entries } from "./entries.ts";
import { isSnapshot, listFileUses, listUsesOfView } from "./file-uses.ts";
import { findHeading, maskFileName, maskVolatileText, splitRecords } from "./guesses.ts";
import { createCleaner, readLastOfEachForm, readNumbers } from "./line-views.ts";
import type { RunSummary } from "./run-summary.ts";
import { mergeTasks } from "./value-views.ts";
import type { Variations, View } from "./view.ts";

/** Returns one name for each group of non-empty files that the component writes. */
export function listResultFiles(reference: RunSummary, component: string): string[] {
  const uses = listFileUses(reference, component).filter(
    ({ name, isChanged }) => isChanged && Boolean(reference.record.files?.[name]),
  );
  return [...Map.groupBy(uses, ({ name }) => maskFileName(name))].map(([mask, [first, second]]) =>
    second === undefined ? (first?.name ?? mask) : mask,
  );
}

/** Returns the views of a file from `listResultFiles`, most informative first. */
export function listFileViews(reference: RunSummary, component: string, name: string, { order }: Variations): View[] {
  const view = { component, kind: "file", name, trend: 0 } as const;
  const readTexts = (run: RunSummary) => listUsesOfView(run, view).flatMap((use) => run.record.files?.[use.name] ?? []);
  const texts = readTexts(reference);
  const uses = listUsesOfView(reference, view);
  const { finals } = reference.get(component);
  const own = texts.flatMap(splitRecords);
  // Detect a header line, because every task may write it again at each start.
  const heading = findHeading(own, readTexts(order).flatMap(splitRecords));
  const [task = 0] = finals.keys();
  const clean = createCleaner(
    reference,
    own.map((text) => ({ task, text })),
  );
  // In Trident, one truncation is enough evidence of a full rewrite, because the run may have only one batch.
  const isWhole = uses.some((use) => isSnapshot(use) || (reference.hasBatches && use.emptiedBy.length > 0));
  const lineViews = [clean, (text: string) => maskVolatileText(clean(text))].flatMap((toText) => {
    const readLines = (run: RunSummary) =>
      readTexts(run)
        .flatMap(splitRecords)
        .filter((line) => line !== heading)
        .map(toText);
    const readers: ((lines: readonly string[]) => Entries)[] = isWhole
      ? [readNumbers]
      : [countItems, readLastOfEachForm];
    return readers.map((read) => ({ ...view, read: (run: RunSummary) => read(readLines(run)) }));
  });
  if (!isWhole || texts.length > 1 || texts.some((text) => parseJson(text).length === 0)) return lineViews;
  const readValues = (run: RunSummary) => readTexts(run).flatMap(parseJson);
  return [
    {
      ...view,
      readTasks: (run) => new Map(readValues(run).entries()),
      read: (run) => mergeTasks(readValues(run), name),
    },
    ...lineViews,
  ];
}

/** Returns an empty list unless the text is a JSON object or array. */
function parseJson(text: string): ResultValue[] {
  try {
    const value = JSON.parse(text) as ResultValue;
    return isObject(value) || Array.isArray(value) ? [value] : [];
  } catch {
    return [];
  }
}
