import { hashReason } from '@nexus/actions/reasons'
import { releaseMilestone, releaseOnEvidence } from '@nexus/funding/actions/payouts'
import {
  acceptRecipient as acceptAction,
  acceptApplication,
  applyWithDocument,
  disqualifyProject,
  keepRecipient,
  leaveRound,
  proposeRecipient as proposeAction,
  rejectApplication,
} from '@nexus/funding/actions/projects'
import { dossierOf, formatDossier, publishProjectText } from '@nexus/funding/chain/dossier'
import { hasInvalidPictureLine, INVALID_PICTURE_LINE } from '@nexus/funding/pictures/reference'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { type Address, type Hex, isAddressEqual, keccak256, toBytes } from 'viem'
import { planAction, type Shown } from '../shared/declared.ts'
import { flag, type Input, optional, required } from '../shared/fields.ts'
import { readText } from '../shared/files.ts'
import { listed } from '../shared/output.ts'
import { reasonTextOf } from '../shared/reason.ts'
import { parseHash } from '../shared/release.ts'
import { parseAddress } from '../shared/suite.ts'
import { transaction } from '../shared/transaction.ts'
import { parseProject, roundAt } from './chain.ts'
import { commandContext, decisionOptions, readReviewer, roundCommand, withRound } from './declared.ts'
import { BY_REVIEWER, EXAMPLE_ACCOUNT, EXAMPLE_ROUND, projectArgument, roundArgument } from './fields.ts'
import { pictureOptions, readPictureLine } from './pictures.ts'
import type { RoundView } from './text.ts'

const dossierOptions = {
  dossier: optional('file', 'Application document of the project (UTF-8); its keccak256 hash goes on chain'),
  dossierHash: optional('hash', 'Hash of the application document, instead of the file'),
}
export type DossierOptions = Input<typeof dossierOptions>

async function readDossierHash({ dossier, dossierHash }: DossierOptions): Promise<Hex> {
  if ((dossier === undefined) === (dossierHash === undefined))
    throw inputError('usage', 'the application document is missing: give either --dossier FILE or --dossier-hash HASH')
  return dossier === undefined
    ? parseHash(`${dossierHash}`, '--dossier-hash')
    : keccak256(toBytes(await readText(dossier)))
}

const applyOptions = {
  name: optional('text', 'Name of the project; published on chain, instead of a document'),
  description: optional('text', 'With --name: what the project plans, where, and for whom'),
  uri: optional('uri', 'Web address of the application document. Without it, the text of --dossier goes on chain'),
  ...dossierOptions,
  ...pictureOptions,
}

async function readApplication(input: Input<typeof applyOptions>): Promise<{ hash: Hex; uri: string }> {
  const { name, description, uri, dossier, dossierHash } = input
  const hasDocument = dossier !== undefined || dossierHash !== undefined
  const picture = await readPictureLine(input)
  if (name !== undefined && !hasDocument) return publishProjectText(formatDossier(name, [description, uri, picture]))
  if (picture)
    throw inputError('usage', `--picture goes with --name. With a dossier, add this line to it instead: ${picture}`)
  if (name === undefined && description === undefined) {
    if (uri !== undefined) return { hash: await readDossierHash(input), uri }
    if (dossier !== undefined && dossierHash === undefined) return publishProjectText(await readText(dossier))
  }
  throw inputError('usage', 'give either --name with --description, or --dossier FILE, or --dossier-hash with --uri')
}

export const apply = roundCommand(applyWithDocument, {
  description: 'Apply to a round with a project. The account that applies is the one that will be paid.',
  example: `${EXAMPLE_ROUND} --name "Three wells" --description "For the villages north of the river"`,
  inputs: applyOptions,
  keys: { hash: null },
  read: readApplication,
  show({ values: { hash: dossierHash, uri } }) {
    const { name, description } = dossierOf({ dossierHash, uri })
    return {
      effects: { dossierHash, uri },
      rows: [
        ['document hash', dossierHash],
        name ? ['name', printable(name)] : ['document at', uri],
        ...listed('warning', hasInvalidPictureLine(description) ? [INVALID_PICTURE_LINE] : []),
      ],
    }
  },
})

/** A text that is on chain needs no file: an applicant cannot change it while it waits. */
async function readReviewedHash({ round }: RoundView, input: DossierOptions & { applicant: Address }) {
  if (input.dossier !== undefined || input.dossierHash !== undefined) return readDossierHash(input)
  const found = round.applications.find(({ applicant }) => isAddressEqual(applicant, input.applicant))
  return found && dossierOf(found).name ? found.dossierHash : readDossierHash(input)
}

const review = (accepted: boolean, exampleReason: string) =>
  roundCommand(accepted ? acceptApplication : rejectApplication, {
    description: `${accepted ? 'Accept' : 'Reject'} the application of a project. ${BY_REVIEWER}`,
    example: `${EXAMPLE_ROUND} ${EXAMPLE_ACCOUNT} --dossier wells.md --reason "${exampleReason}"`,
    args: ['applicant'],
    inputs: {
      applicant: required('applicant', 'Address of the account that applied', parseAddress),
      ...dossierOptions,
      ...decisionOptions,
    },
    read: async (input, view) => ({ dossier: await readReviewedHash(view, input) }),
    only: readReviewer,
    show: ({ values: { dossier }, input: { applicant } }) => ({
      effects: { applicant, dossierHash: dossier, accepted },
      ...(accepted && { result: projectId => ({ effects: { projectId }, rows: [['project', `${projectId}`]] }) }),
    }),
  })

export const accept = review(true, 'three villages asked for it')
export const reject = review(false, 'a private house')

export const disqualify = roundCommand(disqualifyProject, {
  description: `Remove a project from a round before the review ends, so that its donations can be refunded. ${BY_REVIEWER}`,
  example: `${EXAMPLE_ROUND} 2 --reason "the same project twice"`,
  args: ['project'],
  inputs: { project: projectArgument, ...decisionOptions },
  only: readReviewer,
  show: ({ values }) => ({ effects: { hash: hashReason(values.reason) } }),
})

function parseMilestone(text: string): number {
  if (/^\d$/.test(text)) return Number(text)
  throw inputError('usage', `invalid --milestone "${text}": expected its number, such as 2`)
}

export const release = transaction({
  description: `Release the next milestone payment of a project. ${BY_REVIEWER}`,
  example: `${EXAMPLE_ROUND} 0 --reason "the wells give water"`,
  args: { round: roundArgument, project: projectArgument },
  options: {
    evidence: optional('hash', 'Hash of the evidence that the milestone was reached, instead of a reason'),
    milestone: optional('number', 'Release only if this milestone is next, counted from 1', parseMilestone),
    again: flag(
      'Release one more milestone within 21 days, without naming it. With --safe: start a new transaction, although an owner has approved the same calls before',
    ),
    ...decisionOptions,
  },
  actions: [releaseMilestone, releaseOnEvidence],
  async plan(input, deps) {
    const { round, milestone, evidence } = input
    const view = await roundAt(deps.network, round)
    const project = parseProject(input.project)
    // An owner who joins a Safe's transaction confirms what the first owner has chosen.
    const values = { round, project, milestone, again: input.again === true || input.safeTx !== undefined }
    const context = commandContext(input)
    const spec = {
      hasRoleOptions: true,
      isReasonPrivate: !input.publishReason,
      context,
      only: async () => view.terms.reviewer,
      show: ({ evidenceHash }: { evidenceHash: Hex }) => showRelease(view, project, evidenceHash),
    }
    return evidence === undefined
      ? planAction(deps, input, releaseMilestone, { ...spec, values: { ...values, reason: await reasonTextOf(input) } })
      : planAction(deps, input, releaseOnEvidence, { ...spec, values: { ...values, evidence } })
  },
})

function showRelease(view: RoundView, projectId: number, hash: Hex): Shown {
  const { recipient, released = 0 } = view.round.projects[projectId] ?? {}
  const parts = view.terms.milestoneBps
  const bps = view.round.status === 'matched' ? parts[released] : undefined
  return withRound(view, {
    effects: { projectId, recipient, hash },
    rows: [
      ...listed('milestone', bps ? [`${released + 1} of ${parts.length}, ${bps / 100} % of its match`] : []),
      ['evidence hash', hash],
    ],
  })
}

export const leave = roundCommand(leaveRound, {
  description:
    'Take your own project out of a round before the review ends, so that its donations can be refunded. Only its recipient can.',
  example: `${EXAMPLE_ROUND} 2`,
  args: ['project'],
  inputs: { project: projectArgument },
})

export const proposeRecipient = roundCommand(proposeAction, {
  description: `Propose another address to be paid for a project that lost its key. It can accept after 30 days; until then only the present recipient can collect. ${BY_REVIEWER}`,
  example: `${EXAMPLE_ROUND} 0 ${EXAMPLE_ACCOUNT} --reason "the phone with the key was stolen"`,
  args: ['project', 'account'],
  inputs: {
    project: projectArgument,
    account: required('account', 'Address that is to be paid from then on', parseAddress),
    ...decisionOptions,
  },
  only: readReviewer,
  show: ({ input }) => ({ effects: { newRecipient: input.account } }),
})

export const rejectRecipient = roundCommand(keepRecipient, {
  description: 'Reject the proposed new recipient of a project. The present recipient and the reviewer can.',
  example: `${EXAMPLE_ROUND} 0`,
  args: ['project'],
  inputs: { project: projectArgument },
})

export const acceptRecipient = roundCommand(acceptAction, {
  description:
    'Become the recipient of a project, 30 days after the reviewer proposed it. Only the proposed address can.',
  example: `${EXAMPLE_ROUND} 0`,
  args: ['project'],
  inputs: { project: projectArgument },
})
