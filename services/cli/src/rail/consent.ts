import { writeFile } from 'node:fs/promises'
import { planConsent } from '@nexus/governance/rail/consent'
import { consent as declared } from '@nexus/governance/rail/declared/consent'
import { messageText } from '@nexus/kit/message'
import { planAction } from '../shared/declared.ts'
import { action } from '../shared/define.ts'
import { flag } from '../shared/fields.ts'
import { look } from '../shared/look.ts'
import { emit } from '../shared/output.ts'
import { reasonHashOf, reasonTextOf } from '../shared/reason.ts'
import { transact } from '../shared/transact.ts'
import type { Deps } from '../shared/write.ts'
import { consentOptions, describeSending, isByAdmin } from './consent-options.ts'
import { byMember, PROPOSAL_ID, proposalField } from './options.ts'
import { readProposal } from './steps.ts'
import { describedDocument, proposalText, rawCalls } from './text.ts'

export const consent = action({
  description:
    'Consent to a queued proposal of a rail. For seats, it prints the calls for `nexus nvm open --calls`, and needs no key. Without seats, the admin sends them.',
  example: `${PROPOSAL_ID} --reason "The city's accounts are audited" --out calls.json`,
  args: { proposal: proposalField },
  options: {
    withdraw: flag('Take a consent back, before the proposal is executed'),
    ...consentOptions,
  },
  actions: [declared],
  async run(input) {
    const { out } = input
    const reasonHash = await reasonHashOf(input)
    const withdraw = input.withdraw === true
    async function planAsAdmin(deps: Deps) {
      const { found, ...named } = await readProposal(deps.network, input)
      return planAction(deps, input, declared, {
        values: { ...named, reason: await reasonTextOf(input), withdraw },
        isReasonPrivate: true,
        show: () => ({
          title: `${proposalText(found)}\n${messageText(declared.title)}`,
          effects: { proposal: describedDocument(found) },
        }),
      })
    }
    if (isByAdmin(input)) return transact(input, planAsAdmin, byMember)
    const { proposal, call, manifest } = await look(input, async network => {
      const { found } = await readProposal(network, input)
      return {
        proposal: found,
        call: planConsent(network, found, { reasonHash, withdraw }),
        manifest: network.manifest,
      }
    })
    const calls = rawCalls([call])
    const callsJson = JSON.stringify(calls, null, 2)
    if (out) await writeFile(out, `${callsJson}\n`)
    process.stderr.write(`${proposalText(proposal)}\n`)
    if (!out && !manifest.governance) process.stderr.write(`${describeSending(manifest)}\n`)
    emit(input.json === true, { calls, proposal: describedDocument(proposal) }, () =>
      out ? `Wrote ${out}. ${describeSending(manifest, out)}` : callsJson,
    )
  },
})
