/** A computer room in the simulated world, with the real server and the real client. */
import assert from "node:assert/strict";
import { listFiles, pause, type Runtime } from "../../../../src/runtime/index.ts";
import { type SimulatedProcess, SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { hashSecret } from "../../../../src/teaching/classroom/identity.ts";
import {
  ClassMember,
  type Computer,
  findCurrentStudent,
  getProfileFolder,
  joinClass,
  lookUpStudent,
  openJoinedClass,
  openServedClass,
  serveClass,
} from "../../../../src/teaching/classroom/index.ts";
import type { JoinOptions } from "../../../../src/teaching/classroom/join.ts";
import type { SyncOptions } from "../../../../src/teaching/classroom/member.ts";
import { writeDurably } from "../../../../src/teaching/classroom/record-file.ts";
import type { ServeOptions } from "../../../../src/teaching/classroom/server.ts";
import { type Progress, ProgressFile } from "../../../../src/teaching/lab-engine/index.ts";

export const starter = { "src/A.java": "class A {}\n", "src/B.java": "class B {}\n", "words.txt": "data" };

export function toTree(files: Readonly<Record<string, string>>): Map<string, Uint8Array> {
  return new Map(Object.entries(files).map(([path, text]) => [path, Buffer.from(text)]));
}

/** Returns each finished step as `LAB/STEP`, sorted. */
export function listDone({ labs }: Progress): string[] {
  return [...labs]
    .flatMap(([lab, { steps }]) => [...steps].flatMap(([id, { doneMs }]) => (doneMs === null ? [] : `${lab}/${id}`)))
    .sort();
}

export class Room {
  readonly world: SimulatedWorld;
  /**
   * The teacher's address. Tests change the port to imitate a new address, because a simulated host cannot be renamed.
   */
  address = { host: "teacher", port: 7800 };
  server: SimulatedProcess | null = null;
  readonly #clock: Runtime;

  constructor(seed: number) {
    this.world = new SimulatedWorld({ seed, logLevel: "error" });
    this.#clock = this.world.start({ host: "clock" }).runtime;
  }

  static run(body: (room: Room) => Promise<void>, seed = 1): Promise<void> {
    const room = new Room(seed);
    return room.world.finish(body(room), { what: "the end of the test", deadlineMs: 100 * 86_400_000 });
  }

  /** Kills the running server, and resolves when the new one is open. */
  serve(options: Partial<ServeOptions> = {}): Promise<unknown> {
    this.stop();
    this.server = this.world.start({ host: "teacher" });
    const { runtime } = this.server;
    return new Promise((onOpen, reject) => {
      serveClass(runtime, {
        home: "/class",
        name: undefined,
        roster: null,
        labs: [],
        port: this.address.port,
        address: null,
        perAddress: 60,
        networkInterfaces: () => ({}),
        findDefaultAddress: async () => null,
        signal: new AbortController().signal,
        onOpen,
        onJoin: () => {},
        ...options,
      }).catch(reject);
    });
  }

  stop(): void {
    if (this.server?.alive) this.world.kill(this.server.pid);
  }

  /** Opens the class from disk in another process, as the board does. */
  async openClass(name?: string) {
    const { runtime } = this.world.start({ host: "teacher" });
    return { runtime, store: await openServedClass(runtime, "/class", name) };
  }

  createClient(host: string): ClassClient {
    return new ClassClient(this, host);
  }

  async pass(ms: number): Promise<void> {
    await pause(this.#clock.timers, ms);
  }
}

/** A process on a student's computer. */
export class ClassClient {
  readonly process: SimulatedProcess;
  readonly computer: Computer;
  readonly fs: Runtime["fs"];
  readonly #room: Room;

  constructor(room: Room, host: string) {
    this.#room = room;
    this.process = room.world.start({ host });
    const { runtime } = this.process;
    this.fs = runtime.fs;
    this.computer = { runtime, labsHome: "/home/labs", home: "/home" };
  }

  /** Joins the class, using a fast hash in place of the slow PIN hash. */
  async join(number: string, { pin = number, ...options }: Partial<JoinOptions> & { readonly pin?: string } = {}) {
    return joinClass(this.computer, await lookUpStudent(this.computer, this.#room.address, number), {
      name: `Student ${number}`,
      pinProof: hashSecret(pin),
      isShared: true,
      allowsFaults: null,
      workingDirectory: "/home",
      confirmOwnWork: async () => false,
      confirmUnsent: async () => true,
      confirmServer: async () => {},
      findStarter: async (lab) => ({ folderName: `lab-${lab}`, files: toTree(starter) }),
      ...options,
    });
  }

  /** Returns undefined if nobody is signed in. */
  async sync(options?: SyncOptions) {
    await using member = await ClassMember.open(this.computer, 1000);
    return await member?.sync(options);
  }

  async leave() {
    await using member = await openJoinedClass(this.computer);
    return await member.leave();
  }

  async openProgress(): Promise<ProgressFile> {
    const { computer } = this;
    return ProgressFile.open(computer.runtime, getProfileFolder(computer, await findCurrentStudent(computer)));
  }

  async start(lab = "sums"): Promise<void> {
    const folder = `${(await findCurrentStudent(this.computer))?.workFolder ?? "/home"}/lab-${lab}`;
    assert.equal(await this.fs.stat(folder), null);
    await (await this.openProgress()).add({
      lab,
      event: "started",
      folder,
      cluster: "local",
      contentHash: "c",
      portOffset: 0,
      in: "java",
    });
    await this.write(starter, lab);
  }

  async finishStep(step: string, lab = "sums"): Promise<void> {
    const file = await this.openProgress();
    await file.add({ lab, event: "step-started", step, baseline: "private" });
    await file.add({ lab, event: "checked", step, met: true, seen: "right in /home/x", seenZh: "" });
  }

  async findFolder(lab = "sums"): Promise<string> {
    return (await this.openProgress()).progress.labs.get(lab)?.folder ?? assert.fail(`${lab} was not started`);
  }

  /** Writes the lab's files. A null value deletes the file. */
  async write(files: Readonly<Record<string, string | null>>, lab = "sums"): Promise<void> {
    const folder = await this.findFolder(lab);
    for (const [path, text] of Object.entries(files))
      if (text === null) await this.fs.remove(`${folder}/${path}`);
      else await writeDurably(this.computer.runtime, `${folder}/${path}`, Buffer.from(text));
  }

  async read(lab = "sums"): Promise<Record<string, string>> {
    const folder = await this.findFolder(lab);
    const files: Record<string, string> = {};
    for (const path of await listFiles(this.fs, folder))
      files[path] = Buffer.from(await this.fs.readFile(`${folder}/${path}`)).toString();
    return files;
  }
}

/** Student 1 is signed in at `pc`, and has handed in a lab. */
export function withStudent(body: (room: Room, pc: ClassClient, member: ClassMember) => Promise<void>): Promise<void> {
  return Room.run(async (room) => {
    await room.serve();
    const pc = room.createClient("pc");
    await pc.join("1");
    await pc.start();
    await pc.finishStep("one");
    await pc.sync();
    await body(room, pc, await openJoinedClass(pc.computer));
  });
}
