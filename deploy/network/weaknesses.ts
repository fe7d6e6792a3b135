/** Deployed contracts keep their rules. This module says what those of earlier releases still allow. */
import { type Readable, reading } from '@nexus/cover/onchain/reading'
import { competenceAt } from '@nexus/governance/credentials'
import { codeBook } from './code.ts'

/** Code that no release knows counts as the weaker one. */
export async function canRemovedIssuerRevoke({ client, manifest }: Readable): Promise<boolean> {
  const code = await reading(() => client.getCode({ address: competenceAt(manifest).address }))
  const recognised = codeBook()(code ?? '0x')
  return recognised === null || recognised.release !== undefined
}
