/**
 * Makes a program that `relay` started exit when its parent dies. It is preloaded into the program, and detects the
 * parent's death because the kernel closes the pipe between them.
 */
import { Socket } from "node:net";

/** Set by `relay` for its own child only; the pipe is the first descriptor after the standard ones. */
export const lifelineVariable = "STORM_LAB_LAUNCHER_LIFELINE";
export const lifelineDescriptor = 3;

if (process.env[lifelineVariable] === String(process.ppid)) {
  const pipe = new Socket({ fd: lifelineDescriptor, readable: true, writable: false });
  pipe.on("error", () => pipe.destroy());
  pipe.on("close", () => process.kill(process.pid, "SIGKILL"));
  pipe.resume();
  pipe.unref();
}
delete process.env[lifelineVariable];
