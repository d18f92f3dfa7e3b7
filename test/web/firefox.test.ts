/** Visits every view in Firefox. */
import { it } from "node:test";
import { createClusterHome } from "../e2e/cluster-processes.ts";
import { TestBrowser, webSkipped } from "./browser.ts";
import { fillInForms, shout, watchSubjectsChange } from "./page-journey.ts";

it("the forms and views work in Firefox", { skip: webSkipped }, async () => {
  await using lab = await createClusterHome();
  await lab.up();
  await using browser = await TestBrowser.launchFirefox();
  const url = (await lab.run(["open", "--print"])).trim();
  const visit = { ...shout, browser, url, run: (args: readonly string[]) => lab.run(args) };
  await fillInForms(visit);
  await watchSubjectsChange(visit);
});
