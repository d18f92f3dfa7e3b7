/** These limits bound a topology's code: what is packed, and what an archive may unpack to. */

/** Storm's own example jars have less than 50 MB with all libraries. */
export const codeBytesMax = 128 * 1024 * 1024;
export const codeFilesMax = 10_000;
