import { writeFile } from 'node:fs/promises'
import { encodeCall } from '@nexus/governance/call'
import { planRecovering } from '@nexus/governance/rail/declared/recovery'
import { planRecoveryConsent, type RecoveryStep, readRecovery, recoveryText } from '@nexus/governance/rail/recovery'
import { group } from '../shared/define.ts'
import { flag, optional, required } from '../shared/fields.ts'
import { reading } from '../shared/network.ts'
import { query } from '../shared/query.ts'
import { reasonHashOf, reasonOptions } from '../shared/reason.ts'
import { transaction } from '../shared/transaction.ts'
import type { Deps, Plan } from '../shared/write.ts'
import { byAnyone, byMember, railIn, railOptions } from './options.ts'
import { rawCalls } from './text.ts'

async function planStep(deps: Deps, reference: string | undefined, step: RecoveryStep, title: string): Promise<Plan> {
  const { network } = deps
  const rail = await railIn(network, reference)
  const call = await reading(() => planRecovering(deps, rail, step))
  return {
    calls: [call],
    effects: { rail: rail.id, ...step },
    text: `${title} of rail ${rail.id}`,
    async after() {
      const recovery = await reading(() => readRecovery(network, rail))
      return recovery ? recoveryText(rail, recovery) : ''
    },
  }
}

const request = transaction({
  description: 'Ask the NVM to drop members from the quorum who stay silent for 90 days. Any account with votes can.',
  example: '--reason "Four of seven members have not voted since 2026"',
  options: { ...railOptions, reason: required('text', 'Why the rail cannot reach its quorum; published on chain') },
  ...byMember,
  plan: ({ rail, reason }, deps) =>
    planStep(deps, rail, { kind: 'requestRecovery', reason }, 'Ask to drop silent members from the quorum'),
})

const consent = query({
  description: "Prepare the NVM's consent to a recovery, for `nexus nvm open --calls`. Needs no key.",
  example: '--reason "We wrote to all members" --out calls.json',
  options: {
    ...railOptions,
    ...reasonOptions,
    withdraw: flag('Take the consent back, which cancels the recovery'),
    out: optional('file', 'Write the calls to this file'),
  },
  async read(input, network) {
    const terms = { reasonHash: await reasonHashOf(input), withdraw: input.withdraw === true }
    const calls = rawCalls([encodeCall(await planRecoveryConsent(network, await railIn(network, input.rail), terms))])
    if (input.out) await writeFile(input.out, `${JSON.stringify(calls, null, 2)}\n`)
    return { calls }
  },
  text: ({ calls }, { out }) =>
    out ? `Wrote ${out}. Use it with \`nexus nvm open --calls ${out}\`.` : JSON.stringify(calls, null, 2),
})

const present = transaction({
  description: 'Keep your votes in the quorum during a recovery, or bring them back after one',
  example: '',
  options: railOptions,
  ...byMember,
  plan: ({ rail }, deps) => planStep(deps, rail, { kind: 'confirmPresence' }, 'Count your votes in the quorum'),
})

const complete = transaction({
  description: 'Drop the silent members from the quorum, 90 days after the consent. A keeper or anyone can do this.',
  example: '',
  options: railOptions,
  ...byAnyone,
  plan: ({ rail }, deps) => planStep(deps, rail, { kind: 'completeRecovery' }, 'Drop silent members from the quorum'),
})

export const recover = group('Recover a rail that can no longer reach its quorum', {
  request,
  consent,
  present,
  complete,
})
