/** The sentence of a committee's announcement. It names the payers of the bonds that wait for it. */
import { readBondLedger } from '@nexus/staking/operator-bonds/ledger'
import type { Address, Hex } from 'viem'
import { readProposedPayers } from '../committee/payers.ts'
import type { CallContext, Draft } from './fill.ts'

export async function announceCommittee({ network, call, arg, pastBlock }: CallContext): Promise<Draft> {
  if (pastBlock !== undefined || call.to.toLowerCase() !== network.manifest.operatorBonds?.toLowerCase())
    return { key: 'committee' }
  const all = await readProposedPayers(network, await readBondLedger(network), [
    arg<Address[]>('operators'),
    arg<Hex[]>('pqKeyHashes'),
    arg<number>('quorum'),
    arg<bigint>('number'),
  ])
  if (all.length === 0) return { key: 'committee' }
  const payers = all.map(({ operator, payer }) => `${payer} → ${operator}`).join(', ')
  const strangers = [...new Set(all.flatMap(({ payer, isKnown }) => (isKnown ? [] : payer)))].join(', ')
  return strangers
    ? { key: 'committeeStranger', values: { payers, strangers } }
    : { key: 'committeePaid', values: { payers } }
}
