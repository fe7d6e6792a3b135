import type { Hex } from '@nexus/kit/canonical'
import { connectChain, headOf } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Probe } from '@nexus/runtime/doctor/endpoint'
import { bad, type Finding, good, unknown } from '@nexus/runtime/doctor/finding'
import { errorFields } from '@nexus/runtime/service/log'
import { custom } from 'viem'
import type { RelayerConfig } from '../../config.ts'
import { openContracts } from '../../disputes/contracts.ts'
import { NO_CONTRACT, NO_CONTRACT_REMEDY, readFunds } from '../../disputes/funds.ts'

const CHECK = 'disputes'
const CANNOT = 'the relayer cannot dispute false evidence'

/** Whether the relayer could dispute now. @param store a copy of its database, with the contracts that it has found */
export async function checkDisputes(
  config: RelayerConfig,
  endpoint: Probe,
  store: Store,
  operator: Hex,
): Promise<Finding> {
  const transport = custom({ request: ({ method, params }) => endpoint.ask(method, params) }, { retryCount: 0 })
  const chain = connectChain(config.chain, transport)
  const { registry, fromBlock } = config.chain
  const contracts = openContracts(chain, store, { registry, fromBlock, preferred: config.disputes?.contract })
  try {
    const head = await headOf(chain)
    const contract = await contracts.findDisputeBond(head)
    if (!contract) return bad(CHECK, `${CANNOT}: ${NO_CONTRACT}`, NO_CONTRACT_REMEDY)
    const { bonds, summary, remedy } = await readFunds(chain, head, contract, operator)
    return bonds === 0 ? bad(CHECK, `${CANNOT}: ${summary}`, remedy) : good(CHECK, `at ${contract.address}, ${summary}`)
  } catch (error) {
    return unknown(CHECK, `not checked: ${errorFields(error).error}`)
  }
}
