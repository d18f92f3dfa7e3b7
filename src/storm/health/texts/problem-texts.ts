/** The messages of every problem, by its code. Only `doctor` and `up` collect the facts for those in `doctor/`. */
import { daemonTexts } from "./daemon-texts.ts";
import { fileTexts } from "./doctor/file-texts.ts";
import { handBuiltTexts } from "./doctor/hand-built-texts.ts";
import { ownMachineTexts } from "./doctor/machine-texts.ts";
import { multilangTexts } from "./doctor/multilang-texts.ts";
import { preflightTexts } from "./doctor/preflight-texts.ts";
import { stormTexts } from "./doctor/storm-texts.ts";
import { zooKeeperTexts } from "./doctor/zookeeper-texts.ts";
import { hostTexts } from "./host-texts.ts";
import { machineTexts } from "./machine-texts.ts";
import { mistakeTexts } from "./mistake-texts.ts";
import { topologyTexts } from "./topology-texts.ts";

/** The problems that every view can report. */
export const sharedTexts = { ...hostTexts, ...machineTexts, ...daemonTexts, ...topologyTexts, ...mistakeTexts };

export const problemTexts = {
  ...ownMachineTexts,
  ...preflightTexts,
  ...fileTexts,
  ...handBuiltTexts,
  ...zooKeeperTexts,
  ...stormTexts,
  ...sharedTexts,
  ...multilangTexts,
};
