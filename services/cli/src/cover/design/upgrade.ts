import type { WrittenDesign } from '@nexus/cover/design/schema'
import { planUpgrade } from '@nexus/cover/design/upgrade'
import { designText } from '@nexus/cover/design/write'
import { canonicalJson } from '@nexus/kit/canonical'
import { writeFileDurably } from '@nexus/kit/durable'
import { printable } from '@nexus/kit/printable'
import { decodeText } from '@nexus/kit/tables/text'
import { readBytes } from '../../shared/files.ts'
import { readDesignStudy } from '../backtest/study.ts'

/** Rewrites the files of designs, and says so on stderr. */
export async function upgradeDesigns(files: readonly string[]): Promise<void> {
  for (const file of files) console.error(`${printable(file)} ${await upgrade(file)}`)
}

async function upgrade(file: string): Promise<string> {
  const study = await readDesignStudy(file)
  const changes = await planUpgrade(study)
  if (changes === null)
    return 'stays as it is: only a term sheet has the exact reader, so write its index as an expression'
  if (canonicalJson(changes.versions) === canonicalJson(study.design.versions ?? {}))
    return 'has the newest reader already'
  const written: WrittenDesign = JSON.parse(decodeText(await readBytes(file))) // the study has checked it
  await writeFileDurably(file, new TextEncoder().encode(designText({ ...written, ...changes })))
  return `now has the exact reader${changes.gaps ? ' and the rule for gaps' : ''}. Covers that are sold keep their code`
}
