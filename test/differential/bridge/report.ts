/** Each task of a run through the bridge prints one report when it is done. BridgeInterpreter.java collects them. */

export function printReport(report: unknown): void {
  process.stdout.write(`report ${JSON.stringify(report)}\n`);
}
