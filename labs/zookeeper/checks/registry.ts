/**
 * The closing exercise: the student's program joins a group and follows its members. Other members come and go, and the
 * program's previous session expires, between any two of its calls.
 */
import {
  type Check,
  createSearchCheck,
  type FolderCheckContext,
  type InputRandom,
  refuse,
  type StepVerdict,
  startStudentProgram,
  withEvents,
  ZooKeeperTrial,
} from "storm-lab/lab";
import { type Change, Group } from "./group.ts";
import { readValidConfigs } from "./server-configs.ts";
import { fetchStatuses, isServing } from "./servers.ts";

/** Plays a scenario in a new group, with a new process. */
type Play = (scenario: (group: Group) => Promise<StepVerdict | null>) => Promise<StepVerdict | null>;

const surnames = ["li", "wang", "zhang", "liu", "chen", "yang", "zhao", "wu"];
/** A program with more calls than this in a row is polling, and its further calls repeat the first ones. */
const callsMax = 4;
/** The session timeout of the lab's programs. A crashed program's node stays at least about this long. */
const sessionMs = 4000;

/** Creates the check. `program` contains the arguments of `storm-lab run`. */
export function createMembersCheck(...program: readonly string[]): Check<FolderCheckContext> {
  const expected = {
    en: "your program remains a member while it is running, even after a restart, and prints the member list after each change",
    zh: "你的程序在运行期间一直是成员（重启之后也是），并且每次变化之后都打印成员名单",
  };
  const where = `storm-lab run ${program.join(" ")} /members anna`;
  let port = 0;
  const search = createSearchCheck({
    program,
    expected,
    where,
    search: (context, random) => {
      const names = drawNames(random);
      return searchScenarios(async (scenario) => {
        await using trial = await ZooKeeperTrial.open(context.runtime, port);
        const start = (name: string) => startStudentProgram(context, [...program, trial.path, name, trial.servers]);
        await using group = new Group(trial, names, start);
        const verdict = await scenario(group);
        return verdict && withEvents(verdict, trial.events);
      });
    },
  });
  return async (context) => {
    const server = (await fetchStatuses(context.runtime, await readValidConfigs(context))).find(isServing);
    if (server === undefined)
      return { ...refuse("not-serving", "no server is serving clients", "没有服务器在提供服务"), expected, where };
    port = server.port;
    return { ...(await search(context)), where: `${where} 127.0.0.1:${port}` };
  };
}

/** The first name is the program's. The second begins with it, which a sloppy comparison takes for the same. */
function drawNames(random: InputRandom): string[] {
  const [own = "", ...others] = random.shuffle(surnames).map((name) => `${name}${random.drawInteger(10, 99)}`);
  return [own, `${own}b`, ...others];
}

async function searchScenarios(play: Play): Promise<StepVerdict> {
  let usesProxy: boolean | undefined;
  const races: Promise<StepVerdict | null>[] = [];
  const tryRace = (race: Restart) => {
    const run = play((group) => restart(group, race));
    // Its error is thrown below, once all programs have stopped.
    run.catch(() => {});
    races.push(run);
  };
  // The scenarios run side by side, because most of their time is spent waiting.
  const basics = [
    play(async (group) => {
      const verdict = (await joinNewGroup(group)) ?? (await followChanges(group));
      usesProxy = group.trial.calls.length > 0;
      return verdict;
    }),
    play((group) => restart(group, { tryRace, isUnobservable: () => usesProxy === false })),
  ];
  await Promise.allSettled(basics);
  await Promise.allSettled(races);
  const verdict = (await Promise.all([...basics, ...races])).find(Boolean) ?? (usesProxy ? null : ignoresServers);
  const seen = {
    en: "every list was correct and the program rejoined after a restart, regardless of when the changes occurred between its calls",
    zh: "无论变化发生在哪两次调用之间，每次的名单都正确，程序重启后也能重新加入",
  };
  return verdict ?? { met: true, seen };
}

const ignoresServers = refuse(
  "servers-ignored",
  "the program did not connect to the servers in its third argument, so the check cannot observe its calls",
  "程序没有连接第三个参数给出的服务器，而检查要靠它来跟踪程序的调用",
);

/** Another member creates the group's node just before the program does, and joins just before its first watch. */
async function joinNewGroup(group: Group): Promise<StepVerdict | null> {
  const { trial } = group;
  await trial.setExists(false);
  trial.events.push({ en: "The group znode does not exist yet.", zh: "组的节点还不存在。" });
  let isCreatingGroup = false;
  await trial.play(
    [
      {
        isBefore: ({ isPersistent, path }) => {
          isCreatingGroup = isPersistent && path === trial.path;
          return isCreatingGroup;
        },
        act: async () => {
          if (!isCreatingGroup) return;
          trial.events.push({ en: "Another program creates the group znode.", zh: "另一个程序创建了组的节点。" });
          await trial.setExists(true);
        },
      },
      {
        isBefore: ({ name, watches }) => name !== "exists" && watches,
        act: async () => ((await group.hasJoined()) ? group.change("join") : undefined),
      },
    ],
    () => group.hasSettled(),
    () => group.start(() => group.hasSettled() || group.hasJoined()),
  );
  return (await group.judgeJoin()) ?? group.judgeList();
}

/** Makes single changes, then pairs whose second change comes before each call with which the program reacts. */
async function followChanges(group: Group): Promise<StepVerdict | null> {
  const { trial } = group;
  /** The most calls with which the program has reacted to one change. */
  let calls = 0;
  let earlierCalls = Infinity;
  const play = async (first: Change, second?: Change, beforeCall?: number) => {
    const act = () => {
      if (second === undefined) calls = Math.max(calls, trial.calls.length - earlierCalls);
      earlierCalls = trial.calls.length;
      group.summarizeEvents();
      return group.change(first);
    };
    const isBefore = (_call: unknown, count: number) => count === beforeCall;
    const race = second === undefined ? [] : [{ isBefore, act: () => group.change(second) }];
    await trial.play([{ act }, ...race], () => !group.isRunning());
    return group.judgeList(second !== undefined);
  };
  // The group shrinks to the program alone, and the members that have left come back.
  for (const change of ["join", "leave", "leave", "join", "join"] as const) {
    const verdict = await play(change);
    if (verdict !== null) return verdict;
  }
  for (let call = 1; call <= Math.min(calls, callsMax); call++) {
    const verdict =
      (await play("join", "leave", call)) ?? (await play("join", "join", call)) ?? (await play("leave", "leave", call));
    if (verdict !== null) return verdict;
  }
  return null;
}

interface Restart {
  /** The call before which the old session expires, from 1. Default: it expires while the program waits. */
  readonly beforeCall?: number;
  /** True means that another member joins first, which wakes a program that watches the whole group. */
  readonly isDisturbed?: boolean;
  /** Receives the variants that are worth trying, too. */
  readonly tryRace?: (race: Restart) => void;
  /** Returns true if the program is known to bypass the proxy. */
  readonly isUnobservable?: () => boolean;
}

/** Starts the program while the node of its previous session still exists. */
async function restart(group: Group, options: Restart): Promise<StepVerdict | null> {
  const { beforeCall, isDisturbed, tryRace, isUnobservable } = options;
  const { trial, own } = group;
  const ownPath = `${trial.path}/${own}`;
  await group.change("join");
  const expire = await trial.addInSession(own);
  const oldOwner = await trial.findOwner(own);
  trial.events.push({
    en: `Member "${own}" crashes. Its session has not expired yet, so its znode still exists.`,
    zh: `${own} 崩溃了。它的会话还没有过期，所以节点还在。`,
  });
  const findDelete = () => trial.calls.findIndex(({ name, path }) => name === "delete" && path === ownPath);
  const start = async () => {
    await group.start(() => group.hasSettled() || isUnobservable?.() === true);
    // A program without a watch has to keep trying for as long as a real session would last.
    const isReady = () => trial.watched.size > 0 || findDelete() >= 0 || trial.calls.length >= (beforeCall ?? Infinity);
    await group.waitUntil(() => isReady() || group.hasSettled(), sessionMs);
  };
  const act = async () => {
    if (!group.isRunning()) return;
    for (const race of listRaces(group, findDelete())) tryRace?.(race);
    trial.events.push({ en: "The old session expires.", zh: "旧的会话过期。" });
    await expire();
  };
  const disturb = isDisturbed ? [{ act: () => group.change("join") }] : [];
  await trial.play(
    [...disturb, { isBefore: (_call, count) => count === beforeCall, act }],
    () => !group.isRunning(),
    start,
  );
  const verdict = (await group.judgeRejoin(oldOwner, beforeCall !== undefined)) ?? (await group.judgeList());
  if (verdict !== null) return verdict;
  await trial.play([{ act: () => group.change("join") }], () => !group.isRunning());
  return group.judgeList();
}

/** The expiry matters only after the program has seen the old node, and until it has deleted that node. */
function listRaces({ trial, own }: Group, deleteIndex: number): Restart[] {
  const { calls, path, watched } = trial;
  const seenIndex = calls.findIndex((call) => call.path === `${path}/${own}` || call.name === "getChildren");
  const lastIndex = Math.min(deleteIndex < 0 ? calls.length - 1 : deleteIndex, seenIndex + callsMax - 1);
  const races = Array.from({ length: lastIndex - seenIndex }, (_, index) => ({ beforeCall: seenIndex + index + 2 }));
  return deleteIndex < 0 && watched.has(path) ? [...races, { isDisturbed: true }] : races;
}
