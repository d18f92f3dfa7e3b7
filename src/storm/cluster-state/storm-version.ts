/**
 * The version that daemons report: the Storm version they are compatible with, followed by storm-lab's name. The
 * separator is a plus sign because streamparse parses the version by Python's rules, which require one before a suffix.
 */
export const stormVersion = "2.8.8+storm-lab";
