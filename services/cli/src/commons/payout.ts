/** Commands about an award that exists. */
import { amountText } from '@nexus/cover/onchain/asset'
import { readAssetOrUnits } from '@nexus/governance/commons/asset'
import { findAward } from '@nexus/governance/commons/fund'
import type { Hex } from 'viem'
import { required } from '../shared/fields.ts'
import type { NamedPlan } from '../shared/named-calls.ts'
import { type Network, reading } from '../shared/network.ts'
import type { Row } from '../shared/output.ts'
import { parseHash } from '../shared/release.ts'
import { parseAddress, parseAepId } from '../shared/suite.ts'
import { transaction } from '../shared/transaction.ts'
import { decisionOptions, fundCall } from './fields.ts'
import { decisionOf } from './options.ts'

const AWARD = '0xc84f1b6ad07e3952f1c8b60a97d4e25308bc7fa1d6e94035b2c7d81ea06f5493'
const PACK = '0x9a40c7d1b3e85f62a7c90e14d8b36f25c1e7a04bd92f8365e0b1c4a7f6d83e59'

const args = { award: required('award', 'ID of the award', parseHash) }

interface AwardCall {
  title: string
  function: string
  /** The arguments after the award's ID. */
  args?: readonly unknown[]
  effects?: Record<string, unknown>
  rows?: readonly Row[]
}

/** Plans a call about one award, and shows its recipient and what is paid of it. */
async function planOnAward(network: Network, awardId: Hex, call: AwardCall): Promise<NamedPlan> {
  const { effects = {}, rows = [] } = call
  const award = await reading(() => findAward(network, awardId))
  const asset = await readAssetOrUnits(network, award.asset)
  const amount = (value: string) => amountText(BigInt(value), asset)
  return {
    title: `${call.title} (${award.kind})`,
    calls: [fundCall(call.function, awardId, ...(call.args ?? []))],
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
  plan: ({ award }, { network }) => planOnAward(network, award, { title: 'Pay out an award', function: 'collect' }),
})

export const release = transaction({
  description:
    'Release a pledged award by presenting final evidence that its milestone is reached. Anyone can do this.',
  example: `${AWARD} --aep ${PACK}`,
  hidden: true,
  args,
  options: { aep: required('id', 'ID of the evidence pack', parseAepId) },
  plan: ({ award, aep: aepId }, { network }) =>
    planOnAward(network, award, {
      title: 'Release a pledged award',
      function: 'release',
      args: [aepId],
      effects: { aepId },
      rows: [['evidence', aepId]],
    }),
})

export const redirect = transaction({
  description: 'Pay the rest of an award to another address from now on. Only its recipient can do this.',
  example: `${AWARD} --to 0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC`,
  args,
  options: { to: required('address', 'New recipient', parseAddress) },
  plan: ({ award, to }, { network }) =>
    planOnAward(network, award, {
      title: 'Change the recipient of an award',
      function: 'redirect',
      args: [to],
      effects: { to },
      rows: [['new recipient', to]],
    }),
})

export const lapse = transaction({
  description:
    'Return the rest of an award to the commons once its time is over: a pledge after its deadline, anything else three years after all of it was due. Anyone can do this.',
  example: AWARD,
  args,
  plan: ({ award }, { network }) =>
    planOnAward(network, award, { title: 'Return an award to the commons', function: 'lapse' }),
})

export const revoke = transaction({
  description:
    'Take back the part of a stream that has not vested yet. Needs the role REVOKING, which can do only this.',
  example: `${AWARD} --reason "The project has ended"`,
  hidden: true,
  args: { award: required('award', 'ID of the stream', parseHash) },
  options: decisionOptions,
  sender: 'role',
  async plan(input, { network }) {
    const decision = await decisionOf(input)
    return planOnAward(network, input.award, {
      title: 'Revoke the unvested part of an award',
      function: 'revoke',
      args: [decision],
      effects: { decision },
      rows: [['decision', decision]],
    })
  },
})
