/** Opens the class that this machine serves or has joined, and reads the labs for its board. */
import { defineError, exitCodes, suggest, suggestCommand } from "../../platform/base/index.ts";
import type { Language, Text } from "../../platform/i18n/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { type Lab, readLabTexts } from "../lab-engine/index.ts";
import type { BoardLab } from "./board.ts";
import { ClassStore } from "./class-store.ts";
import { ClassMember, type MemberContext } from "./member.ts";

/** Throws SL-CLASS-NONE. */
export async function openServedClass(runtime: Runtime, folder: string): Promise<ClassStore> {
  const store = await ClassStore.open(runtime, folder);
  if (store !== null) return store;
  throw noClassError(
    { en: "no class was served on this machine", zh: "本机没有开放过课堂" },
    suggestCommand("storm-lab class serve"),
  );
}

/** Throws SL-CLASS-NONE. */
export async function openJoinedClass(files: MemberContext): Promise<ClassMember> {
  const member = await ClassMember.openLast(files);
  if (member !== null) return member;
  throw noClassError(
    { en: "you are in no class", zh: "你没有加入课堂" },
    suggest(
      { en: "join with the code on the teacher's screen: {0}", zh: "用老师屏幕上的口令加入：{0}" },
      "storm-lab class join CODE",
    ),
  );
}

/** `root` is the package's folder `labs/`. */
export function readBoardLabs(
  runtime: Runtime,
  root: string,
  labs: readonly Lab[],
  language: Language,
): Promise<BoardLab[]> {
  return Promise.all(
    labs.map(async (lab) => {
      const text = (await readLabTexts(runtime, root, lab))[language];
      const steps = lab.steps.map(({ id, promises = {} }) => ({
        id,
        title: text.steps.get(id)?.title ?? id,
        promises: new Map(Object.entries(promises).map(([name, message]) => [name, message[language]])),
      }));
      return { id: lab.id, number: lab.number, title: text.title, steps };
    }),
  );
}

const noClassError = defineError({
  code: "SL-CLASS-NONE",
  meaning: {
    en: "The command needs a class, but this machine neither serves one nor has joined one.",
    zh: "这条命令需要一个课堂，但本机既没有开放课堂，也没有加入课堂。",
  },
  hint: {
    en: "Teachers: storm-lab class serve. Students: storm-lab class join CODE.",
    zh: "老师：storm-lab class serve。学生：storm-lab class join CODE。",
  },
  exitCode: exitCodes.noCluster,
  describe: (what: Text, hint: Text) => {
    const why = {
      en: "the teacher's machine serves a class, the students' machines join it",
      zh: "老师的电脑开放课堂，学生的电脑加入课堂",
    };
    return {
      what,
      why,
      hint,
    };
  },
});
