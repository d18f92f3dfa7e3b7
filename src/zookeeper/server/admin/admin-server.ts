/**
 * Serves the admin commands over HTTP: `GET /commands/<name>` returns JSON. It is off unless admin.enableServer=true,
 * because Storm's UI has the same default port, 8080. Source: AdminServer and Commands of ZooKeeper 3.8.
 */

import { type HttpHandler, type HttpResponse, type HttpServer, serveHttp } from "../../../network/http/index.ts";
import { getErrorMessage, isStormLabError } from "../../../platform/base/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import type { ZooConfig } from "../config/config.ts";
import { listHostNames } from "../config/config-hosts.ts";
import { portError } from "../errors.ts";
import type { ZooKeeperServer } from "../server.ts";
import { listAdminCommands, runAdminCommand } from "./admin-commands.ts";

const connectionsMax = 100;

/** Starts the admin server, and resolves when it is listening. */
export async function openAdminServer(
  runtime: Runtime,
  server: ZooKeeperServer,
  { address: host, port, path }: ZooConfig["admin"],
): Promise<HttpServer> {
  const root = path.replace(/\/+$/, "");
  const options = {
    ...{ name: "ZooKeeper's admin server", portKey: "admin.serverPort", host, port, connectionsMax, bodyBytesMax: 0 },
    service: "zookeeper" as const,
    names: listHostNames(server.config),
    // A GET can reset the statistics.
    hasUnsafeGet: true,
    handler: createAdminHandler(runtime, server, root),
  };
  try {
    const admin = await serveHttp(runtime, options);
    runtime.log.info(`Started AdminServer on address ${host ?? "0.0.0.0"}, port ${admin.port} and command URL ${root}`);
    return admin;
  } catch (error) {
    throw portError(isStormLabError(error) ? error.cause : error, port, "admin.serverPort");
  }
}

function createAdminHandler({ log }: Runtime, server: ZooKeeperServer, root: string): HttpHandler {
  const route = async (method: string, target: string): Promise<HttpResponse> => {
    const [path = "", query = ""] = target.split("?");
    if (method !== "GET") return createTextResponse(405, "GET only\n");
    if (path === root || path === `${root}/`) return { status: 200, contentType: "text/html", body: renderLinks(root) };
    if (!path.startsWith(`${root}/`)) return createTextResponse(404, "not found\n");
    const answer = await runAdminCommand(server, path.slice(root.length + 1), query);
    return { status: 200, contentType: "application/json", body: formatJavaJson(answer) };
  };
  return ({ method, target }, answer) => {
    route(method, target).then(answer, (error: unknown) => {
      log.warn(`admin command failed: ${getErrorMessage(error)}`);
      answer(createTextResponse(500, "the command failed\n"));
    });
    return null;
  };
}

function renderLinks(root: string): string {
  return listAdminCommands()
    .map((name) => `<a href="${root}/${name}">${name}</a>\n<br/>\n`)
    .join("");
}

/** Formats JSON like Jackson: two spaces of indentation, and a space on both sides of a colon. */
function formatJavaJson(value: unknown): string {
  return JSON.stringify(value, null, 2).replace(/^(\s*"(?:[^"\\]|\\.)*"):/gm, "$1 :");
}

function createTextResponse(status: number, body: string): HttpResponse {
  return { status, contentType: "text/plain", body };
}
