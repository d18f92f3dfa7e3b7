/** Prints what the functions for Java programs report. */
import { getSoftwareKind, getText } from "../../../provision/index.ts";
import type { JarWarningEvent, JavaEvent, StormInstallEvent } from "../../storm/java/index.ts";
import type { CommandContext } from "../command.ts";
import { printSubmitEvent } from "./submit-output.ts";
import { getCommandTranslator, warn } from "./texts.ts";

/** `cluster` is what people call it. */
export function printJavaEvent(context: CommandContext, cluster: string, event: JavaEvent): void {
  const { stderr } = context;
  const translate = getCommandTranslator(context);
  switch (event.type) {
    case "stormUploadStarted":
      stderr.write(
        `${translate("givesStorm", { version: event.version, megabytes: toMegabytes(event.totalBytes) })}\n`,
      );
      break;
    case "artifactsDownloadStarted": {
      const names = event.artifacts.map(({ group, artifact, version }) => `${group}:${artifact}:${version}`).join(", ");
      stderr.write(`${translate("getArtifacts", { names })}\n`);
      break;
    }
    case "output":
      stderr.write(`${event.line}\n`);
      break;
    case "keyIgnored":
      warn(context, translate("ignoredInTopology", { key: event.key, name: event.name }));
      break;
    case "uploadProgress":
    case "submitted":
      printSubmitEvent(context, cluster, event);
      break;
    default:
      printJavaSetupEvent(context, event);
  }
}

/** Prints what happens before Java starts. */
export function printJavaSetupEvent(context: CommandContext, event: StormInstallEvent | JarWarningEvent): void {
  if (event.type === "jarWarning") warn(context, event.text[context.globals.language]);
  else printStormInstallEvent(context, event);
}

function printStormInstallEvent(context: CommandContext, event: StormInstallEvent): void {
  const { globals, stderr } = context;
  const translate = getCommandTranslator(context);
  if (event.type === "stormInstallStarted") {
    const size = getSoftwareKind(event.software.source) === "version" ? ` ${translate("stormSize")}` : "";
    stderr.write(`${getText(event.software)[globals.language]}${size}\n`);
  } else if (stderr.interactive) {
    const isFinished = event.type === "stormInstallFinished";
    stderr.write(
      isFinished ? "\r\u001b[K" : `\r${translate("gotBytes", { megabytes: toMegabytes(event.receivedBytes) })}`,
    );
  }
}

function toMegabytes(bytes: number): number {
  return Math.round(bytes / 1e6);
}
