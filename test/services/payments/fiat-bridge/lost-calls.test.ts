import { createBook } from '@nexus/payments/bridge/single-orders/follow'
import { bookMigration } from '@nexus/payments/store/tables/bridge'
import { headOf } from '@nexus/runtime/chain/chain'
import { openStore } from '@nexus/runtime/database/sqlite'
import { followMigration } from '@nexus/runtime/events/follow'
import { callsMigration, openCalls } from '@nexus/runtime/sender/calls'
import { createSender } from '@nexus/runtime/sender/sender'
import { transactionsSchema } from '@nexus/runtime/service/config'
import { silentLog as log } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import type { Hex } from 'viem'
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts'
import { reopenLostCalls } from '../../../../services/payments/src/bridge/lost-calls.ts'
import { ACCEPTING, manualClock, simulatedChain } from '../../runtime/support.ts'

const ORDERS: Hex = `0x${'c0'.repeat(20)}`

describe('a call of the bridge that had its confirmations', () => {
  it('is made again if its block does not become final, and not if it does', async () => {
    const { chain, rpc, mine, close } = await simulatedChain()
    const store = openStore(':memory:', [callsMigration, followMigration, bookMigration])
    try {
      const account = privateKeyToAccount(generatePrivateKey())
      await rpc('hardhat_setBalance', account.address, '0x8ac7230489e80000')
      await rpc('hardhat_setCode', ORDERS, ACCEPTING)
      const calls = openCalls(store)
      const { clock, pass } = manualClock()
      const sender = createSender({
        chain,
        account,
        calls,
        clock,
        log,
        config: transactionsSchema.parse({}),
        errors: [],
      })
      const book = createBook(chain, store, { address: ORDERS, fromBlock: 0, providers: [] })
      const sync = async () =>
        book.sync(await headOf(chain), final => reopenLostCalls({ chain, store, calls, log }, [ORDERS], final))
      const send = async () => {
        pass(20_000)
        await sender.step()
        await mine()
        await sender.step()
      }
      const made = () => chain.client.getTransactionCount({ address: account.address })

      await sync()
      const before = await rpc('evm_snapshot')
      sender.submit({ key: 'reportPaid:1', to: ORDERS, data: '0x1234' })
      await send()
      await rpc('evm_revert', before)
      await mine(2)
      await send()
      expect([sender.get('reportPaid:1')?.state, await made()]).to.deep.equal(['confirmed', 0])

      await sync()
      await send()
      await sync()
      expect([sender.get('reportPaid:1')?.state, await made()]).to.deep.equal(['confirmed', 1])
    } finally {
      store.close()
      await close()
    }
  })
})
