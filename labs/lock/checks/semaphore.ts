/** The closing exercise: the student's semaphore waits in queues whose other members come and go between its calls. */
import {
  type Check,
  createSearchCheck,
  type FolderCheckContext,
  queryZooKeeper,
  refuse,
  type StepVerdict,
  startDriver,
  ZooKeeperTrial,
} from "storm-lab/lab";
import { readPort } from "./lock-state.ts";
import { type Move, type Schedule, Visit } from "./visit.ts";

/** A program with more calls than this between two moves is polling, and its further calls repeat the first ones. */
const callsMax = 5;

/** Creates the check. `driver` contains the arguments of `storm-lab run`, and `visit` those for a run by hand. */
export function createSemaphoreCheck(driver: readonly string[], visit: string): Check<FolderCheckContext> {
  const expected = {
    en: "your semaphore waits for its turn and then enters, no matter when other clients join or leave",
    zh: "无论其他程序何时到来或离开，你的信号量都会排队等待，一轮到自己就进入",
  };
  const where = `storm-lab run ${visit} /room 2 30`;
  const search = createSearchCheck({
    program: driver,
    expected,
    where,
    search: async (context) => {
      await using trial = await ZooKeeperTrial.open(context.runtime, await readPort(context));
      await using program = await startDriver(context, [...driver, trial.servers]);
      return await searchSchedules((schedule) => new Visit(trial, program, schedule));
    },
  });
  return async (context) =>
    (await queryZooKeeper(context.runtime, await readPort(context), "srvr"))?.includes("Mode: standalone")
      ? search(context)
      : {
          ...refuse("server-not-running", "the ZooKeeper server is not running", "ZooKeeper 服务器没有在运行"),
          expected,
          where,
        };
}

/** Plays each schedule with all moves made while the program waits, then with one move between two of its calls. */
async function searchSchedules(createVisit: (schedule: Schedule) => Visit): Promise<StepVerdict> {
  const schedules = listSchedules();
  for (const schedule of schedules) {
    const visit = createVisit(schedule);
    const verdict = await visit.judge();
    if (verdict !== null) return verdict;
    // A program that polls cannot miss a wake-up, and would take long in each schedule.
    if (visit.polls) schedules.splice(basicSchedules.length);
    else if (schedule.hasRaces) for (const race of listRaces(schedule, visit.callCounts)) schedules.push(race);
  }
  const seen = {
    en: `in all ${schedules.length} schedules, your program acquired the semaphore exactly when its turn came`,
    zh: `在全部 ${schedules.length} 种时序下，你的信号量都恰好在轮到自己时进入`,
  };
  return { met: true, seen };
}

const leave = (place: number): Move => ({ leaves: place });
const arrive: Move = { arrives: true };

const basicSchedules: readonly Schedule[] = [
  { permits: 2, ahead: 0, moves: [] },
  // If the newcomer is quicker than the program's `create`, it gets the last permit.
  { permits: 2, ahead: 1, moves: [arrive, leave(0)], hasRaces: true },
  { permits: 2, ahead: 2, moves: [leave(0)], isWatchedLong: true },
  { permits: 2, ahead: 2, moves: [arrive, leave(1)] },
  { permits: 3, ahead: 4, moves: [leave(3), leave(1)] },
];

/** Every holder is once the first to leave, and a waiter may give up before or after it. */
function listSchedules(): Schedule[] {
  const places = (count: number) => Array.from({ length: count }, (_, place) => place);
  const oneLeaves = [1, 2, 3].flatMap((permits) =>
    places(permits).map((place) => ({ permits, ahead: permits, moves: [leave(place)], hasRaces: true })),
  );
  const twoLeave = places(3).flatMap((first) =>
    places(2).map((second) => ({ permits: 2, ahead: 3, moves: [leave(first), leave(second)], hasRaces: second === 1 })),
  );
  return [
    ...basicSchedules,
    ...oneLeaves,
    // The queue's length stays the same.
    { permits: 2, ahead: 2, moves: [{ ...arrive, ...leave(0) }], hasRaces: true },
    ...twoLeave,
    { permits: 2, ahead: 2, moves: [leave(0)], isRepeated: true },
    { permits: 5, ahead: 11, moves: [arrive, ...[0, 9, 2, 0, 5, 1, 2].map(leave)] },
  ];
}

/** Returns the schedule with one move brought forward, once for each call that the program made before that move. */
function listRaces({ permits, ahead, moves }: Schedule, callCounts: readonly number[]): Schedule[] {
  return moves.flatMap((move, index) =>
    Array.from({ length: Math.min(callCounts[index] ?? 0, callsMax) }, (_, call) => call + 1)
      // A move before the very first call only gives another initial queue.
      .filter((beforeCall) => index > 0 || beforeCall > 1)
      .map((beforeCall) => ({ permits, ahead, moves: moves.with(index, { ...move, beforeCall }) })),
  );
}
