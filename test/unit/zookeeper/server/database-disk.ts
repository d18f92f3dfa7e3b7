/** Writes a database to a simulated disk by hand. */
import type { Runtime } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import {
  databaseDefaults,
  FileDatabase,
  type FileDatabaseOptions,
} from "../../../../src/zookeeper/server/disk/file-database.ts";
import { createProposal, createTxn } from "./proposals.ts";

export class Disk {
  readonly world: SimulatedWorld;
  runtime: Runtime;

  constructor(seed = 1, capacityBytes?: number) {
    this.world = new SimulatedWorld({
      seed,
      logLevel: "error",
      ...(capacityBytes === undefined ? {} : { profile: { disk: { capacityBytes } } }),
    });
    this.runtime = this.world.start({ host: "zk" }).runtime;
  }

  run<T>(body: Promise<T>): Promise<T> {
    return this.world.finish(body, { what: "the disk", deadlineMs: 600_000 });
  }

  /** Switches the power off and on. Open files are lost. */
  crash(): void {
    this.world.crashHost("zk");
    this.runtime = this.world.start({ host: "zk" }).runtime;
  }

  async open(options: Partial<FileDatabaseOptions> = {}): Promise<FileDatabase> {
    const database = new FileDatabase(this.runtime, {
      ...databaseDefaults,
      dataDir: "/data",
      dataLogDir: "/log",
      ...options,
    });
    await this.run(database.load());
    return database;
  }

  /** Creates `/n<zxid>` for each zxid, and syncs and applies it. */
  async write(database: FileDatabase, first: number, last: number): Promise<void> {
    for (let zxid = first; zxid <= last; zxid++) {
      const proposal = createProposal(zxid, createTxn(`/n${zxid}`, { data: "some data" }));
      database.append(proposal);
      await this.run(database.sync());
      database.apply(proposal);
    }
  }

  async readBytes(path: string): Promise<Buffer> {
    return Buffer.from(await this.run(this.runtime.fs.readFile(path)));
  }

  async replace(path: string, bytes: Uint8Array): Promise<void> {
    await this.run(this.runtime.fs.writeFile(path, bytes));
  }

  async list(directory: string): Promise<string[]> {
    return await this.run(this.runtime.fs.list(directory));
  }
}
