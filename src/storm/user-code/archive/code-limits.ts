/** The size limits for a topology's code, when packing and when unpacking. */

/** For comparison, Storm's example jars are under 50 MB including all libraries. */
export const codeBytesMax = 128 * 1024 * 1024;
export const codeFilesMax = 10_000;
