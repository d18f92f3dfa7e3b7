/** Tests logging in to a Redis older than 6.0, which supports a password but no user names. */
import assert from "node:assert/strict";
import { it } from "node:test";
import type { Socket } from "../../../src/runtime/index.ts";
import { createRealHarness } from "./harness.ts";

/** Answers a login as Redis 5 does. Each command is small, so it arrives in one piece. */
function serve(socket: Socket): void {
  let isLoggedIn = false;
  const answer = ([name, ...args]: readonly string[]) => {
    if (name === "hello") return "-ERR unknown command `hello`";
    if (name !== "auth") return isLoggedIn ? "+OK" : "-NOAUTH Authentication required.";
    if (args.length > 1) return "-ERR wrong number of arguments for 'auth' command";
    isLoggedIn = args[0] === "tulip";
    return isLoggedIn ? "+OK" : "-ERR invalid password";
  };
  const data = (bytes: Uint8Array) => {
    for (const command of Buffer.from(bytes)
      .toString()
      .split(/^\*\d+\r\n/m)
      .slice(1))
      socket.write(Buffer.from(`${answer(command.match(/^[^$\s].*/gm) ?? [])}\r\n`));
  };
  socket.handle({ data, close: () => {} });
}

it("an old Redis gets the password without the user", () =>
  createRealHarness().run(async ({ runtime }) => {
    await using resources = new AsyncDisposableStack();
    const { port } = resources.adopt(await runtime.net.listen({ host: "127.0.0.1", port: 0 }, serve), (each) =>
      each.close(),
    );
    const open = (login: string) => runtime.databases.open(`redis://${login}@127.0.0.1:${port}`);
    for (const login of [":tulip", "default:tulip", "mei:tulip"]) await (await open(login)).close();
    await assert.rejects(open("mei:rose"), /invalid password/);
    await assert.rejects(open(":*****"), { code: "SL-DATABASE-REFUSED", message: /password.*cluster\.yaml/ });
  }));
