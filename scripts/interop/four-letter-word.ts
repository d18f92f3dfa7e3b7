/** Sends a four-letter word to a ZooKeeper server, storm-lab's or Apache's, without using storm-lab's own client. */
import { connect } from "node:net";

/** Returns the whole response, or null when none comes within `deadlineMs`. */
export function sendFourLetterWord(
  port: number,
  word: string,
  host = "127.0.0.1",
  deadlineMs = 2000,
): Promise<string | null> {
  return new Promise((resolve) => {
    const socket = connect({ host, port });
    let answer = "";
    socket.setTimeout(deadlineMs, () => socket.destroy());
    socket.setEncoding("utf8");
    socket.on("connect", () => socket.write(word));
    socket.on("data", (text: string) => {
      answer += text;
    });
    socket.on("error", () => {});
    socket.on("close", () => resolve(answer === "" ? null : answer));
  });
}

export type ServerMode = "leader" | "follower" | "observer" | "standalone";

/** Returns the `Mode:` of `srvr`; null while the server does not answer clients. */
export async function fetchServerMode(port: number, host = "127.0.0.1"): Promise<ServerMode | null> {
  const mode = /^Mode: (leader|follower|observer|standalone)$/m.exec(
    (await sendFourLetterWord(port, "srvr", host)) ?? "",
  );
  return mode === null ? null : (mode[1] as ServerMode);
}
