/** Tests the addresses and the search of the web site, with the real documents. */
import assert from "node:assert/strict";
import { after, it } from "node:test";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { collectDocumentFiles, Documents, serveDocuments } from "../../src/web/docs/index.ts";
import { repositoryRoot } from "../kit/index.ts";

const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
const documents = new Documents(await collectDocumentFiles(runtime.fs, repositoryRoot));
const server = await serveDocuments(runtime, documents, { port: 0, language: "en" });
after(() => server[Symbol.asyncDispose]());

async function get(path: string) {
  const response = await fetch(`http://127.0.0.1:${server.port}${path}`);
  return { status: response.status, html: await response.text() };
}

async function findPages(query: string): Promise<string[]> {
  const { html } = await get(`/en/search?q=${encodeURIComponent(query)}`);
  return [...html.matchAll(/<li lang="\w+"><a href="([^"]*)/g)].map(([, url = ""]) => url);
}

it("responds with 404 to a URL that matches no page", async () => {
  const expected = {
    "/": 200,
    "//": 200,
    "/zh": 200,
    "/docs/install.md": 200,
    "/install.md": 404,
    "/favicon.ico": 404,
    "//x": 404,
  };
  for (const [path, status] of Object.entries(expected)) assert.equal((await get(path)).status, status, path);
});

it("ranks a concept's chapter first for its usual Chinese term, even on the English site", async () => {
  const chapters = {
    "01": ["拓扑", "元组", "数据流", "什么是拓扑", "元组是什么？", "反压"],
    "02": ["分组", "流分组", "字段分组", "随机分组", "并行度"],
    "03": ["确认", "元组树"],
    "04": ["检查点", "精确一次"],
    "07": ["容错", "心跳"],
    "08": ["临时节点", "顺序节点"],
    "10": ["原子广播"],
  };
  const findFirst = async (language: string, query: string) =>
    /class="results">.*?href="([^"#]*)/.exec((await get(`/${language}/search?q=${query}`)).html)?.[1] ?? "";
  for (const [chapter, queries] of Object.entries(chapters))
    for (const query of queries)
      for (const language of ["zh", "en"])
        assert.match(await findFirst(language, query), new RegExp(`^/zh/docs/book/${chapter}-`), query);
  assert.equal(await findFirst("zh", "ＺＡＢ"), "/zh/docs/book/10-zab.md");
});

it("has the page that answers a question among the first five results", async () => {
  const answers = {
    "02-groupings": ["what does fieldsGrouping do", "fieldsGrouping 的作用"],
    "docs/drpc.md": ["How do I call a DRPC function?", "如何调用 DRPC 函数"],
    "07-when-a-worker-dies": ["what happens when a worker dies", "worker 挂了会怎么样"],
    "docs/install.md": ["how do I install it on Windows", "怎么在 Windows 上安装"],
    "docs/homework.md": ["how do I grade homework", "老师怎么批改作业", "怎么知道学生有没有抄作业"],
    "cluster/02-hosts": ["How do I deploy it on several computers?", "怎么把集群部署到多台电脑上"],
    "10-troubleshooting": ["why does my topology have no output", "我的拓扑一直没有数据输出，是什么原因？"],
    "faq.md#how-do-i-submit": ["How do I submit my own jar to the cluster?"],
    "faq.md#why-does-my-topology": ["My topology is running but nothing is being emitted, what should I check?"],
    "faq.md#how-do-i-pause-or-kill": ["How can I get rid of a topology that I submitted earlier?"],
    "faq.md#what-if-my-laptop": ["It freezes, can it use less RAM?"],
    "faq.md#怎么修改并行度": ["我想给正在运行的拓扑增加并行度，应该怎么做？"],
    "faq.md#怎么演示": ["上课时我想演示一个节点宕机后任务会怎样，该怎么操作？"],
  };
  for (const [page, questions] of Object.entries(answers))
    for (const question of questions) {
      const first = decodeURI((await findPages(question)).slice(0, 5).join(" "));
      assert.ok(first.includes(page), `${question}: ${first}`);
    }
});

it("lists error codes after the other pages, unless a code is typed", async () => {
  const areCodes = (await findPages("ephemeral")).map((url) => url.includes("errors.md"));
  assert.deepEqual([areCodes[0], areCodes.at(-1)], [false, true]);
  assert.deepEqual(areCodes, areCodes.toSorted());
  assert.equal((await findPages("SL-ZK-NO-NODE"))[0], "/en/docs/errors.md#sl-zk-no-node");
});
