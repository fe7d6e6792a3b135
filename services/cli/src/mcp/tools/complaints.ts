import { grievanceAssets } from '@nexus/governance/grievance/accounts'
import { casesOf } from '@nexus/governance/grievance/case-list'
import { nextStep } from '@nexus/governance/grievance/next'
import { z } from 'zod'
import { generationInput } from '../generation.ts'
import { own } from '../own-words.ts'
import { nextPage, readPage, skipInput } from '../page.ts'
import { tool } from '../tool.ts'
import { amountText, caseStepText, formatUtcSeconds, readOwnAsset } from '../wording.ts'

const MAX_CASES = 20

export const openComplaints = tool({
  name: 'open_complaints',
  title: 'Open complaints',
  description:
    'Lists complaints that are open: what each is about and asks for, who has to act next, and until when. The text of a complaint is with the people who hold it; the chain has only its hash.',
  input: z.object({
    generation: generationInput,
    skip: skipInput('complaints'),
  }),
  answer: ({ skip }, world) =>
    world.onChain(async network => {
      const cases = await casesOf(network)
      const { asset } = await grievanceAssets(network)
      const token = await readOwnAsset(network, asset)
      const complaints = await readPage(
        cases.slice(skip, skip + MAX_CASES),
        ({ standing }) => ({ case: own`${standing.caseId}` }),
        async ({ standing }) => {
          const step = await nextStep(network, standing)
          return {
            case: own`${standing.caseId}`,
            about: standing.subject,
            asksFor: [amountText(standing.claimedAssets, token), ...standing.requested],
            state: standing.state,
            waitsFor: step.turn,
            next: caseStepText(step),
            deadline: standing.deadline === 0 ? null : formatUtcSeconds(standing.deadline),
          }
        },
      )
      return { total: cases.length, complaints, ...nextPage(skip + complaints.length, cases.length) }
    }),
})
