import { existsSync } from 'node:fs'
import path from 'node:path'
import { writeFileDurably } from '@nexus/kit/durable'
import { openKey } from '@nexus/runtime/keys/keystore'
import {
  type Card,
  type CardDomain,
  cardTypedData,
  claimsSchema,
  hashCard,
  verifyCard,
} from '@nexus/runtime/network/card'
import { parseConfig, readConfig } from '@nexus/runtime/service/config'
import { z } from 'zod'
import { readRelayerConfig } from '../config.ts'
import { operatorFiles } from './files.ts'
import { readRegistrations } from './registration.ts'

export interface CardOptions {
  organisation: string
  /** Left out, that of `operator.json`. */
  url?: string | undefined
  /** Left out, that of `operator.json`. */
  publicUrl?: string | undefined
}

/** @param given a file, or its parsed content. @throws NexusError `bad-card`, `bad-config` */
export const readCard = async (given: unknown, domain: CardDomain): Promise<Card> =>
  typeof given === 'string' ? verifyCard(readConfig(given, z.unknown()), domain, given) : verifyCard(given, domain)

/** Signs the operator's card, and writes it beside the configuration. A stored card that says the same is kept. */
export async function issueCard(configFile: string, options: CardOptions): Promise<Card> {
  const { chain, operator } = readRelayerConfig(configFile)
  const folder = path.dirname(configFile)
  const file = path.join(folder, operatorFiles.card)
  const [registration] = readRegistrations([path.join(folder, operatorFiles.registration)])
  const stored = existsSync(file) ? await readCard(file, chain).catch(() => undefined) : undefined
  const wanted = {
    ...registration,
    url: (options.url ?? registration?.url)?.replace(/\/+$/, ''),
    publicUrl: (options.publicUrl ?? registration?.publicUrl)?.replace(/\/+$/, ''),
    chainId: chain.chainId,
    registry: chain.registry,
    organisation: options.organisation.trim(),
    issuedAt: Math.max(Math.floor(Date.now() / 1_000), (stored?.issuedAt ?? 0) + 1),
  }
  const claims = parseConfig(wanted, claimsSchema, file)
  if (stored && hashCard(stored) === hashCard({ ...claims, issuedAt: stored.issuedAt })) return stored
  const { account } = await openKey(operator)
  const text = JSON.stringify({ ...claims, signature: await account.signTypedData(cardTypedData(claims)) }, null, 2)
  const card = await verifyCard(JSON.parse(text), chain, file)
  await writeFileDurably(file, Buffer.from(`${text}\n`))
  return card
}
