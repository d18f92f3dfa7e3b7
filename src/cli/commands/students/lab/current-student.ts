/** Finds the student who is using this computer, and their progress. */
import { getHomeFolder, type Runtime } from "../../../../runtime/index.ts";
import { type Computer, findCurrentStudent, getProfileFolder } from "../../../../teaching/classroom/index.ts";
import { ProgressFile } from "../../../../teaching/lab-engine/index.ts";
import { getLabsHome } from "./open-catalog.ts";

export function getComputer(runtime: Runtime): Computer {
  return { runtime, labsHome: getLabsHome(), home: getHomeFolder() };
}

/**
 * Returns the current student and their progress file. The student is null if nobody has joined a class. Throws
 * SL-DATA-FORMAT.
 */
export async function openCurrentProgress(runtime: Runtime) {
  const computer = getComputer(runtime);
  const student = await findCurrentStudent(computer);
  return { student, file: await ProgressFile.open(runtime, getProfileFolder(computer, student)) };
}
