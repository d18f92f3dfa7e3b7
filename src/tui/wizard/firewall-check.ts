/** Looks for a firewall between the hosts right after the first logins, and waits while the user opens it. */

import { type Host, probeNetwork } from "../../../provision/index.ts";
import type { Language } from "../../platform/i18n/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { describeProblem } from "../../storm/health/index.ts";
import type { SubPrompt } from "./sub-prompt.ts";
import type { WizardTranslator } from "./texts.ts";

/** The classic ports of ZooKeeper, nimbus and a worker. The real ones are not chosen yet; `up` checks those. */
const ports = [2181, 6627, 6700];

/** Repeats until no firewall is found, or the user skips this step. Returns false if the user goes back. */
export async function checkFirewalls(
  { runtime, language }: { readonly runtime: Runtime; readonly language: Language },
  hosts: readonly { readonly host: Host; readonly address: string }[],
  subPrompt: SubPrompt,
  t: WizardTranslator,
): Promise<boolean> {
  const targets = hosts.map(({ host, address }) => ({ name: host.name, address, ports, access: async () => host }));
  for (;;) {
    subPrompt.showStatus(t("firewallTrying"));
    const commands = (await probeNetwork(runtime, targets)).flatMap((problem) => {
      const { advice, command } = problem.values;
      if (typeof advice !== "object" || typeof command !== "string") return [];
      return [{ notes: [describeProblem(problem).what[language], advice[language]], command }];
    });
    if (commands.length === 0) return true;
    const answer = await subPrompt.choose({
      message: t("firewallAsk"),
      commands,
      choices: [
        { text: "again", label: t("firewallAgain"), note: t("firewallAgainNote") },
        { text: "skip", label: t("firewallSkip"), note: t("firewallSkipNote") },
      ],
      help: t("firewallHelp"),
    });
    if (answer !== "again") return answer !== null;
  }
}
