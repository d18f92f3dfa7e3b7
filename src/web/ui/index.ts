/** The ui daemon, with Storm's REST API and the event stream. */

export { apiRoot, routeFor, routes } from "./rest/api.ts";
export { startUi } from "./ui-server.ts";
