/**
 * The version that daemons announce: that of the Storm whose protocols, znodes and files they use,
 * followed by storm-lab's own name. The plus sign is for streamparse, which reads it by Python's rules:
 * another word may follow only behind one.
 */
export const stormVersion = "2.8.8+storm-lab";
