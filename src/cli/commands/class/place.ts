/** Finds the files of a class on this machine, for the teacher and for a student, and the labs for the board. */
import { homedir } from "node:os";
import { type BoardLab, ClassBook, ClassMember, type MemberPlace } from "../../../../labs/class/index.ts";
import { readLabTexts } from "../../../../labs/engine/index.ts";
import { labTable } from "../../../../labs/lab-table.ts";
import { exitCodes, type Runtime, StormLabError } from "../../../base/index.ts";
import type { Language, Text } from "../../../language/index.ts";
import { zeromqLinks } from "../../../transport/index.ts";
import type { CommandContext } from "../../command.ts";
import { clusterHome } from "../cluster/place.ts";
import { labsRoot } from "../lab/desk.ts";

export function openClassRuntime(context: CommandContext): Runtime {
  return context.openRuntime({ name: "class", level: "warn", keepsFilesPrivate: true, links: zeromqLinks() });
}

/** The folder of the class that this machine serves. */
export function servedFolder(): string {
  return `${clusterHome()}/class/served`;
}

/** Throws SL-CLASS-NONE. */
export async function servedClass(runtime: Runtime): Promise<ClassBook> {
  const book = await ClassBook.open(runtime, servedFolder());
  if (book !== null) return book;
  throw noClass({ en: "no class was served on this machine", zh: "本机没有开放过课堂" }, "storm-lab class serve");
}

export function memberPlace(runtime: Runtime): MemberPlace {
  const home = clusterHome();
  return { runtime, folder: `${home}/class/joined`, eventsPath: `${home}/labs/events.ndjson`, home: homedir() };
}

/** Throws SL-CLASS-NONE. */
export async function joinedClass(runtime: Runtime): Promise<ClassMember> {
  const member = await ClassMember.openLast(memberPlace(runtime));
  if (member !== null) return member;
  throw noClass(
    { en: "you are in no class", zh: "你没有加入课堂" },
    {
      en: "join with the word on the teacher's screen: storm-lab class join WORD",
      zh: "用老师屏幕上的口令加入：storm-lab class join 口令",
    },
  );
}

export function boardLabs(runtime: Runtime, language: Language): Promise<BoardLab[]> {
  return Promise.all(
    labTable.map(async (lab) => {
      const text = (await readLabTexts(runtime, labsRoot(), lab))[language];
      const steps = lab.steps.map(({ id, promises = {} }) => ({
        id,
        title: text.steps.get(id)?.title ?? id,
        promises: new Map(Object.entries(promises).map(([name, words]) => [name, words[language]])),
      }));
      return { id: lab.id, number: lab.number, title: text.title, steps };
    }),
  );
}

function noClass(what: Text, hint: string | Text): StormLabError {
  const why = {
    en: "the teacher's machine serves a class, the students' machines join it",
    zh: "老师的电脑开放课堂，学生的电脑加入课堂",
  };
  return new StormLabError({ code: "SL-CLASS-NONE", what, why, hint, exitCode: exitCodes.noCluster });
}
