import { listDisputes } from '@nexus/governance/disputes/list'
import { viewDispute } from '@nexus/governance/disputes/view'
import { listLostBonds } from '@nexus/governance/lost-bonds'
import { z } from 'zod'
import { generationInput } from '../generation.ts'
import { nextPage, readPage, skipInput } from '../page.ts'
import { tool } from '../tool.ts'
import { amountText, markUnlessWordless, readOwnAsset } from '../wording.ts'

const MAX_LISTED = 25

const input = z.object({ generation: generationInput, skip: skipInput('of the list') })

export const showDisputes = tool({
  name: 'show_disputes',
  title: 'Show disputes',
  description:
    'Says whether a dispute about evidence is open, who decides it and until when; then lists those that ended, the newest first. "void" evidence pays nothing, and "upheld" evidence counts. Complaints are in open_complaints.',
  input,
  answer: ({ skip }, world) =>
    world.onChain(async network => {
      const all = (await listDisputes(network)).toReversed()
      const open = all.filter(({ isOpen }) => isOpen)
      const ended = all.filter(({ isOpen }) => !isOpen)
      const disputes = await readPage(
        [...open, ...ended].slice(skip, skip + MAX_LISTED),
        ({ aepId, state }) => ({ aepId, state }),
        async ({ aepId, openedTx }) => {
          const { state, finalAt, decidedBy, bondOutcome, isStillHeld } = await viewDispute(network, aepId)
          return {
            aepId,
            state,
            openedIn: openedTx,
            ...(decidedBy && { decidedBy, endsWithoutRuling: markUnlessWordless(finalAt) }),
            ...(isStillHeld && { upheldButHeldUntil: markUnlessWordless(finalAt) }),
            ...(bondOutcome && { disputersBond: bondOutcome.kind }),
          }
        },
      )
      return { open: open.length, ended: ended.length, disputes, ...nextPage(skip + disputes.length, all.length) }
    }),
})

export const lostBonds = tool({
  name: 'lost_bonds',
  title: 'Lost bonds',
  description:
    'Says who lost a bond, how much and in which transaction, the newest first: operators who signed false evidence, disputers who were wrong, respondents who lost a complaint, absent arbiters, and payment providers that did not answer. It leaves out the deposits for complaints and appeals.',
  input,
  answer: ({ skip }, world) =>
    world.onChain(async network => {
      const all = (await listLostBonds(network)).toReversed()
      const bonds = await readPage(
        all.slice(skip, skip + MAX_LISTED),
        ({ role, account, tx }) => ({ role, account, transaction: tx }),
        async ({ role, account, asset, assets, about, tx }) => ({
          role,
          account,
          lost: amountText(assets, await readOwnAsset(network, asset)),
          about,
          transaction: tx,
        }),
      )
      return { total: all.length, bonds, ...nextPage(skip + bonds.length, all.length) }
    }),
})
