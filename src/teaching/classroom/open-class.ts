/** Opens the class that this machine serves or has joined, and reads the labs for its board. */
import {
  defineError,
  exitCodes,
  isStormLabError,
  type StormLabError,
  suggestCommand,
} from "../../platform/base/index.ts";
import type { Language, Text } from "../../platform/i18n/index.ts";
import { FsError, listFolderIfExists, type Runtime } from "../../runtime/index.ts";
import { type Lab, readLabTexts } from "../lab-engine/index.ts";
import type { BoardLab } from "./board.ts";
import { type ClassInfo, ClassStore, readClassInfo } from "./class-store.ts";
import { ClassMember } from "./member.ts";
import type { Computer } from "./session.ts";

export interface ListedClass {
  readonly name: string;
  readonly folder: string;
  /** Null means that the settings cannot be read. Opening the class then throws the reason. */
  readonly info: ClassInfo | null;
  readonly startedMs: number;
}

/** Returns the classes in `home`, the most recently opened first. */
export async function listClasses(runtime: Runtime, home: string): Promise<ListedClass[]> {
  const classes: ListedClass[] = [];
  for (const name of await listFolderIfExists(runtime.fs, home)) {
    const folder = `${home}/${name}`;
    try {
      const info = await readClassInfo(runtime, folder);
      if (info !== null) classes.push({ name, folder, info, startedMs: info.startedMs });
    } catch (error) {
      if (!isStormLabError(error) && !(error instanceof FsError)) throw error;
      // A damaged class keeps its place, so that a command without a name does not silently use another class.
      classes.push({
        name,
        folder,
        info: null,
        startedMs: (await runtime.fs.stat(`${folder}/class.json`))?.modifiedMs ?? 0,
      });
    }
  }
  return classes.sort((a, b) => b.startedMs - a.startedMs);
}

/** Finds a class by name, ignoring case as Windows folders do. Without a name, returns the first class. */
export function findClass(classes: readonly ListedClass[], name: string | undefined): ListedClass | undefined {
  return classes.find((each) => name === undefined || each.name.toLowerCase() === name.toLowerCase());
}

/** Without a name, opens the most recently served class. Throws SL-CLASS-NONE. */
export async function openServedClass(runtime: Runtime, home: string, name?: string): Promise<ClassStore> {
  const classes = await listClasses(runtime, home);
  const found = findClass(classes, name);
  const store = found === undefined ? null : await ClassStore.open(runtime, found.folder);
  if (store !== null) return store;
  throw unknownClassError(classes, name);
}

export function unknownClassError(classes: readonly ListedClass[], name: string | undefined): StormLabError {
  if (classes.length === 0)
    return noClassError(
      { en: "no class has been hosted on this computer", zh: "本机没有开放过课堂" },
      suggestCommand("storm-lab class serve"),
    );
  const names = classes.map((each) => each.name).join(", ");
  return noClassError(
    { en: `this computer has no class named "${name}"`, zh: `本机不存在名为“${name}”的课堂` },
    { en: `use one of these names: ${names}`, zh: `请使用这些名字之一：${names}` },
  );
}

/** Opens the class that this computer has joined. Throws SL-CLASS-NONE. */
export async function openJoinedClass(computer: Computer): Promise<ClassMember> {
  const member = await ClassMember.open(computer);
  if (member !== null) return member;
  throw noClassError(
    { en: "you are not signed in to a class", zh: "你没有加入课堂" },
    suggestCommand("storm-lab class join"),
  );
}

/** Loads the labs for the board. */
export function readBoardLabs(runtime: Runtime, labs: readonly Lab[], language: Language): Promise<BoardLab[]> {
  return Promise.all(
    labs.map(async (lab) => {
      const text = (await readLabTexts(runtime, lab))[language];
      const steps = lab.steps.map(({ id, kind, invariants = {} }) => ({
        id,
        title: text.steps.get(id)?.title ?? id,
        isExercise: kind === "exercise",
        invariants: new Map(Object.entries(invariants).map(([name, message]) => [name, message[language]])),
      }));
      return { id: lab.id, number: lab.number, title: text.title, steps };
    }),
  );
}

const noClassError = defineError({
  code: "SL-CLASS-NONE",
  meaning: {
    en: "The command requires a class, but this machine is not hosting one and has not joined one.",
    zh: "这条命令需要一个课堂，但本机既没有开放课堂，也没有加入课堂。",
  },
  hint: {
    en: "Teachers: run `storm-lab class serve`. Students: run `storm-lab class join CODE`.",
    zh: "老师请运行 `storm-lab class serve`；学生请运行 `storm-lab class join CODE`。",
  },
  exitCode: exitCodes.noCluster,
  describe: (what: Text, hint: Text) => {
    const why = {
      en: "the teacher's machine hosts a class, and the students' machines join it",
      zh: "老师的电脑开放课堂，学生的电脑加入课堂",
    };
    return {
      what,
      why,
      hint,
    };
  },
});
