/** Explains that the port of a program's web server is taken. This code is pure. */
import { suggest } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { Advice } from "../diagnose/advice.ts";
import type { JavaException } from "../diagnose/java-exception.ts";

/** The default port of both Spring Boot and a cluster's web page. */
const sharedPort = "8080";
/** The line that WebServerHooks.java prints when it moves a web server to another port. */
const movedLine = /storm-lab: port (\d+) is in use; the web server is listening on (\d+)/;

/** Converts the agent's line about a moved web server to a message for the user. Returns null for other lines. */
export function describeMovedPort(line: string): Text | null {
  const [, wanted, port] = movedLine.exec(line) ?? [];
  if (wanted === undefined) return null;
  const reason = describeTakenPort(wanted);
  return {
    en: `The program's web server is listening on port ${port}, because ${reason.en}.`,
    zh: `程序的 Web 服务器改用端口 ${port}，因为${reason.zh}。`,
  };
}

/** Returns advice if Spring Boot's web server could not listen on its port, or undefined. */
export function adviseTakenPort({ type, message }: JavaException): Advice | undefined {
  const [, port] = (/^(PortInUse|ConnectorStartFailed)Exception$/.test(type) && /port (\d+)/i.exec(message)) || [];
  if (port === undefined) return undefined;
  const reason = describeTakenPort(port);
  const change = {
    en: "set server.port to a free port in application.properties or application.yml",
    zh: "在 application.properties 或 application.yml 里把 server.port 设为空闲的端口",
  };
  const stopPage = {
    en: `run \`{0}\` to stop the web UI, or ${change.en}`,
    zh: `运行 \`{0}\` 停止该页面，或${change.zh}`,
  };
  return {
    why: { en: `Spring Boot cannot start because ${reason.en}`, zh: `Spring Boot 无法启动，因为${reason.zh}` },
    hint: port === sharedPort ? suggest(stopPage, "storm-lab stop ui") : change,
  };
}

function describeTakenPort(port: string): Text {
  const taken = { en: `port ${port} is already in use`, zh: `端口 ${port} 已被占用` };
  if (port !== sharedPort) return taken;
  return {
    en: `${taken.en}. The web UI of a storm-lab cluster uses that port by default`,
    zh: `${taken.zh}。storm-lab 集群的页面默认使用这个端口`,
  };
}
