import { amountText } from '@nexus/cover/onchain/asset'
import { readAccusationReward, readBondTerms } from '@nexus/cover/onchain/operator-bonds/terms'
import { readPack } from '@nexus/evidence/aep/folder'
import { inputError, verificationError } from '@nexus/kit/errors'
import { findAccusation, proveIndexClaim } from '@nexus/payout/operators/accusation'
import type { Hex } from 'viem'
import { optional, required } from '../../shared/fields.ts'
import { parseAepId } from '../../shared/suite.ts'
import { transaction } from '../../shared/transaction.ts'

export const accuse = transaction({
  description:
    'Take the bonds of the operators who signed false evidence, and get the reward. Proof is the pack itself, if it contradicts the anchored report; a second report of the same operators for the same sequence; or a decision that signing was a fault.',
  example: '0x9a40c7d1b3e85f62a7c90e14d8b36f25c1e7a04bd92f8365e0b1c4a7f6d83e59 --pack pack.zip',
  args: { aepId: required('aep-id', 'ID of the evidence pack', parseAepId) },
  options: {
    pack: optional('file', 'The pack, to prove what it says. Not needed after a decision.'),
    relayer: optional(
      'url',
      'Operator who has signatures for another pack of the same sequence, to prove that both were signed',
    ),
  },
  async plan({ aepId, pack, relayer }, { network }) {
    const claim = pack === undefined ? undefined : await readClaim(pack, aepId)
    const { asset } = await readBondTerms(network)
    const accusation = await findAccusation(network, aepId, { claim, relayer })
    if (!accusation)
      throw inputError(
        'no-proof',
        'no decision says that signing this pack was a fault: give the pack with --pack, or a relayer that has a second report with --relayer',
        { aepId },
      )
    const { call, signers } = accusation
    const reward = await readAccusationReward(network)
    return {
      title: 'Accuse the signers of false evidence',
      calls: [{ contract: 'OperatorBonds', ...call }],
      effects: { aepId, signers, rewardAssets: `${reward}` },
      rows: [
        ['pack', aepId],
        ['signed by', `${signers} operators`],
        ['reward', `${amountText(reward, asset)} for each bond`],
      ],
    }
  },
})

async function readClaim(file: string, aepId: Hex) {
  const { aepId: found, claim } = proveIndexClaim((await readPack(file)).files)
  if (found === aepId) return claim
  throw verificationError('other-pack', `${file} is the pack ${found}, not ${aepId}`, { aepId, found })
}
