/** Parses the counts that the labs' Java bolts print, because Java bolts cannot publish values. */

/** Returns the last map that each task has printed, from lines such as `task 7: {the=2, cow=1}`. */
export function parsePrintedCounts(log: string): Record<string, number>[] {
  const last = new Map([...log.matchAll(/task (\d+): \{(.*)\}$/gm)].map(([, task, map = ""]) => [task, map]));
  return [...last.values()].map((map) =>
    Object.fromEntries([...map.matchAll(/(\S+)=(\d+)/g)].map(([, word, count]) => [word, Number(count)])),
  );
}
