/** The phases of a wait that both commands and labs show. */
export const sharedPhases = {
  checking: { en: "checking", zh: "正在检查" },
  compiling: { en: "compiling", zh: "正在编译" },
  workers: { en: "starting workers", zh: "正在启动 worker" },
} as const;
