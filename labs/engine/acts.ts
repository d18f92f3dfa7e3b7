/** Does what a student would do, to prove a lab: types commands, keeps some of them running, and writes files. */
import { type Child, pause, type Runtime } from "../../src/base/index.ts";
import type { Text } from "../../src/language/index.ts";
import { actFailed, edited } from "./edited.ts";
import type { Act, EditAct, Lab, StartAct } from "./lab.ts";
import { labFiles, layFiles } from "./lab-files.ts";
import { movePorts } from "./lab-ports.ts";

export interface ActPlace {
  readonly runtime: Runtime;
  readonly lab: Lab;
  /** `labs/` of the installed package. */
  readonly root: string;
  /** The student's folder. */
  readonly folder: string;
  /** Environment variables that tell the commands which cluster they use. */
  readonly env: Readonly<Record<string, string>>;
  /** How far the lab's ports have moved. */
  readonly move: number;
  /** Called when a person must do something. */
  readonly onHands: (what: Text) => void;
}

const readyMs = 60_000;
const endMs = 10_000;
const linesMax = 20;

/** Disposing of it ends everything that it has started. */
export class Acts implements AsyncDisposable {
  readonly #place: ActPlace;
  readonly #running = new Map<string, Typed>();

  constructor(place: ActPlace) {
    this.#place = place;
  }

  /** Throws SL-LAB-VERIFY when the command does not do what the author says. */
  async do(act: Act): Promise<void> {
    if (typeof act === "string") await this.#lay(act);
    else if ("start" in act) await this.#start(act);
    else if ("stop" in act) await this.#stop(act.stop);
    else if ("write" in act) await this.#write(act.write, act.text);
    else if ("edit" in act) await this.#edit(act);
    else if ("shell" in act) await this.#finish(["bash", "-c", act.shell]);
    else if ("hands" in act) this.#place.onHands(act.hands);
    else await this.#finish(["storm-lab", ...act]);
  }

  /** Saves the files that these acts would write. The returned function restores them, and removes those that were not there. */
  async snapshot(acts: readonly Act[]): Promise<() => Promise<void>> {
    const { runtime, folder } = this.#place;
    const { fs } = runtime;
    const names = (await Promise.all(acts.map((act) => this.#listWritten(act)))).flat();
    const saved = new Map<string, Uint8Array | null>();
    for (const path of names.map((name) => `${folder}/${name}`))
      saved.set(path, (await fs.stat(path)) === null ? null : await fs.readFile(path));
    return async () => {
      for (const [path, bytes] of saved) await (bytes === null ? fs.remove(path) : fs.writeFile(path, bytes));
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#running.keys()].map((name) => this.#stop(name)));
  }

  async #listWritten(act: Act): Promise<string[]> {
    const { runtime, root, lab, move } = this.#place;
    if (typeof act === "string") return [...(await labFiles(runtime, root, lab, act, move)).keys()];
    if ("write" in act) return [this.#moved(act.write)];
    return "edit" in act ? [this.#moved(act.edit)] : [];
  }

  async #lay(which: "starter" | "solution"): Promise<void> {
    const { runtime, root, lab, folder, move } = this.#place;
    await layFiles(runtime, await labFiles(runtime, root, lab, which, move), folder);
  }

  async #write(name: string, text: string): Promise<void> {
    const { runtime, folder } = this.#place;
    const path = `${folder}/${this.#moved(name)}`;
    await runtime.fs.makeDirectory(path.slice(0, path.lastIndexOf("/")));
    await runtime.fs.writeFile(path, new TextEncoder().encode(this.#moved(text)));
  }

  async #edit(act: EditAct): Promise<void> {
    const { runtime, folder } = this.#place;
    const text = new TextDecoder().decode(await runtime.fs.readFile(`${folder}/${this.#moved(act.edit)}`));
    await this.#write(act.edit, edited(text, { ...act, from: this.#moved(act.from) }));
  }

  async #finish(words: readonly string[]): Promise<void> {
    const { child, lines } = await this.#type(words);
    const { code } = await child.exited;
    if (code !== 0) throw actFailed(words, lines);
  }

  async #start({ start: words, name, ready }: StartAct): Promise<void> {
    if (this.#running.has(name)) await this.#stop(name);
    const isReady = Promise.withResolvers<true>();
    const typed = await this.#type(
      ["storm-lab", ...words],
      (line) => ready?.test(line) === true && isReady.resolve(true),
    );
    this.#running.set(name, typed);
    if (ready === undefined) return;
    const ended = typed.child.exited.then(() => false);
    if (!(await this.#within(readyMs, Promise.race([isReady.promise, ended]))))
      throw actFailed(["storm-lab", ...words], typed.lines);
  }

  async #stop(name: string): Promise<void> {
    const typed = this.#running.get(name);
    if (typed === undefined) throw actFailed(["stop", name], ["nothing of this name was started"]);
    this.#running.delete(name);
    typed.child.signal("SIGINT");
    const ended = typed.child.exited.then(() => true);
    if (await this.#within(endMs, ended)) return;
    typed.child.signal("SIGKILL");
    await ended;
  }

  async #type([program = "", ...words]: readonly string[], onLine: (line: string) => void = () => {}): Promise<Typed> {
    const { runtime, folder, env } = this.#place;
    const args = words.map((word) => this.#moved(word));
    const options = { program, args, cwd: folder, env, output: "pipe" } as const;
    const child = await runtime.processes.spawn(options);
    const lines: string[] = [];
    child.onOutput((_stream, line) => {
      if (lines.push(line) > linesMax) lines.shift();
      onLine(line);
    });
    return { child, lines };
  }

  #moved(text: string): string {
    return movePorts(text, this.#place.lab, this.#place.move);
  }

  /** Returns false when it takes longer. */
  async #within(limitMs: number, wanted: Promise<boolean>): Promise<boolean> {
    const isOver = new AbortController();
    const tooLong = pause(this.#place.runtime.timers, limitMs, isOver.signal).then(() => false);
    const came = await Promise.race([wanted, tooLong]);
    isOver.abort();
    return came;
  }
}

interface Typed {
  readonly child: Child;
  /** The last lines of output. */
  readonly lines: readonly string[];
}
