/** `nexus round give --direct`: a donation straight to the projects' accounts. */
import { planParsed } from '@nexus/actions/action'
import { withChainErrors } from '@nexus/actions/reading'
import { wasSent } from '@nexus/actions/send-calls'
import { transferCall } from '@nexus/chain/token'
import { giveDirectly } from '@nexus/funding/actions/direct-donation'
import { dossierOf } from '@nexus/funding/chain/dossier'
import type { GiftWish } from '@nexus/funding/chain/gift'
import { roundsOn } from '@nexus/funding/chain/network'
import { readRound } from '@nexus/funding/chain/round'
import { getToken, type RoundTokens } from '@nexus/funding/chain/tokens'
import { inputError, NexusError } from '@nexus/kit/errors'
import { messageText } from '@nexus/kit/message'
import { printable } from '@nexus/kit/printable'
import { isAddressEqual } from 'viem'
import { listed, rows } from '../shared/output.ts'
import type { Deps, Plan } from '../shared/write.ts'
import { contextOf } from './chain.ts'
import { commandContext } from './declared.ts'
import { giftText } from './gifts.ts'

/** The donations that an interrupted run of this command has paid. @throws NexusError `unfinished-run` */
async function findPaid(deps: Deps, round: RoundTokens, gifts: readonly GiftWish[], token: number) {
  const { address } = getToken(round, token)
  const sent = deps.sending?.done.filter(({ to }) => to && isAddressEqual(to, address)) ?? []
  if (sent.length === 0) return []
  const { projects } = await withChainErrors(() => readRound(roundsOn(deps.network), round.address))
  const paid = gifts.flatMap(gift => {
    const project = projects[gift.projectId]
    if (!project) return []
    const call = { ...transferCall(address, project.recipient, gift.assets), label: giftText(round, gift) }
    const transfer = { ...gift, recipient: project.recipient, name: dossierOf(project).name }
    return wasSent(deps, call) ? { call, transfer } : []
  })
  if (paid.length >= sent.length) return paid
  throw inputError(
    'unfinished-run',
    'a project has changed its account since the interrupted run paid it, so nothing was sent now: name only the donations that are missing',
  )
}

/** @throws NexusError `already-donated`, `bad-gift`, `unfinished-run` */
export async function planDirectDonations(
  deps: Deps,
  round: RoundTokens,
  { gifts, mayRepeat }: { gifts: readonly GiftWish[]; mayRepeat: boolean },
): Promise<Plan> {
  const token = gifts[0]?.token ?? 0
  if (gifts.some(gift => gift.token !== token || gift.assets === 0n))
    throw inputError('bad-gift', 'with --direct, give amounts above 0, all in one token')
  const paid = await findPaid(deps, round, gifts, token)
  const missing = gifts.filter(gift => !paid.some(({ transfer }) => transfer.projectId === gift.projectId))
  const input = { round: round.address, gifts: missing, token, again: mayRepeat }
  const context = { ...contextOf(deps), ...commandContext({}) }
  const rest = missing.length > 0 ? await planParsed(context, giveDirectly, input) : undefined
  const { calls = [], warnings = [] } = rest ?? {}
  const transfers = [...paid.map(({ transfer }) => transfer), ...(rest?.transfers ?? [])]
  const donations = transfers.map(
    one => `${giftText(round, one)}, to ${one.recipient}${one.name ? ` "${printable(one.name)}"` : ''}`,
  )
  return {
    calls: [...paid.map(({ call }) => call), ...calls],
    isReplanned: true,
    json: paid.length > 0 ? { resumed: true } : {},
    effects: {
      round: round.address,
      contributor: deps.account.address,
      transfers,
      isMatched: false,
      isRefundable: false,
    },
    text: rows('Donate without a match', [
      ...listed('donations', donations),
      ...listed(
        'paid before',
        paid.map(({ call }) => `${call.label}, which is not sent again`),
      ),
      ...listed('WARNING', warnings.map(messageText)),
    ]),
  }
}

/** Names the other way to donate, but only if a finished lookup has found no attestation. */
export function offerDirect(error: unknown): never {
  if (!(error instanceof NexusError) || error.code !== 'no-attestation' || !error.details['isLookedUp']) throw error
  const offer = 'Or add --direct to donate straight to the project: that is not matched, and cannot be refunded'
  throw inputError(error.code, `${error.message}. ${offer}`, error.details)
}
