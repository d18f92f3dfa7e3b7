/** Helps a part to make smaller scenarios. */

/** Yields the list without all of it, without each half, each quarter, and at last without each single item. */
export function* shrinkList<Item>(list: readonly Item[]): Iterable<Item[]> {
  for (let count = list.length; count >= 1; count = count === 1 ? 0 : Math.ceil(count / 2))
    for (let at = 0; at < list.length; at += count) yield list.toSpliced(at, count);
}
