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
import { required } from '../shared/fields.ts'
import { type NamedPlan, toNamedCalls } from '../shared/named-calls.ts'
import { withChainErrors } from '../shared/network.ts'
import type { Row } from '../shared/output.ts'
import { parseHash } from '../shared/release.ts'
import { parseAddress, parseAepId } from '../shared/suite.ts'
import { transaction } from '../shared/transaction.ts'
import type { Deps, PlannedCall } from '../shared/write.ts'
import { decisionOptions } from './fields.ts'
import { decisionOf } from './options.ts'

const AWARD = '0xc84f1b6ad07e3952f1c8b60a97d4e25308bc7fa1d6e94035b2c7d81ea06f5493'
const PACK = '0x9a40c7d1b3e85f62a7c90e14d8b36f25c1e7a04bd92f8365e0b1c4a7f6d83e59'

const args = { award: required('award', 'ID of the award', parseHash) }

interface AwardStep {
  title: string
  effects?: Record<string, unknown>
  rows?: readonly Row[]
}

interface AwardPlan {
  calls: readonly PlannedCall[]
  award: AwardView
  token: Asset
}

const contextOf = ({ network, account }: Deps) => ({ chain: network, account: account.address })

/** Shows a call about one award, with its recipient and what is paid of it. */
async function showOnAward(plan: () => Promise<AwardPlan>, step: AwardStep): Promise<NamedPlan> {
  const { effects = {}, rows = [] } = step
  const { calls, award, token: asset } = await withChainErrors(plan)
  const { awardId } = award
  const amount = (value: string) => amountText(BigInt(value), asset)
  return {
    title: `${step.title} (${award.kind})`,
    calls: toNamedCalls('CommonsFund', calls),
    effects: { awardId, kind: award.kind, recipient: award.to, collectable: award.collectable, ...effects },
    rows: [
      ['award', awardId],
      ['recipient', award.to],
      ['paid', `${amount(award.paid)} of ${amount(award.assets)}`],
      ...rows,
    ],
    result: value =>
      typeof value === 'bigint'
        ? { effects: { assets: value }, rows: [['amount', amountText(value, asset)]] }
        : { effects: {}, rows: [] },
  }
}

export const collect = transaction({
  description: 'Pay the recipient what is due of an award. Anyone can do this.',
  example: AWARD,
  args,
  plan: (input, deps) => showOnAward(() => collectAward.plan(contextOf(deps), input), { title: 'Pay out an award' }),
})

export const release = transaction({
  description:
    'Release a pledged award by presenting final evidence that its milestone is reached. Anyone can do this.',
  example: `${AWARD} --aep ${PACK}`,
  args,
  options: { aep: required('id', 'ID of the evidence pack', parseAepId) },
  plan: ({ award, aep: aepId }, deps) =>
    showOnAward(() => releaseAward.plan(contextOf(deps), { award, aep: aepId }), {
      title: 'Release a pledged award',
      effects: { aepId },
      rows: [['evidence', aepId]],
    }),
})

export const redirect = transaction({
  description: 'Pay the rest of an award to another address from now on. Only its recipient can do this.',
  example: `${AWARD} --to 0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC`,
  args,
  options: { to: required('address', 'New recipient', parseAddress) },
  plan: ({ award, to }, deps) =>
    showOnAward(() => redirectAward.plan(contextOf(deps), { award, to }), {
      title: 'Change the recipient of an award',
      effects: { to },
      rows: [['new recipient', to]],
    }),
})

export const lapse = transaction({
  description:
    'Return the rest of an award to the commons once its time is over: a pledge after its deadline, anything else three years after all of it was due. Anyone can do this.',
  example: AWARD,
  args,
  plan: (input, deps) =>
    showOnAward(() => lapseAward.plan(contextOf(deps), input), { title: 'Return an award to the commons' }),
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
    return showOnAward(() => planRevocation(network, input.award, decision), {
      title: 'Revoke the unvested part of an award',
      effects: { decision },
      rows: [['decision', decision]],
    })
  },
})
