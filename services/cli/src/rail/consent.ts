import { writeFile } from 'node:fs/promises'
import { planConsent } from '@nexus/governance/rail/consent'
import { consent as declared, planProposalConsent } from '@nexus/governance/rail/declared/consent'
import { getRailProposal } from '@nexus/lib/actions/get-rail-proposal'
import { toCommandPlan } from '../shared/declared.ts'
import { action } from '../shared/define.ts'
import { flag } from '../shared/fields.ts'
import { look } from '../shared/look.ts'
import type { CommandNetwork } from '../shared/network.ts'
import { emit } from '../shared/output.ts'
import { reasonHashOf, reasonTextOf } from '../shared/reason.ts'
import { transact } from '../shared/transact.ts'
import type { Deps } from '../shared/write.ts'
import { consentOptions, describeSending, isByAdmin } from './consent-options.ts'
import { byMember, hinted, PROPOSAL_ID, proposalField, readProposalReference } from './options.ts'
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
  async run(input) {
    const { out } = input
    const reasonHash = await reasonHashOf(input)
    const withdraw = input.withdraw === true
    async function read(network: CommandNetwork) {
      const reference = await readProposalReference(network, input.rail, input.proposal)
      return hinted(() => getRailProposal(network.client, reference))
    }
    async function planAsAdmin({ network, account }: Deps) {
      const found = await read(network)
      const fields = {
        rail: `${found.rail.id}`,
        proposal: found.proposalId,
        reason: await reasonTextOf(input),
        withdraw,
      }
      const context = { chain: network, account: account.address }
      const plan = toCommandPlan(declared.title, await hinted(() => planProposalConsent(context, fields)))
      return { ...plan, effects: { proposal: describedDocument(found) }, text: `${proposalText(found)}\n${plan.text}` }
    }
    if (isByAdmin(input)) return transact(input, planAsAdmin, byMember)
    const { proposal, call, manifest } = await look(input, async network => {
      const found = await read(network)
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
