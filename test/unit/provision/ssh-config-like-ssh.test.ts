/**
 * Compares our reading of ssh's configuration with `ssh -G`. Verified with OpenSSH 9.2. docs/design/dependencies.md
 * lists the known differences.
 */
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { readSshConfig } from "../../../provision/hosts/ssh/config.ts";
import { createTemporaryDirectory, startProcess, timeouts, waitForOutput } from "../../kit/index.ts";

const ssh = "/usr/bin/ssh";
const skip = existsSync(ssh) ? false : `there is no ${ssh}`;

/** Each text is read for the host `node`. */
const cases: Readonly<Record<string, string>> = {
  "the first value counts": "Host node\n User first\nHost *\n User second\n",
  "? needs one character": "Host node?\n User wrong\nHost nod?\n User right\n",
  "! excludes a host": "Host * !node\n User wrong\n",
  "a comma does not separate Host patterns": "Host other,node\n User wrong\n",
  "Match host sees the HostName": "HostName %h.lab\nMatch host node\n User wrong\nMatch host node.lab\n User right\n",
  "Match originalhost does not see it": "HostName other\nMatch originalhost node\n User right\n",
  "a comma separates Match patterns": "Match host other,node\n User right\n",
  "# inside a value begins no comment": "User a#b # comment\n",
  "keys have any case, and values may follow = in quotes": 'uSER = "a b"\r\n',
  "an included file is read in its place": "Include INCLUDED\nUser late\n",
  "an included file is skipped in another host's block": "Host other\n Include INCLUDED\n",
};

describe("the ssh config reader finds the same user as ssh", { skip }, () => {
  for (const [title, template] of Object.entries(cases))
    it(title, async () => {
      await using folder = await createTemporaryDirectory();
      const included = folder.join("included");
      const includedText = "User included\n";
      const text = `${template.replace("INCLUDED", included)}Host *\n User fallback\n`;
      await writeFile(included, includedText, { mode: 0o600 });
      await writeFile(folder.join("config"), text);
      const printed = await waitForOutput(
        startProcess(ssh, ["-G", "-F", folder.join("config"), "node"]),
        timeouts.command,
      );
      const { user } = readSshConfig(text, "node", new Map([[included, [includedText]]]));
      assert.equal(`user ${user}`, /^user .*$/m.exec(printed)?.[0]);
    });
});
