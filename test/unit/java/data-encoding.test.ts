import assert from "node:assert/strict";
import { it } from "node:test";
import { requireReadableData } from "../../../src/java/needs/data-encoding.ts";
import { findNeeds } from "../../../src/java/needs/find-needs.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { encodeDoubleBytes, savedForms } from "../../kit/saved-text.ts";

const fileReader = "java/io/FileReader.<init>:(Ljava/lang/String;)V";

function listFiles(call: string, ...values: string[]): readonly string[] {
  const constants = [{ target: call, values, site: "City.java:1" }];
  return findNeeds({ calls: [call], constants, readSettings: () => [], hasMysqlDriver: false }).defaultCharsetFiles;
}

it("a data file is examined only if the program reads text without naming a charset", () => {
  assert.deepEqual(listFiles(fileReader, "city.txt", "hello"), ["city.txt"]);
  assert.deepEqual(listFiles(fileReader, "city.txt", "GBK"), []);
  assert.deepEqual(listFiles("java/util/Scanner.<init>:(Ljava/lang/String;)V", "city.txt"), []);
  assert.deepEqual(
    listFiles("java/io/InputStreamReader.<init>:(Ljava/io/InputStream;Ljava/lang/String;)V", "city.txt"),
    [],
  );
});

it("a data file that Java would garble is refused", async () => {
  const world = new SimulatedWorld({ seed: 1 });
  const { fs } = world.start({ host: "a" }).runtime;
  const refused: string[] = [];
  const tryEach = async () => {
    for (const [form, bytes] of savedForms("南京\n")) {
      await fs.writeFile("/city.txt", bytes);
      await requireReadableData(
        fs,
        { defaultCharsetFiles: ["none.txt", "city.txt"], gbkFiles: [] },
        "/",
        undefined,
      ).catch(({ code }) => refused.push(`${form}: ${code}`));
    }
  };
  await world.finish(tryEach(), { what: "the checks" });
  assert.deepEqual(
    refused,
    ["GBK", "UTF-16", "UTF-16 BE"].map((form) => `${form}: SL-JAVA-DATA-ENCODING`),
  );
});

it("a program that tries GBK is refused a Big5 file, unless it also names Big5", async () => {
  const world = new SimulatedWorld({ seed: 1 });
  const { fs } = world.start({ host: "a" }).runtime;
  const check = async (bytes: Uint8Array, ...charsets: string[]): Promise<void> => {
    await fs.writeFile("/city.txt", bytes);
    const constants = [{ target: "main", values: ["city.txt", ...charsets], site: "main" }];
    const needs = findNeeds({ calls: [], constants, readSettings: () => [], hasMysqlDriver: false });
    await requireReadableData(fs, needs, "/", undefined);
  };
  const checkAll = async (): Promise<void> => {
    for (const bytes of savedForms("南京\n").values()) await check(bytes, "GB18030");
    const big5 = encodeDoubleBytes("今天天氣很好，我們去公園散步。\n", "big5");
    await check(big5, "GB18030", "Big5");
    await assert.rejects(check(big5, "GB18030"), { details: { file: "city.txt", encoding: "Big5" } });
  };
  await world.finish(checkAll(), { what: "the checks" });
});

it("the data files of a folder are examined if the program lists folders", async () => {
  const constants = [{ target: "main", values: ["data", "."], site: "main" }];
  const calls = [fileReader, "java/io/File.listFiles:()[Ljava/io/File;"];
  const { defaultCharsetFiles } = findNeeds({ calls, constants, readSettings: () => [], hasMysqlDriver: false });
  assert.deepEqual(defaultCharsetFiles, ["data"]);
  const world = new SimulatedWorld({ seed: 1 });
  const { fs } = world.start({ host: "a" }).runtime;
  const check = async () => {
    await fs.makeDirectory("/data");
    await fs.writeFile("/data/city.csv", new Map(savedForms("南京\n")).get("GBK") ?? Buffer.alloc(0));
    await assert.rejects(requireReadableData(fs, { defaultCharsetFiles, gbkFiles: [] }, "/", undefined), {
      message: /data\/city\.csv/,
    });
  };
  await world.finish(check(), { what: "the check" });
});
