/** Each generation of contracts has its own bridge and book. A file in each vault's folder names the others. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { inputError } from '@nexus/kit/errors'
import { readJsonFile } from '@nexus/kit/read-file'
import { z } from 'zod'

const linkSchema = z.object({
  generation: z.int().min(1),
  isEarlier: z.boolean(),
  folder: z.string(),
  keyFile: z.string(),
})
export type BookLink = z.infer<typeof linkSchema>

export const linksFile = (vaultFolder: string): string => path.join(vaultFolder, 'other-books.json')

const movePaths = (links: readonly BookLink[], move: (name: string) => string): BookLink[] =>
  links.map(link => ({ ...link, folder: move(link.folder), keyFile: move(link.keyFile) }))

/** Paths are relative, so that the vaults can move together. */
export function formatLinks(vaultFolder: string, links: readonly BookLink[]): string {
  const relative = movePaths(links, name => path.relative(vaultFolder, name))
  return `${JSON.stringify(relative)}\n`
}

/** @throws NexusError `vault-damaged` */
export function readLinks(vault: { folder: string; isOnBook?: boolean }): BookLink[] {
  const file = vault.isOnBook && linksFile(vault.folder)
  if (!file || !existsSync(file)) return []
  try {
    return movePaths(linkSchema.array().parse(readJsonFile(file)), name => path.resolve(vault.folder, name))
  } catch (cause) {
    throw inputError('vault-damaged', `${file} is damaged: \`nexus deploy apply\` writes it again`, { file }, cause)
  }
}

/** The officer of a death that another book has recorded. */
export const withOrigin = (officer: string, generation: number): string => `${officer} (generation ${generation})`

/** The generation from whose book a death is copied. */
export const findOrigin = ({ recordedBy }: { recordedBy: string }): number | undefined =>
  Number(/ \(generation (\d+)\)$/.exec(recordedBy)?.[1]) || undefined
