/** Finds the outliers among values that should be equal. */
export interface Outlier<T> {
  readonly odd: T;
  /** The most common value. */
  readonly usual: T;
}

/** Returns the items that differ from the most common value. In a tie, the first value wins. */
export function findOutliers<T>(all: readonly T[], getText: (one: T) => string): Outlier<T>[] {
  const counts = new Map<string, number>();
  for (const one of all) counts.set(getText(one), (counts.get(getText(one)) ?? 0) + 1);
  const most = Math.max(...counts.values());
  const usual = all.find((one) => counts.get(getText(one)) === most);
  if (usual === undefined) return [];
  return all.filter((one) => getText(one) !== getText(usual)).map((odd) => ({ odd, usual }));
}
