import { writeFile } from 'node:fs/promises'
import type { ActionPlan } from '@nexus/actions/action'
import { encodeCall } from '@nexus/governance/call'
import type { Rail } from '@nexus/governance/contracts'
import { nameConsenter } from '@nexus/governance/rail/consenter'
import { consentToRecovery } from '@nexus/governance/rail/declared/consent'
import { completeRecovery, confirmPresence, requestRecovery } from '@nexus/governance/rail/declared/recovery'
import { planRecoveryConsent, type RecoveryStep, readRecovery, recoveryText } from '@nexus/governance/rail/recovery'
import { commandLines } from '../shared/command-lines.ts'
import { type DeclaredSpec, declaredCommand, planAction } from '../shared/declared.ts'
import { action, group } from '../shared/define.ts'
import { flag, required } from '../shared/fields.ts'
import { look } from '../shared/look.ts'
import { withChainErrors } from '../shared/network.ts'
import { emit } from '../shared/output.ts'
import { reasonHashOf, reasonTextOf } from '../shared/reason.ts'
import { transact } from '../shared/transact.ts'
import type { Deps } from '../shared/write.ts'
import { consentOptions, describeSending, isByAdmin } from './consent-options.ts'
import { byAnyone, byMember, railIn, railOptions } from './options.ts'
import { rawCalls } from './text.ts'

/** Commands name the rail in their own words, and then tell how the recovery stands. */
const showing = (kind: RecoveryStep['kind'], title: string) =>
  ({
    async read(input, { network }) {
      const found = await railIn(network, input.rail)
      return { found, rail: `${found.id}` }
    },
    show: ({ read: { found }, values }, { network }) => ({
      effects: { ...values, rail: found.id, kind },
      text: `${title} of rail ${found.id}`,
      async after() {
        const recovery = await readRecovery(network, found)
        return recovery ? recoveryText(found, recovery, commandLines, nameConsenter(network.manifest)) : ''
      },
    }),
  }) satisfies Partial<DeclaredSpec<typeof confirmPresence.fields, ActionPlan, typeof railOptions, { found: Rail }>>

const requestOptions = {
  ...railOptions,
  reason: required('text', 'Why the rail cannot reach its quorum; published on chain'),
}

const request = declaredCommand(requestRecovery, {
  description:
    'Ask the seats (or the admin, where there are none) to drop members from the quorum who stay silent for 90 days. Any account with votes can.',
  example: '--reason "Four of seven members have not voted since 2026"',
  inputs: requestOptions,
  ...byMember,
  ...showing('requestRecovery', 'Ask to drop silent members from the quorum'),
})

const consent = action({
  description:
    'Consent to a recovery. For seats, it prints the calls for `nexus nvm open --calls`, and needs no key. Without seats, the admin sends them.',
  example: '--reason "We wrote to all members" --out calls.json',
  options: { withdraw: flag('Take the consent back, which cancels the recovery'), ...consentOptions },
  actions: [consentToRecovery],
  async run(input) {
    const { rail, out } = input
    const withdraw = input.withdraw === true
    async function planAsAdmin(deps: Deps) {
      const values = { rail, reason: await reasonTextOf(input), withdraw }
      return withChainErrors(() => planAction(deps, input, consentToRecovery, { values, isReasonPrivate: true }))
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

const present = declaredCommand(confirmPresence, {
  description: 'Keep your votes in the quorum during a recovery, or bring them back after one',
  example: '',
  inputs: railOptions,
  ...byMember,
  ...showing('confirmPresence', 'Count your votes in the quorum'),
})

const complete = declaredCommand(completeRecovery, {
  description: 'Drop the silent members from the quorum, 90 days after the consent. A keeper or anyone can do this.',
  example: '',
  inputs: railOptions,
  ...byAnyone,
  ...showing('completeRecovery', 'Drop silent members from the quorum'),
})

export const recover = group('Recover a rail that can no longer reach its quorum', {
  request,
  consent,
  present,
  complete,
})
