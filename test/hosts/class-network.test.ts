/** Serves a class on a machine whose network comes up late. The machine is a network namespace. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { classMessages } from "../../src/cli/index.ts";
import { parseClassAddress } from "../../src/teaching/classroom/index.ts";
import { createTemporaryDirectory, getStormLabCommand, startProcess, textPattern, timeouts } from "../kit/index.ts";
import { hostsSkipped } from "./hosts-skipped.ts";

it("class serve warns when it has only loopback, and prints a new join code when a network appears", {
  skip: hostsSkipped,
}, async () => {
  await using home = await createTemporaryDirectory();
  const env = { STORM_LAB_HOME: home.path };
  const alone = ["--net", "sh", "-c", 'ip link set lo up && exec "$@"', "sh"];
  await using serve = startProcess("unshare", [...alone, ...getStormLabCommand(), "class", "serve"], { env });
  await serve.waitForLine(textPattern(classMessages.alone), timeouts.command);
  const [, first = ""] = await serve.waitForLine(/class join (\S+)/, timeouts.command);
  assert.equal(parseClassAddress(first).host, "127.0.0.1");
  const cable = "ip link add eth0 type veth peer name eth1 && ip address add 192.168.1.20/24 dev eth0";
  const script = `${cable} && ip link set eth0 up && ip link set eth1 up`;
  await using plug = startProcess("nsenter", ["--net", "--target", String(serve.pid), "sh", "-c", script]);
  await plug.assertExit(0, timeouts.command);
  const [, second = ""] = await serve.waitForLine(new RegExp(`class join (?!${first})(\\S+)`), timeouts.command);
  assert.equal(parseClassAddress(second).host, "192.168.1.20");
});
