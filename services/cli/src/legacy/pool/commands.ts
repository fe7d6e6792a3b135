/** The subcommands of `nexus pool` that serve only pools of earlier contracts. */
import { readHoldersBefore } from '@nexus/cover/legacy/pool/holders'
import { layers } from '@nexus/cover/legacy/pool/read'
import { oneOf, optional, required } from '../../shared/fields.ts'
import { query } from '../../shared/query.ts'
import { parseHash } from '../../shared/release.ts'
import { poolOf } from '../../shared/suite.ts'
import { transaction } from '../../shared/transaction.ts'
import { planLeave, planPayOut } from './money.ts'

const pool = required('pool', 'name of the pool in the manifest, or its address')

export const layerField = optional(
  'layer',
  'for facilities and pools with fixed offers (default: junior), or with seasons (default: senior). Junior capital bears losses first and earns more premium',
  oneOf(layers),
)

export const earlierPoolCommands = {
  holders: query({
    description:
      'List who had shares of a pool before a transaction, with their weights. `nexus distribution create` takes the table, so that money for a false payout reaches those who lost it, and nobody who deposits later.',
    example: 'parametric --before 0x5c504ed432cb51138bcf09aa5e8a410dd4a1e204ef84bfed1be16dfba1b22060',
    legacy: true,
    args: { pool: required('pool', 'name of a pool without seasons in the manifest, or its address') },
    options: { before: required('transaction', 'hash of the transaction that made the false payout', parseHash) },
    read: ({ pool, before }, network) => readHoldersBefore(network, poolOf(network.manifest, pool), before),
    json: holders => ({ holders }),
    text: holders => ['account,weight', ...holders.map(({ account, weight }) => `${account},${weight}`)].join('\n'),
  }),
  leave: transaction({
    description:
      'Take money out of a pool. Between seasons it is paid at once; otherwise this asks for it, and `nexus pool collect` fetches it later.',
    example: 'season --amount "1000 nxUSD"',
    legacy: true,
    args: { pool },
    options: {
      amount: optional('amount', 'amount with its token, such as "1000 nxUSD" (default: all of it)'),
      layer: layerField,
    },
    plan: (input, deps) => planLeave(deps, poolOf(deps.network.manifest, input.pool), input),
  }),
  'pay-out': transaction({
    description:
      'End a season that is over, so that those who asked to leave can collect. Anyone can do this; keepers do it too.',
    example: 'season',
    legacy: true,
    args: { pool },
    sender: 'anyone',
    plan: ({ pool }, deps) => planPayOut(deps, poolOf(deps.network.manifest, pool)),
  }),
}
