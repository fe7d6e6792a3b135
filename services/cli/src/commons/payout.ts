/** Commands about an award that exists. */
import { type Asset, amountText } from '@nexus/actions/asset'
import {
  collectAward,
  lapseAward,
  planRevocation,
  redirectAward,
  releaseAward,
} from '@nexus/governance/commons/actions'
import type { AwardView } from '@nexus/governance/commons/fund'
import { declaredCommand, type Shown } from '../shared/declared.ts'
import { required } from '../shared/fields.ts'
import { withChainErrors } from '../shared/network.ts'
import { parseHash } from '../shared/release.ts'
import { parseAepId } from '../shared/suite.ts'
import { transaction } from '../shared/transaction.ts'
import { decisionOptions } from './fields.ts'
import { decisionOf } from './options.ts'

const AWARD = '0xc84f1b6ad07e3952f1c8b60a97d4e25308bc7fa1d6e94035b2c7d81ea06f5493'
const PACK = '0x9a40c7d1b3e85f62a7c90e14d8b36f25c1e7a04bd92f8365e0b1c4a7f6d83e59'

const args = { award: required('award', 'ID of the award', parseHash) }

const onAward = { example: AWARD, args: ['award'], inputs: args }

/** Shows an award with its recipient and what is paid of it. */
function showAward({ award, token }: { award: AwardView; token: Asset }, effects: object = {}) {
  const { awardId, kind, to: recipient, collectable } = award
  const amount = (value: string) => amountText(BigInt(value), token)
  return {
    effects: { awardId, kind, recipient, collectable, ...effects },
    rows: [
      ['award', `${awardId} (${kind})`],
      ['recipient', recipient],
      ['paid', `${amount(award.paid)} of ${amount(award.assets)}`],
    ],
    result: value =>
      typeof value === 'bigint'
        ? { effects: { assets: value }, rows: [['amount', amountText(value, token)]] }
        : { effects: {}, rows: [] },
  } satisfies Shown
}

export const collect = declaredCommand(collectAward, {
  ...onAward,
  description: 'Pay the recipient what is due of an award. Anyone can do this.',
  show: ({ planned }) => showAward(planned),
})

export const release = declaredCommand(releaseAward, {
  ...onAward,
  description:
    'Release a pledged award by presenting final evidence that its milestone is reached. Anyone can do this.',
  example: `${AWARD} --aep ${PACK}`,
  inputs: { ...args, aep: required('id', 'ID of the evidence pack', parseAepId) },
  show: ({ planned, values }) => showAward(planned, { aepId: values.aep }),
})

export const redirect = declaredCommand(redirectAward, {
  ...onAward,
  description: 'Pay the rest of an award to another address from now on. Only its recipient can do this.',
  example: `${AWARD} --to 0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC`,
  show: ({ planned, values: { to } }) => showAward(planned, { to }),
})

export const lapse = declaredCommand(lapseAward, {
  ...onAward,
  description:
    'Return the rest of an award to the commons once its time is over: a pledge after its deadline, anything else three years after all of it was due. Anyone can do this.',
  show: ({ planned }) => showAward(planned),
})

export const revoke = transaction({
  description:
    'Take back the part of a stream that has not vested yet. Needs the role REVOKING, which can do only this.',
  example: `${AWARD} --reason "The project has ended"`,
  args: { award: required('award', 'ID of the stream', parseHash) },
  options: decisionOptions,
  sender: 'role',
  async plan(input, { network }) {
    const decision = await decisionOf(input)
    const planned = await withChainErrors(() => planRevocation(network, input.award, decision))
    const shown = showAward(planned, { decision })
    return {
      ...shown,
      title: 'Revoke the unvested part of an award',
      calls: planned.calls.map(call => ({ ...call, label: call.functionName })),
      rows: [...shown.rows, ['decision', decision]],
    }
  },
})
