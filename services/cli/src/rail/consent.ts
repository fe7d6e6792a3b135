import { writeFile } from 'node:fs/promises'
import { planConsent } from '@nexus/governance/rail/consent'
import { getRailProposal } from '@nexus/lib/actions/get-rail-proposal'
import { action } from '../shared/define.ts'
import { flag, optional } from '../shared/fields.ts'
import { look, lookOptions } from '../shared/look.ts'
import { emit } from '../shared/output.ts'
import { reasonHashOf, reasonOptions } from '../shared/reason.ts'
import { hinted, PROPOSAL_ID, proposalField, railOptions, readProposalReference } from './options.ts'
import { describedDocument, proposalText, rawCalls } from './text.ts'

export const consent = action({
  description: "Prepare the NVM's consent to a queued proposal of a rail, for `nexus nvm open --calls`. Needs no key.",
  example: `${PROPOSAL_ID} --reason "The city's accounts are audited" --out calls.json`,
  args: { proposal: proposalField },
  options: {
    ...railOptions,
    ...reasonOptions,
    withdraw: flag('Take a consent back, before the proposal is executed'),
    out: optional('file', 'Write the calls to this file'),
    ...lookOptions,
  },
  async run(input) {
    const { out } = input
    const reasonHash = await reasonHashOf(input)
    const { proposal, call } = await look(input, async network => {
      const reference = await readProposalReference(network, input.rail, input.proposal)
      const found = await hinted(() => getRailProposal(network.client, reference))
      return { proposal: found, call: planConsent(network, found, { reasonHash, withdraw: input.withdraw === true }) }
    })
    const calls = rawCalls([call])
    const callsJson = JSON.stringify(calls, null, 2)
    if (out) await writeFile(out, `${callsJson}\n`)
    process.stderr.write(`${proposalText(proposal)}\n`)
    emit(input.json === true, { calls, proposal: describedDocument(proposal) }, () =>
      out ? `Wrote ${out}. Use it with \`nexus nvm open --calls ${out}\`.` : callsJson,
    )
  },
})
