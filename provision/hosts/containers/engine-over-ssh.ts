/** Reaches the engine of `DOCKER_HOST=ssh://…` as the docker command does, with the login that SSH hosts use. */
import { type Connection, connect, openChannel } from "../ssh/connection.ts";
import { formatTarget } from "../ssh/errors.ts";
import { type Channel, type HttpAgent, loadSshLibrary } from "../ssh/library.ts";
import { resolveTarget } from "../ssh/target.ts";
import type { EngineAccess } from "./engine-access.ts";

/**
 * Logs in, and returns an HTTP agent for the engine's API. Each request has a login of its own, which ends with it.
 * Throws the errors of an SSH login.
 */
export async function createSshAgent(access: EngineAccess, address: string): Promise<HttpAgent> {
  const { runtime, localUser, acceptHostKey, askSecret = async () => null } = access;
  const { hostname, port, username } = new URL(address);
  const target = await resolveTarget(runtime, localUser, {
    address: hostname,
    port: port === "" ? undefined : Number(port),
    user: username === "" ? undefined : username,
  });
  const logIn = () => connect({ runtime, name: formatTarget(target), askSecret, acceptHostKey }, target);
  const unused = [await logIn()];
  const dial = async (connection: Connection): Promise<Channel> => {
    const close = () => void connection[Symbol.asyncDispose]();
    const opening = openChannel<Channel>(runtime, connection, (client, got) =>
      client.exec("docker system dial-stdio", (error, channel) => got(error, () => channel.once("close", close))),
    );
    opening.catch(close);
    return opening;
  };
  const agent = new (await loadSshLibrary()).HTTPAgent({}, {});
  agent.createConnection = (_options, onCreated) => {
    Promise.resolve(unused.pop() ?? logIn())
      .then(dial)
      .then((channel) => onCreated?.(null, channel), onCreated as (error: Error) => void);
    return undefined;
  };
  return agent;
}
