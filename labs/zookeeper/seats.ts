/** Reads the student's files like a ZooKeeper server, and returns the servers that they describe. */
import { loadZooKeeperServer } from "../../src/zookeeper/index.ts";
import { describeError, type Evidence, type FolderAsked } from "../engine/index.ts";

type Config = Awaited<ReturnType<Awaited<ReturnType<typeof loadZooKeeperServer>>["readZooConfig"]>>;

/** The server of one zoo.cfg. */
export interface Seat {
  /** The path from the lab's folder. */
  readonly file: string;
  readonly clientPort: number;
  /** The id in myid; 0: the server belongs to no ensemble. */
  readonly id: number;
  readonly config: Config;
}

/** A mistake, in the words with which the server itself refuses it. */
export interface Mistake {
  readonly file: string;
  readonly mistake: Evidence["seen"];
}

export const seatsWanted = 3;

export async function readSeat({ runtime, folder }: FolderAsked, file: string): Promise<Seat | Mistake> {
  const { readZooConfig, readMyId } = await loadZooKeeperServer();
  // The student starts the servers in the lab's folder, but a check may run anywhere.
  const here = (path: string) => (/^(\/|[A-Za-z]:)/.test(path) ? path : `${folder}/${path.replace(/^\.\//, "")}`);
  try {
    const config = await readZooConfig(runtime, `${folder}/${file}`);
    const { servers, clientPort, dataDir, dataLogDir } = config;
    const placed = { ...config, dataDir: here(dataDir), dataLogDir: here(dataLogDir) };
    const id = servers.size > 1 ? await readMyId(runtime, placed) : 0;
    return { file, clientPort: clientPort ?? 0, id, config: placed };
  } catch (error) {
    const { en, zh } = describeError(error);
    return { file, mistake: { en: en.replaceAll(`${folder}/`, ""), zh: zh.replaceAll(`${folder}/`, "") } };
  }
}

/** Reads the zoo.cfg in each folder whose name is a number, as in the tutorial. */
export async function readSeats(asked: FolderAsked): Promise<(Seat | Mistake)[]> {
  const { runtime, folder } = asked;
  const names = (await runtime.fs.list(folder)).filter((name) => /^\d+$/.test(name));
  return Promise.all(names.map((name) => readSeat(asked, `${name}/zoo.cfg`)));
}

/** Returns the servers without mistakes, sorted by number. */
export async function goodSeats(asked: FolderAsked): Promise<Seat[]> {
  const seats = (await readSeats(asked)).filter((seat) => "id" in seat);
  return seats.sort((a, b) => a.id - b.id);
}

/** Returns the first mistake that keeps them from being one ensemble. Null: none. */
export function mistakeAmong(found: readonly (Seat | Mistake)[]): Mistake | null {
  const seats: Seat[] = [];
  for (const seat of found) {
    if ("mistake" in seat) return seat;
    const { file, config, clientPort, id } = seat;
    const wrong = (en: string, zh: string) => ({ file, mistake: { en, zh } });
    const { size } = config.servers;
    if (size < seatsWanted)
      return wrong(
        `${file} has ${size} of ${seatsWanted} lines server.N=…`,
        `${file} 里只有 ${size} 行 server.N=…，需要 ${seatsWanted} 行`,
      );
    for (const other of seats) {
      const [en, zh] = [`${file} and ${other.file}`, `${file} 和 ${other.file}`];
      if (lines(other) !== lines(seat)) return wrong(`${en} have other server.N lines`, `${zh} 的 server.N 行不一样`);
      if (other.clientPort === clientPort)
        return wrong(`${en} both have clientPort=${clientPort}`, `${zh} 都写着 clientPort=${clientPort}`);
      const shared = (["dataDir", "dataLogDir"] as const).find((key) => other.config[key] === config[key]);
      if (shared !== undefined) return wrong(`${en} have the same ${shared}`, `${zh} 的 ${shared} 相同`);
      if (other.id === id) return wrong(`${en}: both have ${id} in their myid`, `${zh} 的 myid 都是 ${id}`);
    }
    seats.push(seat);
  }
  return null;
}

function lines({ config }: Seat): string {
  return JSON.stringify([...config.servers.values()]);
}
