import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { readManifest } from '@nexus/chain/manifest'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { chainClock } from '@nexus/runtime/localchain/clock'
import type { Hex } from 'viem'
import { type Account, accounts } from './accounts.ts'
import { endow } from './commons/endow.ts'
import { amount } from './faucet.ts'
import { BOND } from './governance/hand-over.ts'
import { slug } from './layout.ts'
import type { NetworkDeps } from './network.ts'
import type { Seats } from './nvm.ts'
import { openShell, type Sent } from './shell.ts'

export const SEAT_NAMES = [
  'Ministry of Agriculture',
  'City',
  'Farmers’ union',
  'University',
  'Weather service',
  'Cooperative bank',
]

export interface HandedOver {
  safe: Hex
  nvm: Hex
  restrictedFunctions: number
  conditions: number
}

/** The deployer runs `nexus deploy hand-over`, which adds the institutions' contracts to the manifest. */
export async function handOverPowers(deps: NetworkDeps): Promise<HandedOver> {
  const shell = openShell(deps)
  const now = await chainClock(deps.rpc.request).nowSeconds()
  const file = shell.write('seats.json', {
    version: 1,
    disputeBond: amount(BOND),
    seats: accounts.seats.map(({ address }, seat) => ({
      name: SEAT_NAMES[seat],
      owner: address,
      // one term ends after the other, so that there are always seats to renew them
      until: formatUtcSeconds(now + (730 + seat * 60) * DAY).slice(0, 10),
    })),
  })
  await endow(deps.rpc, accounts.seats)
  return shell.send<HandedOver>(accounts.deployer, `deploy hand-over ${file}`)
}

function holderOf(seat: number): Account {
  const account = accounts.seats[seat]
  if (!account) throw new Error(`there is no seat ${seat}`)
  return account
}

/** The six institutions after the hand-over. Each acts with its own key, through `nexus nvm`. */
export function institutions(deps: Omit<NetworkDeps, 'manifest'>): Seats {
  const shell = openShell(deps)
  const address = readManifest(deps.layout.manifest).governance?.nvm
  if (!address) throw new Error('the powers are not handed over')

  async function transactionOf(sending: Promise<Sent>): Promise<Hex> {
    const { transactions, doneIn } = await sending
    const tx = doneIn ?? transactions[0]?.tx
    if (!tx) throw new Error('the command sent no transaction')
    return tx
  }

  return {
    decisionOf: id =>
      deps.rpc.client.readContract({ address, abi: nexusValidationModuleAbi, functionName: 'decisionOf', args: [id] }),
    async open(seat, why, calls, cite = []) {
      const written = calls.map(call => ({ ...call, value: `${call.value}` }))
      const { effects } = await shell.send<Sent<{ decisionId: Hex; contextHash: Hex }>>(holderOf(seat), 'nvm open', {
        seat,
        calls: shell.write(`decisions/${slug(why)}.json`, written),
        reason: why,
        'reason-uri': `data:,${encodeURIComponent(why)}`,
        ...(cite.length > 0 && { cite }),
      })
      return { id: effects.decisionId, contextHash: effects.contextHash, calls }
    },
    async relay({ id: decision }, votes) {
      let last: Hex = '0x'
      for (const [seat, [choice, reason]] of Object.entries(votes))
        last = await transactionOf(shell.send(holderOf(Number(seat)), 'nvm vote', { decision, seat, choice, reason }))
      return last
    },
    execute: ({ id: decision }) => transactionOf(shell.send(holderOf(0), 'nvm execute', { decision })),
    executeRefused: ({ id: decision }) => shell.revertReason(holderOf(0), 'nvm execute', { decision }),
  }
}
