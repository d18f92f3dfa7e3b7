/** Serves HTTP over the Runtime's sockets. */
export { errorResponse, type HttpBytes, type HttpHandler, type HttpResponse, type HttpStream } from "./connection.ts";
export { checkRequest } from "./guard.ts";
export { createPagesHandler, servePages } from "./pages.ts";
export { encodeRefusedRequest, type HttpServer, serveHttp } from "./server.ts";
export { TokenSocket } from "./token-socket.ts";
