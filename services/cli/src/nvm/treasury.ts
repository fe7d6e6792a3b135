import { amountText, findAsset } from '@nexus/actions/asset'
import {
  listTokens,
  readSafeStatement,
  type SafeMovement,
  safeMovementsCsv,
} from '@nexus/governance/treasury/statement'
import { formatUtcSeconds } from '@nexus/kit/time'
import { optional, optionalList } from '../shared/fields.ts'
import { withChainErrors } from '../shared/network.ts'
import { listed, rows } from '../shared/output.ts'
import { writeMovements } from '../shared/payees.ts'
import { query } from '../shared/query.ts'
import { parseWhole } from './options.ts'

/** More do not fit a terminal. The file and the JSON have all. */
const MAX_SHOWN = 100

function movementText({ at, assets, asset, account, decisionId }: SafeMovement): string {
  const time = formatUtcSeconds(at)
  if (assets > 0n) return `${time} received ${amountText(assets, asset)} from ${account}`
  return `${time} paid ${amountText(-assets, asset)} to ${account}, ${decisionId ? `by decision ${decisionId}` : 'without a decision'}`
}

export const treasury = query({
  description: 'Show the balances of the seats’ Safe, and its movements with their decisions',
  example: '--csv movements.csv',
  options: {
    token: optionalList('address', 'Tokens to cover besides those of the network'),
    fromBlock: optional('n', 'First block to read (default: that in which the network was deployed)', (text, name) =>
      parseWhole(text, name),
    ),
    csv: optional('file', 'Write all movements into this file, for a bookkeeper'),
  },
  async read({ token = [], fromBlock, csv, json }, network) {
    const more = await Promise.all(token.map(async one => (await findAsset(network, one)).address))
    const limit = csv || json ? Number.POSITIVE_INFINITY : MAX_SHOWN
    const statement = await withChainErrors(() =>
      readSafeStatement(network, { tokens: listTokens(network, more), limit, fromBlock }),
    )
    if (csv) await writeMovements(csv, safeMovementsCsv(statement.movements))
    return statement
  },
  text({ safe, balances, movements, total, fromBlock, toBlock }, { csv }) {
    const tokens = balances.flatMap(({ asset }) => (asset.address ? `${asset.symbol} (${asset.address})` : []))
    const older = total > MAX_SHOWN ? [`${total - MAX_SHOWN} older ones are not shown: add --csv FILE`] : []
    return rows(`The seats' Safe ${safe}`, [
      ...listed(
        'holds',
        balances.map(({ assets, asset }) => amountText(assets, asset)),
      ),
      ['covers', `transfers of ${tokens.join(', ')} in the blocks ${fromBlock} to ${toBlock}`],
      [
        'leaves out',
        'other tokens (add --token), earlier blocks (--from-block), and movements of the chain’s own currency',
      ],
      ...listed('movements', total === 0 ? ['none'] : [...movements.slice(0, MAX_SHOWN).map(movementText), ...older]),
      ...listed('written to', csv ? [csv] : []),
    ])
  },
})
