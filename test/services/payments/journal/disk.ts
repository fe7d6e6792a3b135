import { cpSync, rmSync } from 'node:fs'

/** Backups of a folder. */
export function openBackups(folder: string) {
  const copies: string[] = []
  return {
    copies,
    take(): string {
      const copy = `${folder}-backup-${copies.length}`
      cpSync(folder, copy, { recursive: true })
      copies.push(copy)
      return copy
    },
    restore(copy: string): void {
      rmSync(folder, { recursive: true, force: true })
      cpSync(copy, folder, { recursive: true })
    },
  }
}
