import { writeFile } from 'node:fs/promises'
import { encodeCall } from '@nexus/governance/call'
import { nameConsenter } from '@nexus/governance/rail/consenter'
import { consentToRecovery, planConsentToRecovery } from '@nexus/governance/rail/declared/consent'
import { planRecovering } from '@nexus/governance/rail/declared/recovery'
import { planRecoveryConsent, type RecoveryStep, readRecovery, recoveryText } from '@nexus/governance/rail/recovery'
import { toCommandPlan } from '../shared/declared.ts'
import { action, group } from '../shared/define.ts'
import { flag, required } from '../shared/fields.ts'
import { look } from '../shared/look.ts'
import { withChainErrors } from '../shared/network.ts'
import { emit } from '../shared/output.ts'
import { reasonHashOf, reasonTextOf } from '../shared/reason.ts'
import { transact } from '../shared/transact.ts'
import { transaction } from '../shared/transaction.ts'
import type { Deps, Plan } from '../shared/write.ts'
import { consentOptions, describeSending, isByAdmin } from './consent-options.ts'
import { byAnyone, byMember, hinted, railIn, railOptions } from './options.ts'
import { rawCalls } from './text.ts'

async function planStep(deps: Deps, reference: string | undefined, step: RecoveryStep, title: string): Promise<Plan> {
  const { network } = deps
  const rail = await railIn(network, reference)
  const call = await withChainErrors(() => planRecovering(deps, rail, step))
  return {
    calls: [call],
    effects: { rail: rail.id, ...step },
    text: `${title} of rail ${rail.id}`,
    async after() {
      const recovery = await withChainErrors(() => readRecovery(network, rail))
      return recovery ? recoveryText(rail, recovery, nameConsenter(network.manifest)) : ''
    },
  }
}

const request = transaction({
  description:
    'Ask the seats (or the admin, where there are none) to drop members from the quorum who stay silent for 90 days. Any account with votes can.',
  example: '--reason "Four of seven members have not voted since 2026"',
  options: { ...railOptions, reason: required('text', 'Why the rail cannot reach its quorum; published on chain') },
  ...byMember,
  plan: ({ rail, reason }, deps) =>
    planStep(deps, rail, { kind: 'requestRecovery', reason }, 'Ask to drop silent members from the quorum'),
})

const consent = action({
  description:
    'Consent to a recovery. For seats, it prints the calls for `nexus nvm open --calls`, and needs no key. Without seats, the admin sends them.',
  example: '--reason "We wrote to all members" --out calls.json',
  options: { withdraw: flag('Take the consent back, which cancels the recovery'), ...consentOptions },
  async run(input) {
    const { rail, out } = input
    const withdraw = input.withdraw === true
    async function planAsAdmin({ network, account }: Deps) {
      const fields = { rail, reason: await reasonTextOf(input), withdraw }
      const context = { chain: network, account: account.address }
      return toCommandPlan(consentToRecovery.title, await hinted(() => planConsentToRecovery(context, fields)))
    }
    if (isByAdmin(input)) return transact(input, planAsAdmin, byMember)
    const terms = { reasonHash: await reasonHashOf(input), withdraw }
    const { call, manifest } = await look(input, async network => ({
      call: await withChainErrors(async () => planRecoveryConsent(network, await railIn(network, rail), terms)),
      manifest: network.manifest,
    }))
    const calls = rawCalls([encodeCall(call)])
    const callsJson = JSON.stringify(calls, null, 2)
    if (out) await writeFile(out, `${callsJson}\n`)
    emit(input.json === true, { calls }, () => (out ? `Wrote ${out}. ${describeSending(manifest, out)}` : callsJson))
  },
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
