import { publishedFeeds } from '@nexus/evidence/observatory/published-feeds'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { saveMoves } from '@nexus/evidence/relayer/operator/allow'
import { NOTICE_SECONDS, planMove } from '@nexus/evidence/relayer/operator/move-source'
import { fetchStatements } from '@nexus/evidence/scope/fetch-statements'
import type { Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { connectChain, readChain } from '@nexus/runtime/chain/chain'
import { readSignerAddress } from '@nexus/runtime/signer/open'
import { emit, rows } from '../shared/output.ts'

interface MoveOptions {
  config: string
  moved: string
  feed?: Hex | undefined
  past?: string | undefined
  json?: boolean | undefined
}

/** Runs `nexus operator allow --moved`. */
export async function moveSource({ config, moved, feed: feedId, past, json }: MoveOptions): Promise<void> {
  const [, dataset, to = ''] = /^([^=\s]+)=(https?:\/\/\S+)$/.exec(moved) ?? []
  if (dataset === undefined || !URL.canParse(to))
    throw inputError(
      'usage',
      `invalid --moved "${moved}": expected a dataset and its new URL, such as fever=https://health.example/fever.csv`,
    )
  if (!feedId)
    throw inputError('usage', '--moved needs --feed: the feed of a sold cover, which says how the data are read')
  const { chain, sources, publish, operator } = readRelayerConfig(config)
  if (!chain.coverPools) throw inputError('bad-config', `${config}: add chain.coverPools, by which feeds are found`)
  const connected = connectChain(chain)
  const feed = await publishedFeeds(connected, chain.coverPools)(feedId)
  if (!feed) throw inputError('usage', `the feed ${feedId} cannot be read: check --feed`)
  const now = Number((await readChain(() => connected.client.getBlock())).timestamp)
  const stores = publish ? [publish.publicUrl] : []
  const readPublicScope = async () =>
    (await fetchStatements(stores, [await readSignerAddress(operator)], chain))[0]?.scope
  const { state, move, comparison, moves } = await planMove(
    { catalogue: loadCatalogue(), sources, now, readPublicScope },
    { feed, dataset, to, pastFile: past },
  )
  await saveMoves(config, dataset, moves)
  const repeat = `Repeat this command from ${formatUtcSeconds(move.noticeAt + NOTICE_SECONDS)} on to adopt the address.`
  const title = {
    announced: `Restart the relayer now, so that it publishes your notice. ${repeat}`,
    waiting: `Your notice is public. ${repeat}`,
    adopted: 'You read the new address whenever the first does not answer. Restart the relayer and its observatory.',
  }[state]
  const { count, firstTime, lastTime } = comparison
  emit(json === true, { state, dataset, ...move, comparison }, () =>
    rows(title, [
      ['dataset', dataset],
      ['first address', move.isSavedCopy ? `${move.from}, compared by your saved copy` : move.from],
      ['new address', to],
      ['past', `all ${count} values from ${firstTime} to ${lastTime} are the same`],
    ]),
  )
}
