import { planParsed } from '@nexus/actions/action'
import { type ReplacementView, SEATS_NEEDED, type Successor } from '@nexus/governance/lost-seats'
import { draftReplacement, planAnnouncement, signReplacement } from '@nexus/governance/nvm/replace-seat'
import { completeReplacementAction } from '@nexus/governance/nvm/seat-actions'
import { type Replacement, readReplacementFile, replacementDocument } from '@nexus/governance/replacement-file'
import { formatUtcSeconds } from '@nexus/kit/time'
import { toAccount } from 'viem/accounts'
import { toCommandPlan } from '../shared/declared.ts'
import { readJson, requireAbsent, writeJson } from '../shared/files.ts'
import { withChainErrors } from '../shared/network.ts'
import { type Row, rows } from '../shared/output.ts'
import { type Deps, type Plan, simulate } from '../shared/write.ts'
import { type HolderOptions, holderOf } from './holder.ts'

export const replacementIn = async (file: string): Promise<Replacement> =>
  readReplacementFile(await readJson(file), file)

/** Makes the file, once the chain has accepted the successor in a simulation. */
export async function prepare(
  { network, abi }: Omit<Deps, 'account'>,
  successor: Successor,
  file: string,
): Promise<Replacement> {
  await requireAbsent(file)
  const { replacement, trial } = await withChainErrors(() => draftReplacement(network, successor))
  await simulate({ network, abi, account: toAccount(replacement.lostSeats) }, trial)
  await writeJson(file, replacementDocument(replacement))
  return replacement
}

/** Adds the signature of a seat to the file. */
export async function sign(file: string, seatId: number, options: HolderOptions): Promise<Replacement> {
  const signed = await signReplacement(await replacementIn(file), seatId, () => holderOf(options, seatId), file)
  await writeJson(file, replacementDocument(signed))
  return signed
}

export const successorRows = ({ seatId, owner, signer, termEndsAt }: Successor): Row[] => [
  ['seat', `${seatId}`],
  ['new owner', owner],
  ...(signer === owner.toLowerCase() ? [] : [['new key', signer] as const]),
  ['term', `until ${formatUtcSeconds(termEndsAt)}`],
]

export const replacementText = ({ successor, signatures }: Replacement): string =>
  rows('Replace the holder of a lost seat', [
    ...successorRows(successor),
    [
      'signatures',
      `${signatures.length} of ${SEATS_NEEDED}${signatures.length ? `, by seats ${signatures.map(one => one.seatId).join(', ')}` : ''}`,
    ],
  ])

/** Announces the replacement with the signatures in the file. Anyone can send it. */
export async function planAnnounce(deps: Deps, replacement: Replacement): Promise<Plan> {
  const call = await withChainErrors(() => planAnnouncement(deps.network, replacement))
  await simulate(deps, call)
  return {
    calls: [call],
    effects: { replacement: replacementDocument(replacement) },
    text: `Announce this replacement. It can be completed after 60 days, unless the holder or its stand-in stops it.\n${replacementText(replacement)}`,
  }
}

/** Gives the seat to the announced successor. Anyone can send it, and needs no file. */
export async function planComplete(deps: Deps): Promise<Plan> {
  const context = { chain: deps.network, account: deps.account.address }
  const planned = await withChainErrors(() => planParsed(context, completeReplacementAction, {}))
  const { replacement } = planned
  for (const call of planned.calls) await simulate(deps, call)
  return {
    ...toCommandPlan(completeReplacementAction.title, planned),
    effects: { replacement: viewDocument(replacement) },
    text: rows('Give this seat to its new holder', successorRows(replacement.successor)),
  }
}

export const viewDocument = ({ successor, from, until, ...view }: ReplacementView) => ({
  ...view,
  successor: { ...successor, termEndsAt: formatUtcSeconds(successor.termEndsAt) },
  from: formatUtcSeconds(from),
  until: formatUtcSeconds(until),
})

export const viewText = ({ successor, owner, standIn, from, until, state }: ReplacementView): string =>
  rows(`Seat ${successor.seatId} is being replaced: ${state === 'ready' ? 'anyone can complete it now' : 'waiting'}`, [
    ...successorRows(successor).slice(1),
    ['can complete', `anyone, from ${formatUtcSeconds(from)} until ${formatUtcSeconds(until)}`],
    ['can stop it', `the holder, ${owner}${standIn ? `, and its stand-in, ${standIn}` : ''}`],
    ['how', `\`nexus nvm still-here --seat ${successor.seatId}\`; any vote of the seat stops it too`],
  ])
