/** What a lying quorum of operators would lose at a report's last block, beside the sum that it could move. */
import type { Asset } from '@nexus/actions/asset'
import { sum } from '@nexus/kit/bigint'
import { computeLoss, countCommitteeBonds } from '@nexus/staking/committee/stakes'
import { readBondLedger } from '@nexus/staking/operator-bonds/ledger'
import { readBondTerms } from '@nexus/staking/operator-bonds/terms'
import { readCommittee } from '../control/read.ts'
import type { Blocks, Chain, CoverFact } from './facts.ts'
import { decimalOf, type Row } from './tables.ts'

/**
 * Gives a row for each token of one generation: that of its bonds, and those of its open covers. It gives none before the first committee.
 * @param covers of all pools, also in a report about some: the same bonds stand behind them all
 */
export async function readBondRows(chain: Chain, { last }: Blocks, covers: readonly CoverFact[]): Promise<Row[]> {
  const { deployedAtBlock, operatorBonds } = chain.manifest
  if (last.number < deployedAtBlock) return []
  const range = { fromBlock: BigInt(deployedAtBlock), toBlock: last.number, strict: true } as const
  const committee = await readCommittee(chain, range, last.timestamp)
  if (!committee) return []
  const { configVersion, quorum } = committee
  const operators = committee.operators.length
  const [terms, ledger] = await Promise.all([
    operatorBonds ? readBondTerms(chain) : undefined,
    readBondLedger(chain, { toBlock: last.number }),
  ])
  const open = covers.filter(({ atRiskAssets }) => atRiskAssets > 0n)
  const idOf = ({ address }: Asset) => address.toLowerCase()
  const assets = [...(terms ? [terms.asset] : []), ...open.map(({ asset }) => asset)]
  return [...new Map(assets.map(asset => [idOf(asset), asset]))].map(([id, asset]) => {
    const bondAssets = terms && idOf(terms.asset) === id ? terms.bondAssets : 0n
    const loss = computeLoss(quorum, { operators, bondAssets, ...countCommitteeBonds(ledger, configVersion) })
    const movedAssets = sum(open.filter(cover => idOf(cover.asset) === id).map(({ atRiskAssets }) => atRiskAssets))
    return {
      committee: configVersion,
      operators,
      quorum,
      'would lose': decimalOf(loss.loseAssets, asset),
      'paid by others': decimalOf(loss.sponsoredAssets, asset),
      'could move': decimalOf(movedAssets, asset),
      unit: asset.symbol,
    }
  })
}
