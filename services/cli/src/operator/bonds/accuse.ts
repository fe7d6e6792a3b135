import { planDeclared } from '@nexus/actions/action'
import { planChecked } from '@nexus/actions/check-again'
import { readPack } from '@nexus/evidence/aep/folder'
import { verificationError } from '@nexus/kit/errors'
import { findAccusation, proveIndexClaim } from '@nexus/staking/proofs/accusation'
import { accuse as action, planAccusation } from '@nexus/staking/proofs/accuse'
import type { Hex } from 'viem'
import { toCommandPlan } from '../../shared/declared.ts'
import { optional, required } from '../../shared/fields.ts'
import { parseAepId } from '../../shared/suite.ts'
import { transaction } from '../../shared/transaction.ts'

export const accuse = transaction({
  description:
    'Take the bonds of the operators who signed false evidence, while those bonds are liable, and get a reward for each. Proof is the pack itself, if it contradicts the anchored report; a second report of the same operators for the same sequence; or a decision that signing was a fault.',
  example: '0x9a40c7d1b3e85f62a7c90e14d8b36f25c1e7a04bd92f8365e0b1c4a7f6d83e59 --pack pack.zip',
  args: { aepId: required('evidence-id', 'ID of the evidence pack', parseAepId) },
  options: {
    pack: optional('file', 'The pack, to prove what it says. Not needed after a decision.'),
    relayer: optional(
      'url',
      'Operator who has signatures for another pack of the same sequence, to prove that both were signed',
    ),
  },
  actions: [action],
  async plan({ aepId, pack, relayer }, { network, account }) {
    const context = { chain: network, account: account.address }
    const claim = pack === undefined ? undefined : await readClaim(pack, aepId)
    const given = (claim ?? relayer) && (await findAccusation(network, aepId, { claim, relayer }))
    const plan = given
      ? planChecked(() => planAccusation(context, aepId, given))
      : planDeclared(context, action, { reading: aepId })
    return toCommandPlan(action.title, await plan)
  },
})

async function readClaim(file: string, aepId: Hex) {
  const { aepId: found, claim } = proveIndexClaim((await readPack(file)).files)
  if (found === aepId) return claim
  throw verificationError('other-pack', `${file} is the pack ${found}, not ${aepId}`, { aepId, found })
}
