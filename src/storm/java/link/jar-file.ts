/** A jar in memory: reads its files, and makes a changed copy. Source: PKWARE's APPNOTE, 4.3. */
import { crc32, inflateRawSync } from "node:zlib";
import type { FileSystem } from "../../../runtime/index.ts";
import { readJar } from "../jar-classes.ts";

/** The lengths of the records, without names and comments. */
const recordBytes = { local: 30, central: 46, end: 22, end64: 56, locator: 20 } as const;
const entriesMax = 0xffff;
/** No class or pom is larger. */
const fileBytesMax = 64 * 1024 * 1024;
const utf8Flag = 0x800;
/** 1980-01-01, the first day that a zip archive can name. */
const firstDate = 0x21;

/** A file as the archive holds it. */
interface PackedFile {
  /** What both of its headers have: method, time, date, checksum, packed size and size. */
  readonly fields: Buffer;
  readonly data: Buffer;
}

export class JarFile {
  readonly path: string;
  readonly #bytes: Buffer;
  readonly #directory: Buffer;
  readonly #shift: number;
  /** Where each file's record begins in the directory. */
  readonly #records: ReadonlyMap<string, number>;

  /** Throws SL-JAR. */
  static async open(fs: FileSystem, path: string): Promise<JarFile> {
    return new JarFile(path, await readJar(fs, path));
  }

  constructor(path: string, { bytes, directory, shift, records }: Awaited<ReturnType<typeof readJar>>) {
    [this.path, this.#bytes, this.#directory, this.#shift, this.#records] = [path, bytes, directory, shift, records];
  }

  get names(): Iterable<string> {
    return this.#records.keys();
  }

  has(name: string): boolean {
    return this.#records.has(name);
  }

  /** Returns null if the file is missing or broken. */
  read(name: string): Buffer | null {
    if (!this.has(name)) return null;
    try {
      const { fields, data } = this.#getPacked(name);
      return fields.readUInt16LE(0) === 0 ? data : inflateRawSync(data, { maxOutputLength: fileBytesMax });
    } catch {
      return null;
    }
  }

  /** Returns a new archive. `changes`: the new content of files by name; null leaves one out. Other files are not packed anew. */
  copy(changes: ReadonlyMap<string, Buffer | null>): Buffer {
    const files = new Map<string, PackedFile>();
    for (const name of new Set([...this.names, ...changes.keys()])) {
      const content = changes.get(name);
      if (content !== null) files.set(name, content === undefined ? this.#getPacked(name) : store(content));
    }
    return encodeArchive(files);
  }

  #getPacked(name: string): PackedFile {
    const [record = 0, bytes] = [this.#records.get(name), this.#bytes];
    const header = this.#directory.readUInt32LE(record + 42) + this.#shift;
    const start = header + recordBytes.local + bytes.readUInt16LE(header + 26) + bytes.readUInt16LE(header + 28);
    return {
      fields: this.#directory.subarray(record + 10, record + 28),
      data: bytes.subarray(start, start + this.#directory.readUInt32LE(record + 20)),
    };
  }
}

function store(data: Buffer): PackedFile {
  const fields = Buffer.alloc(18);
  fields.writeUInt16LE(firstDate, 4);
  fields.writeUInt32LE(crc32(data), 6);
  fields.writeUInt32LE(data.length, 10);
  fields.writeUInt32LE(data.length, 14);
  return { fields, data };
}

function encodeArchive(files: ReadonlyMap<string, PackedFile>): Buffer {
  const [parts, directory]: [Buffer[], Buffer[]] = [[], []];
  let [offset, directoryBytes] = [0, 0];
  for (const [path, { fields, data }] of files) {
    const name = Buffer.from(path);
    const [local, central] = [Buffer.alloc(recordBytes.local), Buffer.alloc(recordBytes.central)];
    local.writeUInt32LE(0x04034b50);
    local.writeUInt16LE(20, 4);
    local.writeUInt16LE(utf8Flag, 6);
    fields.copy(local, 8);
    local.writeUInt16LE(name.length, 26);
    central.writeUInt32LE(0x02014b50);
    central.writeUInt16LE(20, 4);
    local.copy(central, 6, 4);
    central.writeUInt32LE(offset, 42);
    parts.push(local, name, data);
    directory.push(central, name);
    offset += local.length + name.length + data.length;
    directoryBytes += central.length + name.length;
  }
  return Buffer.concat([...parts, ...directory, encodeEnd(files.size, offset, directoryBytes)]);
}

/** An archive with very many files has the Zip64 records before its end. */
function encodeEnd(count: number, offset: number, directoryBytes: number): Buffer {
  const end = Buffer.alloc(recordBytes.end);
  end.writeUInt32LE(0x06054b50);
  for (const at of [8, 10]) end.writeUInt16LE(Math.min(count, entriesMax), at);
  end.writeUInt32LE(directoryBytes, 12);
  end.writeUInt32LE(offset, 16);
  if (count < entriesMax) return end;
  const [end64, locator] = [Buffer.alloc(recordBytes.end64), Buffer.alloc(recordBytes.locator)];
  end64.writeUInt32LE(0x06064b50);
  end64.writeUInt32LE(recordBytes.end64 - 12, 4);
  for (const at of [12, 14]) end64.writeUInt16LE(45, at);
  for (const [index, value] of [count, count, directoryBytes, offset].entries())
    end64.writeUInt32LE(value, 24 + 8 * index);
  locator.writeUInt32LE(0x07064b50);
  locator.writeUInt32LE(offset + directoryBytes, 8);
  locator.writeUInt32LE(1, 16);
  return Buffer.concat([end64, locator, end]);
}
