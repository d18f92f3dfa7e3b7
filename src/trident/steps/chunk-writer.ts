/** Packs the keys of a batch, and their numeric values, into chunks. */
import type { KeyTable } from "../../storm/stateful/index.ts";
import type { Batch, ChunkOutput } from "./step.ts";

/** A batch with fewer than `keysMin` keys is not chunked. A chunk ends at `keysMax` keys or `bytesMax` key bytes. */
export const chunkLimits = { keysMin: 2048, keysMax: 4096, bytesMax: 256 * 1024 };

interface OpenChunk {
  readonly numbers: number[];
  readonly values: number[];
  bytes: number;
}

/** Fills a chunk for each task, and sends it when it is full. */
export class ChunkWriter {
  private readonly batch: Batch;
  private readonly table: KeyTable;
  private readonly output: ChunkOutput;
  private readonly chunks: OpenChunk[];

  constructor(batch: Batch, table: KeyTable, output: ChunkOutput) {
    this.batch = batch;
    this.table = table;
    this.output = output;
    this.chunks = Array.from({ length: output.partitions }, createChunk);
  }

  add(partition: number, number: number, value: number): void {
    const chunk = this.chunks[partition] as OpenChunk;
    chunk.numbers.push(number);
    chunk.values.push(value);
    chunk.bytes += this.table.getLength(number);
    if (chunk.numbers.length >= chunkLimits.keysMax || chunk.bytes >= chunkLimits.bytesMax) this.send(partition);
  }

  flush(): void {
    for (const [partition, { numbers }] of this.chunks.entries()) if (numbers.length > 0) this.send(partition);
  }

  private send(partition: number): void {
    const { numbers, values } = this.chunks[partition] as OpenChunk;
    this.output.send(this.batch, partition, [this.table.pack(numbers, 0, numbers.length), values]);
    this.chunks[partition] = createChunk();
  }
}

function createChunk(): OpenChunk {
  return { numbers: [], values: [], bytes: 0 };
}
