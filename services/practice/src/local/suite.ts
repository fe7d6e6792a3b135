import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import type { Manifest } from '@nexus/chain/manifest'
import { parseTerms, type TermsDocument, type TermsJson } from '@nexus/cover/terms/terms'
import { type Hex, toHex } from '@nexus/kit/canonical'
import { feedSpecBytes } from '@nexus/kit/feed'
import { encodeFormula } from '@nexus/kit/formula'
import { leastQuorum } from '@nexus/kit/report'
import { DAY } from '@nexus/kit/time'
import { accounts } from './accounts.ts'
import type { LocalRpc } from './rpc.ts'
import { type Cover, type ScenarioFeed, seconds } from './scenario.ts'

export const ASSET = 'nxUSD'

/** The terms of a cover, as its holder would be given them. */
export function termsOf(cover: Cover, asset: Hex): TermsJson {
  const deadline = new Date((seconds(cover.to) + 365 * DAY) * 1000)
  return {
    version: 1,
    feed: cover.feed,
    xDecimals: cover.feed.decimals,
    formula: { rounding: 'down', knots: [...cover.knots] },
    asset,
    coverAssets: `${cover.coverAssets}`,
    window: { from: `${cover.from}T00:00:00Z`, to: `${cover.to}T00:00:00Z` },
    minEql: 3,
    evidence: 'final',
    readings: 'whole',
    waitingSeconds: cover.waitingDays * DAY,
    reportingDeadline: deadline.toISOString().replace('.000Z', 'Z'),
  }
}

/** The steps of people who use the suite on the local chain, each with their own key. */
export function suite({ send, client }: LocalRpc, manifest: Manifest) {
  const asset = manifest.assets[ASSET]
  if (!asset) throw new Error(`the manifest has no ${ASSET}`)
  const terms = { address: manifest.termsStore, abi: termsStoreAbi }
  const token = { address: asset, abi: testStablecoinAbi }

  const publishFeed = ({ feed }: ScenarioFeed) =>
    send(accounts.underwriter, { ...terms, functionName: 'publishFeed', args: [toHex(feedSpecBytes(feed))] })

  return {
    publishFeed,
    /** Publishes what a cover insures: its feed and its formula. */
    async publish(cover: Cover): Promise<TermsDocument> {
      const document = parseTerms(termsOf(cover, asset))
      const { header, words } = encodeFormula(document.formula)
      await publishFeed(cover)
      await send(accounts.underwriter, { ...terms, functionName: 'publishFormula', args: [header, words] })
      return document
    },
    asset,
    /** Each operator posts its bond, and the governor announces them. */
    async announceCommittee(pqKeyHashes: readonly Hex[]): Promise<void> {
      if (!manifest.operatorBonds) throw new Error('the manifest has no bonds of operators')
      const bonds = { address: manifest.operatorBonds, abi: evidenceBondsAbi } as const
      const operators = accounts.operators.map(operator => operator.address)
      const committee = [operators, pqKeyHashes, leastQuorum(operators.length), 1n] as const
      const [id, assets] = await Promise.all([
        client.readContract({ ...bonds, functionName: 'committeeIdOf', args: committee }),
        client.readContract({ ...bonds, functionName: 'bondAssets' }),
      ])
      await Promise.all(
        accounts.operators.map(async operator => {
          await send(operator, { ...token, functionName: 'mint', args: [operator.address, assets] })
          await send(operator, { ...token, functionName: 'approve', args: [bonds.address, assets] })
          await send(operator, { ...bonds, functionName: 'post', args: [id, operator.address] })
        }),
      )
      const { timestamp } = await client.getBlock()
      const args = [...committee, Number(timestamp) + 60]
      await send(accounts.governor, { ...bonds, functionName: 'announce', args })
    },
  }
}
export type Suite = ReturnType<typeof suite>
