import { amountText, assetAt } from '@nexus/actions/asset'
import { type Kept, readEpisodes } from '@nexus/governance/agents/episodes'
import type { Hex } from '@nexus/kit/canonical'
import { verificationError } from '@nexus/kit/errors'
import { hasLedger, importOf } from '@nexus/payments/store/ledger'
import { folderOf, type LedgerOptions, withLedgerOf } from '../pay/shared.ts'
import { type LookOptions, look } from '../shared/look.ts'
import { emit, type Row, rows } from '../shared/output.ts'
import { answersOf, episodesOf, purchasesOf, readSigned } from './shared.ts'

/** Empty while it waits. */
interface Answer {
  answer?: 'agreed' | 'refused'
  answeredBy?: string[]
  answerTx?: Hex
}

/** Shows what an agent did, and compares the log with what its purse did on chain. */
export async function episodes(file: string, options: LookOptions & LedgerOptions): Promise<void> {
  const mandate = await readSigned(file)
  const kept = await readEpisodes(episodesOf(file))
  const { asset, purchases, answers } = await look(options, async network => ({
    asset: await assetAt(network, mandate.signed.asset),
    purchases: await purchasesOf(network, mandate),
    answers: await answersOf(network, mandate),
  }))
  const known = new Set<string>(kept.map(({ hash }) => hash))
  const missing = purchases.filter(({ episode }) => !known.has(episode)).map(({ tx }) => tx)
  /** People answer on their phones, and the log then does not have it. */
  const answerTo = ({ hash, episode }: Kept): Answer => {
    if (episode.import !== undefined) return peopleSaid(options, episode.import)
    const found = answers.get(hash)
    if (!found) return {}
    return { answer: found.isYes ? 'agreed' : 'refused', answeredBy: [mandate.signed.owner], answerTx: found.tx }
  }
  const shown = kept.map(one => ({ id: one.hash, ...one.episode, ...answerTo(one) }))
  const document = { episodes: shown, missing }
  emit(options.json === true, document, () =>
    [
      ...shown.map(({ id, at, kind, holder, coverAssets, prepared, reason, because, tx, model, agent, ...more }) =>
        rows(`${at}  ${kind}: ${prepared ?? `insure ${amountText(BigInt(coverAssets ?? 0), asset)} for ${holder}`}`, [
          ['ID', id],
          ['by', model ? `${agent} (${model})` : agent],
          ...(reason ? [['reason', reason] as Row] : []),
          ...(because ? [['because', because] as Row] : []),
          ...(tx ? [['tx', tx] as Row] : []),
          ...(more.answer ? [['answer', `${more.answer} by ${more.answeredBy?.join(' and ')}`] as Row] : []),
        ]),
      ),
      `${kept.length} episodes; ${purchases.length} purchases by the agent on chain`,
    ].join('\n'),
  )
  if (missing.length > 0)
    throw verificationError(
      'episode-missing',
      `the agent bought covers that its log does not have, in ${missing.join(', ')}: end its mandate with \`nexus agent end\``,
      { missing },
    )
}

/** The answer of people to payments that the agent prepared. */
function peopleSaid(ledger: LedgerOptions, number: number): Answer {
  if (!hasLedger(folderOf(ledger))) return {}
  const { importedBy, approvedBy, refusedBy } = withLedgerOf(ledger, store => importOf(store, number))
  if (refusedBy !== null) return { answer: 'refused', answeredBy: [refusedBy] }
  return approvedBy === null ? {} : { answer: 'agreed', answeredBy: [importedBy, approvedBy] }
}
