/**
 * Records which sources emitted tuples or had a backlog in a batch. Tasks pass this downstream with their tuple counts,
 * because event-time operations need it. This code is pure.
 */
export class SourceActivity {
  /** Contains `STREAM/PARTITION` for each partition that emitted, and `STREAM` for each stream with a backlog. */
  readonly #entries = new Set<string>();

  addEmitting(streamId: string, partition: string | null): void {
    this.#entries.add(`${streamId}/${partition}`);
  }

  /** Returns how many partitions of these streams emitted tuples. */
  countEmitting(streamIds: readonly string[]): number {
    return this.toReport().filter((entry) => streamIds.some((id) => entry.startsWith(`${id}/`))).length;
  }

  addBacklog(streamId: string): void {
    this.#entries.add(streamId);
  }

  hasBacklog(streamId: string): boolean {
    return this.#entries.has(streamId);
  }

  addReport(report: readonly string[]): void {
    for (const entry of report) this.#entries.add(entry);
  }

  toReport(): string[] {
    return [...this.#entries];
  }
}
