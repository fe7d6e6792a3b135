import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { coverStoreAbi } from '@nexus/chain/abi/CoverStore'
import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import { seasonPoolAbi } from '@nexus/chain/abi/SeasonPool'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import { coverQuoteTypedData } from '@nexus/cover/legacy/cover/quote'
import { policyIdOf } from '@nexus/cover/legacy/policy/quote'
import { coverHash, coverStruct, parseCover } from '@nexus/cover/terms/covers/terms'
import { bindableTerms, type TermsDocument, termsHash, termsStruct } from '@nexus/cover/terms/terms'
import { toHex } from '@nexus/kit/canonical'
import { feedSpecBytes } from '@nexus/kit/feed'
import { encodeFormula } from '@nexus/kit/formula'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { type Abi, erc20Abi, type Hex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { localSeasons } from '../../../support/frozen/modules.ts'
import { CHAIN_ID, type World } from './fixture.ts'

const DAY = 86_400
const { governor, underwriter, sponsor, keeper } = accounts
const [depositor] = accounts.depositors

/** The cover book of a world that was started with `settlingModule`. */
export async function openCovers({ rpc, clock, deployed, asset, termsStore, registry, mint }: World) {
  const addressOf = (id: string): Hex => {
    const address = deployed[id]
    if (!address) throw new Error(`${id} was not deployed`)
    return address
  }
  const [book, store] = [addressOf('Nexus#CoverBook'), addressOf('Nexus#CoverStore')]
  let pool = addressOf('Local#CoverPool')
  const call = (from: Account, address: Hex, abi: Abi, functionName: string, ...args: unknown[]) =>
    rpc.send(from, { address, abi, functionName, args })

  async function fund(): Promise<void> {
    for (const who of [depositor, sponsor]) {
      await mint(who.address, 10n ** 12n)
      await call(who, asset, erc20Abi, 'approve', pool, 10n ** 12n)
    }
    await call(depositor, pool, riskPoolAbi, 'deposit', 10n ** 11n, depositor.address)
  }
  await fund()
  let nonce = 0n

  return {
    book,
    store,
    /** Deploys a pool with seasons whose first season begins in ten days and allows these terms. Later covers are bought from it. */
    async useSeasonPool({ terms }: TermsDocument): Promise<Hex> {
      const { deployer } = accounts
      const startsAt = (await clock.nowSeconds()) + 10 * DAY
      const seasons = {
        ...localSeasons(startsAt),
        periodSeconds: 200 * DAY,
        coverSeconds: 120 * DAY,
        maxDeadlineSeconds: 600 * DAY,
        minJuniorBps: 0,
        minPremiumBps: 0,
      }
      const args = [asset, 'Season pool', 'SEASON', addressOf('Nexus#AccessManager'), book, seasons]
      const hash = await rpc.walletOf(deployer).deployContract({ ...ownArtifact('SeasonPool'), args })
      pool = (await rpc.client.waitForTransactionReceipt({ hash })).contractAddress ?? '0x'
      const { feedId, formulaId, minEql, evidence, readings } = termsStruct(bindableTerms({ terms }))
      const limits = {
        maxGroupAssets: 10n ** 11n,
        expectedLossWad: 10n ** 15n,
        maxWindowSeconds: 90 * DAY,
        minWaitingSeconds: 0,
        group: 1,
      }
      await call(governor, book, coverBookAbi, 'listPool', pool)
      // no role was given the functions of this pool, so they are the admin's
      await call(deployer, pool, seasonPoolAbi, 'setUnderwriter', underwriter.address, true)
      await call(deployer, pool, seasonPoolAbi, 'setUnderwriterLimit', underwriter.address, 10n ** 11n)
      await call(
        deployer,
        pool,
        seasonPoolAbi,
        'setTemplateLimits',
        { feedId, formulaId, minEql, evidence, readings },
        limits,
      )
      await fund()
      await clock.moveTo(startsAt)
      return pool
    },

    /** @param limits fields of a cover file */
    async bind(documents: readonly TermsDocument[], holder: Account, limits: object = {}): Promise<bigint> {
      for (const { feed, formula, terms } of documents) {
        const { header, words } = encodeFormula(formula)
        if (feed) await call(underwriter, termsStore, termsStoreAbi, 'publishFeed', toHex(feedSpecBytes(feed)))
        await call(underwriter, termsStore, termsStoreAbi, 'publishFormula', header, words)
        await call(underwriter, termsStore, termsStoreAbi, 'publishTerms', termsStruct(bindableTerms({ terms })))
      }
      const parts = documents.map(document => termsHash(bindableTerms(document)))
      const terms = { ...parseCover({ version: 1, parts, ...limits }), parts }
      await call(underwriter, store, coverStoreAbi, 'publishCover', coverStruct(terms))
      const offer = { coverHash: coverHash(terms), holder: holder.address, premium: 5_000_000n, pool, nonce: ++nonce }
      const quote = { ...offer, expiry: (await clock.nowSeconds()) + DAY }
      const signature = await privateKeyToAccount(underwriter.privateKey).signTypedData(
        coverQuoteTypedData(CHAIN_ID, book, quote),
      )
      await call(sponsor, book, coverBookAbi, 'bind', quote, underwriter.address, signature)
      return policyIdOf(pool, nonce)
    },

    /** With all packs of each part's window, as anybody finds them. */
    async settle(policyId: bigint, documents: readonly TermsDocument[]): Promise<Hex> {
      const histories = await Promise.all(
        documents.map(async ({ terms: { feedId, from, to } }) => {
          const events = await rpc.client.getContractEvents({
            ...{ address: registry, abi: windowRegistryAbi, eventName: 'PackListed', strict: true, fromBlock: 0n },
            args: { feedId, from, to },
          })
          return events.map(({ args: { aepId, listedAt } }) => ({ aepId, listedAt }))
        }),
      )
      return call(keeper, book, coverBookAbi, 'settle', policyId, histories)
    },

    /** Disputes a pack, and decides that it is void. */
    async makeVoid(aepId: Hex): Promise<void> {
      const reason = `0x${'11'.repeat(32)}`
      await call(governor, registry, windowRegistryAbi, 'dispute', aepId, reason)
      await call(governor, registry, windowRegistryAbi, 'rule', aepId, false, reason)
    },
    pauseRegistry: (seconds: number) => call(governor, registry, windowRegistryAbi, 'pause', seconds),
    /** As the contract for operators' bonds does while too many are missing. */
    closeCommittee: (closed: boolean) => call(governor, registry, windowRegistryAbi, 'setClosed', 1, closed),
  }
}
