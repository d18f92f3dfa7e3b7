/** The subfolders of a lab that hold a student's replaced files. Builds, checks and `grade` must ignore them. */

export const backupFolders = { reset: "before-reset", restore: "before-restore" } as const;

/** Later backups are numbered, such as `before-reset-2`. */
export function isBackupFolder(name: string): boolean {
  return Object.values<string>(backupFolders).includes(name.replace(/-\d+$/, ""));
}
