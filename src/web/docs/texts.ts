/** The interface texts of the documentation site. */
import type { Catalogue } from "../../platform/i18n/index.ts";

export const texts = {
  search: { en: "Search", zh: "搜索" },
  dark: { en: "Dark", zh: "深色" },
  copy: { en: "Copy", zh: "复制" },
  copied: { en: "Copied", zh: "已复制" },
  copyRefused: { en: "Press Ctrl-C", zh: "请按 Ctrl-C" },
  contents: { en: "Contents", zh: "目录" },
  allDocuments: { en: "All documentation", zh: "全部文档" },
  onThisPage: { en: "On this page", zh: "本页内容" },
  previous: { en: "Previous", zh: "上一页" },
  next: { en: "Next", zh: "下一页" },
  neighbours: { en: "Previous and next page", zh: "上一页和下一页" },
  otherLanguage: { en: "中文", zh: "English" },
  untranslated: { en: "This page is only available in Chinese.", zh: "这一页只有英文版。" },
  results: { en: "Results for “{query}”", zh: "“{query}”的搜索结果" },
  noResults: { en: "No results found. Try different keywords.", zh: "未找到相关页面，请尝试其他关键词。" },
  serverDown: {
    en: "The documentation server is not responding. Run storm-lab docs again.",
    zh: "文档服务器无响应。请重新运行 storm-lab docs。",
  },
  notFound: { en: "Page not found", zh: "页面不存在" },
  notFoundHint: { en: "Try searching, or browse the contents.", zh: "请搜索，或者查看目录。" },
} as const satisfies Catalogue;
