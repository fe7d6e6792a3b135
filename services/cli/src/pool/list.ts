import { parsePoolId } from '@nexus/cover/onchain/pools/ids'
import { listPoolAsAdmin } from '@nexus/governance/nvm/listing'
import { inputError } from '@nexus/kit/errors'
import { action, type Definition } from '../shared/define.ts'
import { flag, hidden, optional, orName } from '../shared/fields.ts'
import { look, lookOptions } from '../shared/look.ts'
import { roleOptions } from '../shared/named-calls.ts'
import { emit } from '../shared/output.ts'
import { transact, writeOptions } from '../shared/transact.ts'
import { safeOptions } from '../shared/unsigned.ts'
import { planListing } from './plans.ts'
import { show } from './show.ts'

const definition = action({
  description: 'List the pools. `nexus list pools` searches and sorts them.',
  example: '',
  args: { pool: orName(optional('pool', '', parsePoolId), 'pool') },
  options: { ...hidden({ ...safeOptions, ...writeOptions, ...roleOptions, beyondBonds: flag('') }), ...lookOptions },
  actions: [listPoolAsAdmin],
  async run(input) {
    const { pool, beyondBonds = false } = input
    if (pool) return transact(input, deps => planListing(deps, pool, input), { sender: 'role' })
    // A script whose $POOL is empty must not take a list for success.
    if (input.yes || input.dryRun || input.asCalls || beyondBonds)
      throw inputError(
        'usage',
        "`nexus pool list` sends nothing. To put operators' bonds behind a pool, use `nexus pool list-for-compensation POOL`",
      )
    const { document, text } = await look(input, network => show(network, undefined, undefined))
    emit(input.json === true, document, () => text)
  },
})

/** With a pool, this is the released form of `pool guarantee`, which the help leaves out. */
export const list: Definition = path => definition(path).usage('[options]')
