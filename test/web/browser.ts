/** Runs Debian's headless Chromium or Firefox with pages of this machine. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { type Browser, type BrowserContextOptions, chromium, firefox, type Page } from "playwright-core";
import { createPageTranslator } from "../../src/web/page/messages.ts";
import { repositoryRoot, testLanguage, timeouts } from "../kit/index.ts";

export type { Page };

/** The texts of the web UI, in the language of a page that has no locale of its own. */
export const t = createPageTranslator(testLanguage);

/** The reason for skipping browser tests, or false to run them. */
export const webSkipped: string | false =
  process.env.STORM_LAB_WEB === "1" ? false : "needs Chromium: npm test -- --kinds web, or set STORM_LAB_WEB=1";

const quiet = ["gpu", "quic", "background-networking", "component-update", "sync"].map(
  (feature) => `--disable-${feature}`,
);
/** Sends Firefox's own requests to a closed loopback port. Requests to loopback addresses never use a proxy. */
const offline = {
  "network.proxy.type": 1,
  "network.proxy.socks": "127.0.0.1",
  "network.proxy.socks_port": 1,
  "network.proxy.socks5_remote_dns": true,
  "network.proxy.failover_direct": false,
  "network.proxy.allow_bypass": false,
  "network.connectivity-service.enabled": false,
  "network.trr.mode": 5,
};
const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** The option of `open` for a test of animations. */
export const animated = { reducedMotion: "no-preference" } as const;

export class TestBrowser implements AsyncDisposable {
  readonly #browser: Browser;
  /** The errors that pages have reported. */
  readonly complaints: string[] = [];

  private constructor(browser: Browser) {
    this.#browser = browser;
  }

  static async launch(): Promise<TestBrowser> {
    const { CHROMIUM: executablePath = "/usr/bin/chromium" } = process.env;
    return new TestBrowser(
      await chromium.launch({ executablePath, args: ["--no-sandbox", "--no-first-run", ...quiet] }),
    );
  }

  /** Playwright drives a stock Firefox through WebDriver BiDi. */
  static async launchFirefox(): Promise<TestBrowser> {
    const { FIREFOX: executablePath = "/usr/bin/firefox-esr" } = process.env;
    const firefoxUserPrefs = { ...offline, "ui.prefersReducedMotion": 1 };
    const browser = await firefox.launch({ channel: "moz-firefox", executablePath, firefoxUserPrefs });
    skipMediaEmulation(browser);
    return new TestBrowser(browser);
  }

  async open(url: string, options: BrowserContextOptions = {}): Promise<Page> {
    const context = await this.#browser.newContext({
      viewport: { width: 1280, height: 720 },
      locale: testLanguage === "zh" ? "zh-CN" : "en-US",
      // Animations take much of a core without a GPU.
      reducedMotion: "reduce",
      ...options,
    });
    const page = await context.newPage();
    page.setDefaultTimeout(timeouts.command);
    page.on("pageerror", (error) => this.complaints.push(error.message));
    page.on("console", (message) => {
      // Chromium reports each response with an error status, also an expected one.
      if (message.type() === "error" && !message.text().startsWith("Failed to load resource"))
        this.complaints.push(message.text());
    });
    await page.goto(url);
    return page;
  }

  /** Returns the ids of the browser's processes that draw pages. */
  async listRendererPids(): Promise<number[]> {
    const session = await this.#browser.newBrowserCDPSession();
    const { processInfo } = await session.send("SystemInfo.getProcessInfo");
    await session.detach();
    return processInfo.filter(({ type }) => type === "renderer").map(({ id }) => id);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#browser.close();
    assert.deepEqual(this.complaints, []);
  }
}

/** Playwright sets the colour scheme of each context, with a command that Firefox 157 and earlier don't have. */
function skipMediaEmulation(browser: Browser): void {
  type Session = { send(method: string, params: object): Promise<unknown> };
  type Internals = { _connection: { toImpl(browser: Browser): { _browserSession: Session } } };
  const session = (browser as unknown as Internals)._connection.toImpl(browser)._browserSession;
  const send = session.send.bind(session);
  session.send = async (method, params) => method === "emulation.setMediaFeaturesOverride" || send(method, params);
}

export function openTab(page: Page, name: string): Promise<void> {
  return page.getByRole("tab", { name, exact: true }).click();
}

/** Fails if a page breaks an important rule of accessibility, and names the rule. */
export async function assertAccessible(page: Page): Promise<void> {
  // The browser's debugger runs this code, so the page's Content-Security-Policy does not apply.
  await page.evaluate(axe);
  const found = await page.evaluate(async () => {
    const run = (globalThis as unknown as { axe: { run(options: object): Promise<AxeResults> } }).axe.run;
    // All rules still run. The option only stops axe from describing each passing element.
    const { violations } = await run({ resultTypes: ["violations"] });
    return violations.map(({ id, impact, nodes }) => ({
      id,
      impact,
      nodes: nodes.map(({ html, failureSummary }) => `${html} ${failureSummary}`),
    }));
  });
  assert.deepEqual(
    found.filter(({ impact }) => impact === "serious" || impact === "critical"),
    [],
    page.url(),
  );
}

interface AxeResults {
  readonly violations: readonly {
    readonly id: string;
    readonly impact: string;
    readonly nodes: readonly { readonly html: string; readonly failureSummary: string }[];
  }[];
}

/** Takes a screenshot for docs/screenshots if STORM_LAB_SCREENSHOTS=1. */
export async function takeScreenshot(page: Page, name: string, part: "whole" | "seen" = "whole"): Promise<void> {
  if (process.env.STORM_LAB_SCREENSHOTS !== "1") return;
  const path = join(repositoryRoot, "docs", "screenshots", `${name}.png`);
  await page.screenshot({ path, fullPage: part === "whole" });
}
