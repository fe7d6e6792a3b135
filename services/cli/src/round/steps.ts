import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { amountText, assetAt, parseAmount } from '@nexus/cover/onchain/asset'
import { tokensOf } from '@nexus/funding/chain/terms'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { type Hex, keccak256, toBytes } from 'viem'
import {
  act,
  type ReasonOptions,
  type RecordCall,
  type RecordPlan,
  reasonHashOf,
  type WriteOptions,
} from '../shared/act-by-role.ts'
import { readText } from '../shared/files.ts'
import type { Network } from '../shared/network.ts'
import type { Row } from '../shared/output.ts'
import { parseHash } from '../shared/release.ts'
import { parseAddress } from '../shared/suite.ts'
import {
  fundingOf,
  onRound,
  parseProject,
  projectOf,
  type RoundTokens,
  type RoundView,
  roundAt,
  tokenNamed,
  tokenOf,
  tokensAt,
} from './chain.ts'
import { readTermsFile, termsArgument } from './terms-file.ts'
import { phaseOf, termsRows } from './text.ts'

interface Step {
  title: string
  calls: readonly RecordCall[]
  effects: Record<string, unknown>
  rows: readonly Row[]
  /** Only the reviewer may. */
  byReviewer?: true
  result?: NonNullable<RecordPlan['result']>
}

/** One step on a round, with where it stands. */
const onOne = (
  text: string,
  options: WriteOptions,
  step: (view: RoundView, network: Network) => Step | Promise<Step>,
): Promise<void> =>
  act(options, async network => {
    const view = await roundAt(network, text)
    const { byReviewer, effects, rows: own, ...rest } = await step(view, network)
    const { phase, what } = phaseOf(view.round)
    return {
      ...rest,
      effects: { round: view.address, ...effects },
      rows: [['round', view.address], ['phase', `${phase}: ${what}`], ...own],
      ...(byReviewer ? { only: view.terms.reviewer } : {}),
    }
  })

export async function open(file: string, options: WriteOptions): Promise<void> {
  await act(
    options,
    async network => {
      const terms = await readTermsFile(network, file)
      const call: RecordCall = { contract: 'RoundFactory', function: 'openRound', args: [termsArgument(terms)] }
      const tokens = await Promise.all(tokensOf(terms).map(token => assetAt(network, token)))
      return {
        ...{ title: 'Open a round', calls: [call], effects: { terms } },
        rows: termsRows({ address: terms.asset, terms, tokens }),
        result: round => ({ effects: { round }, rows: [['round', `${round}`]] }),
        // the simulation's address is wrong if another round was opened in between
        after: async sent => {
          const opened = sent.flatMap(({ events }) => events).find(({ event }) => event === 'RoundOpened')
          if (!opened) throw new Error('the transaction opened no round')
          return `round: ${opened.args['round']}`
        },
      }
    },
    { restricted: true },
  )
}

export interface DossierOptions {
  dossier?: string
  dossierHash?: string
}

async function dossierOf({ dossier, dossierHash }: DossierOptions): Promise<Hex> {
  if ((dossier === undefined) === (dossierHash === undefined))
    throw inputError('usage', 'the application document is missing: give either --dossier FILE or --dossier-hash HASH')
  return dossier === undefined
    ? parseHash(`${dossierHash}`, '--dossier-hash')
    : keccak256(toBytes(await readText(dossier)))
}

export async function apply(text: string, options: WriteOptions & DossierOptions & { uri: string }): Promise<void> {
  const hash = await dossierOf(options)
  await onOne(text, options, ({ address }) => ({
    title: 'Apply with a project',
    calls: [onRound(address, 'applyAsProject', [hash, options.uri])],
    effects: { dossierHash: hash, uri: options.uri },
    rows: [
      ['document hash', hash],
      ['document at', options.uri],
    ],
  }))
}

export const review =
  (accepted: boolean) =>
  async (text: string, applicant: string, options: WriteOptions & DossierOptions & ReasonOptions): Promise<void> => {
    const [who, hash, reason] = [parseAddress(applicant), await dossierOf(options), await reasonHashOf(options)]
    await onOne(text, options, ({ address }) => ({
      title: accepted ? 'Accept an application' : 'Reject an application',
      calls: [onRound(address, 'review', [who, hash, accepted, reason])],
      effects: { applicant: who, dossierHash: hash, accepted, reasonHash: reason },
      rows: [
        ['applicant', who],
        ['document hash', hash],
        ['reason hash', reason],
      ],
      byReviewer: true,
      result: projectId =>
        accepted ? { effects: { projectId }, rows: [['project', `${projectId}`]] } : { effects: {}, rows: [] },
    }))
  }

/** A decision about one project. */
export const onProject =
  (functionName: 'disqualify' | 'release', title: string) =>
  async (
    text: string,
    project: string,
    options: WriteOptions & ReasonOptions & { evidence?: string },
  ): Promise<void> => {
    const hash =
      options.evidence === undefined ? await reasonHashOf(options) : parseHash(options.evidence, '--evidence')
    await onOne(text, options, view => {
      const { projectId, recipient, contributed } = projectOf(view, project)
      return {
        title,
        calls: [onRound(view.address, functionName, [projectId, hash])],
        effects: { projectId, recipient, hash },
        rows: [
          ['project', `${projectId} ${recipient}`],
          ['donations', amountText(contributed, tokenOf(view, 0))],
          [functionName === 'release' ? 'evidence hash' : 'reason hash', hash],
        ],
        byReviewer: true,
      }
    })
  }

export async function fund(text: string, amount: string, options: WriteOptions): Promise<void> {
  await onOne(text, options, view => {
    const asset = tokenOf(view, 0)
    const assets = parseAmount(amount, asset)
    if (assets === 0n)
      return {
        title: 'Recover money that was sent to the round by a plain transfer',
        calls: [onRound(view.address, 'fundPool', [0n])],
        effects: { assets, poolAssets: view.round.poolAssets },
        rows: [
          view.round.timestamp < view.round.terms.reviewUntil
            ? ['goes to', 'the matching pool; what is not matched of it goes to the commons']
            : ['goes to', 'the commons'],
        ],
      }
    return {
      title: 'Pay into the matching pool',
      calls: [
        { contract: 'Asset', address: asset.address, function: 'approve', args: [view.address, assets] },
        onRound(view.address, 'fundPool', [assets]),
      ],
      effects: { assets, poolAssets: view.round.poolAssets + assets },
      rows: [
        ['you pay', amountText(assets, asset)],
        ['new pool', amountText(view.round.poolAssets + assets, asset)],
      ],
    }
  })
}

export async function strike(text: string, account: string, options: WriteOptions): Promise<void> {
  const who = parseAddress(account)
  await onOne(text, options, ({ address }) => ({
    title: 'Remove an account whose attestation was revoked',
    calls: [onRound(address, 'strike', [who])],
    effects: { account: who },
    rows: [['account', who]],
  }))
}

export async function refund(
  text: string,
  project: string,
  contributor: string,
  options: WriteOptions & { token?: string },
): Promise<void> {
  const who = parseAddress(contributor)
  await onOne(text, options, view => {
    const { projectId } = projectOf(view, project)
    const token = tokenNamed(view, options.token)
    const assets =
      view.round.given.find(one => one.projectId === projectId && one.contributor === who)?.byToken.get(token) ?? 0n
    return {
      title: 'Refund a donation',
      calls: [onRound(view.address, 'refund', [projectId, who, token])],
      effects: { projectId, contributor: who, token, assets },
      rows: [
        ['project', `${projectId}`],
        ['refund', `${amountText(assets, tokenOf(view, token))}, donated by ${who}`],
      ],
    }
  })
}

export async function refundPool(text: string, funder: string, options: WriteOptions): Promise<void> {
  const who = parseAddress(funder)
  await onOne(text, options, async (view, { client }) => {
    const { address, round } = view
    const isOfRelease1 = round.unmatchedAssets === null
    if (isOfRelease1 && round.status === 'matched')
      throw inputError(
        'for-commons',
        `what is left of the pool of this round goes to the commons, by the rule it was opened with: use \`nexus round leftover ${address}\``,
        { round: address },
      )
    const assets = await client.readContract({
      ...{ address, abi: quadraticRoundAbi, args: [who] },
      functionName: isOfRelease1 ? 'fundedBy' : 'refundablePool',
    } as const)
    return {
      title: 'Refund a payment into the matching pool',
      calls: [onRound(address, 'refundPool', [who])],
      effects: { funder: who, assets },
      rows: [
        ['paid by', who],
        ['refund', amountText(assets, tokenOf(view, 0))],
      ],
    }
  })
}

/** In rounds of the first release this is all that is left over; later, what projects forfeited. */
export async function sendLeftover(text: string, options: WriteOptions): Promise<void> {
  await onOne(text, options, view => {
    const { address, round } = view
    if (round.status === 'matched' && round.leftoverAssets > 0n && round.leftoverAssets === round.unmatchedAssets)
      throw inputError(
        'for-funders',
        `no project forfeited anything, so nothing goes to the commons. What is left of the pool goes back to who paid it: use \`nexus round refund-pool ${address} FUNDER\``,
        { round: address },
      )
    return {
      title: 'Send what is left over to the commons',
      calls: [onRound(address, 'sendLeftover')],
      effects: {},
      rows: [],
      result: assets => ({ effects: { assets }, rows: [['amount', amountText(assets as bigint, tokenOf(view, 0))]] }), // as it returns
    }
  })
}

/** A step of a project's recipient, or the address that is to become it. */
export const asRecipient =
  (functionName: 'leaveRound' | 'endRecipientProposal' | 'acceptRecipient', title: string) =>
  async (text: string, project: string, options: WriteOptions): Promise<void> => {
    await onOne(text, options, view => {
      const { projectId, recipient } = projectOf(view, project)
      return {
        title,
        calls: [onRound(view.address, functionName, [projectId])],
        effects: { projectId, recipient },
        rows: [['project', `${projectId} ${recipient}`]],
      }
    })
  }

export async function proposeRecipient(
  text: string,
  project: string,
  account: string,
  options: WriteOptions & ReasonOptions,
): Promise<void> {
  const [who, reason] = [parseAddress(account), await reasonHashOf(options)]
  await onOne(text, options, view => {
    const { projectId, recipient } = projectOf(view, project)
    return {
      title: 'Propose another address to be paid for a project',
      calls: [onRound(view.address, 'proposeRecipient', [projectId, who, reason])],
      effects: { projectId, recipient, newRecipient: who, reasonHash: reason },
      rows: [
        ['project', `${projectId} ${recipient}`],
        ['new recipient', `${who}, which can accept after 30 days unless the present one objects`],
        ['reason hash', reason],
      ],
      byReviewer: true,
    }
  })
}

/** Functions of the contract that take no argument but the round. */
export const simply =
  (functionName: 'voidBallots' | 'adoptResult' | 'lapse', title: string) =>
  (text: string, options: WriteOptions): Promise<void> =>
    onOne(text, options, view => ({
      title,
      calls: [onRound(view.address, functionName)],
      effects: {},
      rows: [],
    }))

export async function register(
  text: string,
  options: WriteOptions & { attestation: string; account?: string },
): Promise<void> {
  const uid = parseHash(options.attestation, '--attestation')
  const other = options.account === undefined ? undefined : parseAddress(options.account)
  await onOne(text, options, ({ address }) => ({
    title: other ? 'Renew the attestation of an account' : 'Register as a person',
    calls: [other ? onRound(address, 'renewAttestation', [other, uid]) : onRound(address, 'register', [uid])],
    effects: { attestation: uid, ...(other ? { account: other } : {}) },
    rows: [...(other ? [['account', other] as const] : []), ['attestation', uid]],
  }))
}

export async function collectOwed(
  text: string,
  from: string,
  options: WriteOptions & { token?: string; to?: string },
): Promise<void> {
  const who = parseAddress(from)
  const to = options.to === undefined ? who : parseAddress(options.to)
  await onOne(text, options, view => {
    const token = tokenOf(view, tokenNamed(view, options.token))
    return {
      title: 'Repeat a failed payment',
      calls: [onRound(view.address, 'collectOwed', [token.address, who, to])],
      effects: { token: token.address, from: who, to },
      rows: [
        ['owed to', who],
        ['paid to', to],
      ],
      result: assets => ({ effects: { assets }, rows: [['amount', amountText(assets as bigint, token)]] }), // as it returns
    }
  })
}

/** The powers over a round: through the factory, by a role. */
async function governed(
  text: string,
  options: WriteOptions,
  plan: (
    known: RoundTokens,
    network: Network,
  ) => Omit<Step, 'calls' | 'byReviewer'> & { function: string; args: readonly unknown[] },
): Promise<void> {
  await act(
    options,
    async network => {
      fundingOf(network.manifest)
      const known = await tokensAt(network, text)
      const { function: name, args, effects, ...step } = plan(known, network)
      return {
        ...step,
        calls: [{ contract: 'RoundFactory', function: name, args: [known.address, ...args] }],
        effects: { round: known.address, ...effects },
        rows: [['round', known.address], ...step.rows],
      }
    },
    { restricted: true },
  )
}

export async function cancel(text: string, options: WriteOptions & ReasonOptions): Promise<void> {
  const reason = await reasonHashOf(options)
  await governed(text, options, () => ({
    ...{ title: 'Cancel a round; all money can be refunded', function: 'cancelRound', args: [reason] },
    ...{ effects: { reasonHash: reason }, rows: [['reason hash', reason]] },
  }))
}

export async function hold(
  text: string,
  project: string,
  options: WriteOptions & ReasonOptions & { until: string },
): Promise<void> {
  const [reason, until] = [await reasonHashOf(options), parseUtcSeconds(options.until)]
  const projectId = parseProject(project)
  await governed(text, options, () => ({
    ...{
      title: 'Suspend the payouts of a project; possible once',
      function: 'holdPayouts',
      args: [projectId, until, reason],
    },
    effects: { projectId, until: formatUtcSeconds(until), reasonHash: reason },
    rows: [
      ['project', `${projectId}`],
      ['until', `${formatUtcSeconds(until)}; then they go to the same recipient`],
      ['reason hash', reason],
    ],
  }))
}

export async function endHold(text: string, project: string, options: WriteOptions & ReasonOptions): Promise<void> {
  const reason = await reasonHashOf(options)
  const projectId = parseProject(project)
  await governed(text, options, () => ({
    ...{ title: 'Resume the payouts of a project', function: 'endHold', args: [projectId, reason] },
    effects: { projectId, reasonHash: reason },
    rows: [
      ['project', `${projectId}`],
      ['reason hash', reason],
    ],
  }))
}
