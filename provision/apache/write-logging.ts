/** Writes the files that tell Log4j how to log. All Java processes of a machine share them. */
import { type Runtime, replaceFile, textOf } from "../../src/base/index.ts";
import { submitterLogging, workerLogging } from "./log-files.ts";

/** Returns the file's path. `storm`: the folder of Apache Storm. */
export function writeWorkerLogging(runtime: Runtime, storm: string): Promise<string> {
  return keep(runtime, `${storm}/storm-lab-worker.xml`, workerLogging);
}

/** Returns the file's path. `base`: STORM_LAB_HOME. */
export async function writeSubmitterLogging(runtime: Runtime, base: string): Promise<string> {
  await runtime.fs.makeDirectory(base);
  return keep(runtime, `${base}/submitter-log4j2.xml`, submitterLogging);
}

/** Other processes may read or write the file right now. Workers forget their log levels when it changes. */
async function keep({ fs, random }: Runtime, path: string, text: string): Promise<string> {
  if ((await textOf(fs, path)) !== text) await replaceFile(fs, path, Buffer.from(text), `.${random.uint32()}`);
  return path;
}
