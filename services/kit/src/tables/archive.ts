import { unzipSync } from 'fflate'
import { Refusal } from './refusal.ts'

/** A sheet with 400,000 people has some 40 MB. */
const MAX_UNPACKED = 48 * 1024 * 1024

export const isZip = (start: Uint8Array): boolean =>
  start[0] === 0x50 && start[1] === 0x4b && start[2] === 3 && start[3] === 4

/** Reads files of a ZIP archive by name; null for a name that it does not have. @throws Refusal `bad-workbook` */
export function zipReader(bytes: Uint8Array): (name: string) => Uint8Array | null {
  return wanted => {
    const filter = ({ name, originalSize }: { name: string; originalSize: number }) => {
      if (name !== wanted) return false
      if (originalSize <= MAX_UNPACKED) return true
      throw new Refusal('bad-workbook', `a sheet of ${originalSize} bytes is too large: save the table as CSV UTF-8`)
    }
    try {
      return unzipSync(bytes, { filter })[wanted] ?? null
    } catch (cause) {
      if (cause instanceof Refusal) throw cause
      throw new Refusal('bad-workbook', 'this archive is damaged, or packed in a way that is not read here')
    }
  }
}

/** The names of the files in a ZIP archive. @throws Refusal `bad-workbook` */
export function zipNames(bytes: Uint8Array): readonly string[] {
  const names: string[] = []
  const filter = ({ name }: { name: string }) => {
    names.push(name)
    return false
  }
  try {
    unzipSync(bytes, { filter })
  } catch {
    throw new Refusal('bad-workbook', 'this archive is damaged, or packed in a way that is not read here')
  }
  return names
}
