/**
 * Stands for all of Node's modules in the playground, and has what the simulated daemons call. This is CommonJS, so that other names may
 * be imported, too. They are undefined.
 */
const { Buffer } = require("buffer");
const { gunzipSync, gzipSync } = require("fflate");

/** The daemons use scopes only to name the author of an error, and the playground runs no author's code. */
class AsyncLocalStorage {
  run = (_store, call) => call();
  getStore = () => undefined;
}

class AsyncResource {
  runInAsyncScope = (call, self, ...args) => call.apply(self, args);
}

module.exports = {
  AsyncLocalStorage,
  AsyncResource,
  gzipSync: (bytes) => Buffer.from(gzipSync(Buffer.from(bytes), { mtime: 0 })),
  gunzipSync: (bytes) => Buffer.from(gunzipSync(bytes)),
  // The simulated servers check session passwords. The playground has no peer that could measure the time.
  timingSafeEqual: (a, b) => Buffer.from(a).equals(Buffer.from(b)),
  inspect: (value) => JSON.stringify(value),
};
