/** Shows the Markdown documents as a web site with navigation and search (docs/design/teaching.md). */
export { collectDocumentFiles } from "./collect-files.ts";
export { Documents } from "./documents.ts";
export { listNavigationPaths } from "./navigation.ts";
export { findPageUrl, serveDocuments } from "./serve.ts";
export { texts as docsTexts } from "./texts.ts";
