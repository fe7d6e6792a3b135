import { planParsed } from '@nexus/actions/action'
import { amountText, parseAmount } from '@nexus/actions/asset'
import { planChecked } from '@nexus/actions/check-again'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { giveDirectly } from '@nexus/funding/actions/direct-donation'
import { refundGift, warnOfOwed, withdrawGift, withdrawingGifts } from '@nexus/funding/actions/gifts'
import type { Change } from '@nexus/funding/chain/changes'
import { roundCall } from '@nexus/funding/chain/contribution'
import type { GiftWish } from '@nexus/funding/chain/gift'
import { requireBalances } from '@nexus/funding/chain/payment'
import { planRelay, type SignedBallot, signBallot, signNextBallot } from '@nexus/funding/chain/signed-ballot'
import { getToken, type RoundTokens } from '@nexus/funding/chain/tokens'
import { inputError } from '@nexus/kit/errors'
import { messageText } from '@nexus/kit/message'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { type PrepareContributeReturnType, prepareContribute } from '@nexus/lib/actions/contribute'
import { type Account, zeroHash } from 'viem'
import { action } from '../shared/define.ts'
import { sending } from '../shared/example.ts'
import { flag, type Input, jsonOption, optional, optionalList, required, requiredList } from '../shared/fields.ts'
import { requireAbsent, writeJson } from '../shared/files.ts'
import type { NamedCall, NamedPlan } from '../shared/named-calls.ts'
import { manifestOf, openNetwork } from '../shared/network.ts'
import { networkOptions } from '../shared/network-options.ts'
import { emit, listed, type Row, rows } from '../shared/output.ts'
import { parseHash } from '../shared/release.ts'
import { signerOf, signerOptions } from '../shared/signer.ts'
import { parseAddress } from '../shared/suite.ts'
import { transaction } from '../shared/transaction.ts'
import { isKeyless } from '../shared/unsigned.ts'
import type { Deps } from '../shared/write.ts'
import { ballotDocument, readBallot } from './ballot.ts'
import { contextOf, parseProject, tokenNamed, tokensAt } from './chain.ts'
import { commandContext, roundCommand } from './declared.ts'
import { offerDirect, planDirectDonations } from './direct-donation.ts'
import { EXAMPLE_ACCOUNT, EXAMPLE_ROUND, projectArgument, roundArgument, tokenField } from './fields.ts'
import { giftText, parseGifts } from './gifts.ts'

const giftArguments = {
  round: roundArgument,
  gifts: requiredList(
    'donations',
    'Donations as PROJECT=AMOUNT, such as 0="12.50 nxUSD", or 0="12500000 base units". Each replaces your earlier donation to that project',
  ),
}
const giftOptions = {
  token: optional('token', 'Token of amounts without a symbol, by symbol or number (default: the main token)'),
  attestation: optional(
    'uid',
    'ID of the attestation that you are one person (default: the one that is found for your account; offline, none)',
    parseHash,
  ),
}

const oldWalletOption = {
  toOldWallet: flag('Lower a donation although the money goes back to your revoked wallet, which paid it'),
}

const donationRows = (round: RoundTokens, gifts: readonly GiftWish[], changes: readonly Change[]): Row[] => [
  ...gifts.map((gift, n): Row => [n === 0 ? 'donations' : '', giftText(round, gift)]),
  ...changes.flatMap(({ token, due, back }): Row[] => [
    ...(due > 0n ? [['you pay', amountText(due, getToken(round, token))] as const] : []),
    ...(back > 0n ? [['you get back', amountText(back, getToken(round, token))] as const] : []),
  ]),
]

/** Names a call to a round, or the approval of one of its tokens. */
const toNamedCall = ({ address, functionName, args }: PlannedCall): NamedCall => ({
  contract: functionName === 'approve' ? 'Asset' : 'QuadraticRound',
  address,
  function: functionName,
  args,
})

type PlannedDonations = Pick<PrepareContributeReturnType, 'changes' | 'owedToPayers' | 'permitCount'> & {
  calls: readonly PlannedCall[]
}

const showDonations = (
  { account }: Deps,
  round: RoundTokens,
  { title, gifts }: { title: string; gifts: readonly GiftWish[] },
  { calls, changes, owedToPayers, permitCount }: PlannedDonations,
): NamedPlan => ({
  title,
  calls: calls.map(toNamedCall),
  effects: { round: round.address, contributor: account.address, gifts, changes, owedToPayers, permits: permitCount },
  rows: [
    ['round', round.address],
    ...donationRows(round, gifts, changes),
    ...listed('WARNING', warnOfOwed(round, owedToPayers).map(messageText)),
  ],
})

export const give = transaction({
  description:
    'Donate to one or more projects, or change what you donate. You pay the difference, or get it back. Before your first donation in a round, its attester must have confirmed that you are one person.',
  example: `${EXAMPLE_ROUND} 0="40 nxUSD" 1="10 nxUSD"`,
  args: giftArguments,
  options: {
    ...giftOptions,
    ...oldWalletOption,
    direct: flag('If you have no attestation: pay the projects directly. That is not matched, and cannot be refunded'),
    again: flag(
      'With --direct: pay a project the same amount once more. With --safe: start a new transaction, although an owner has approved the same calls before',
    ),
  },
  actions: [giveDirectly],
  async plan({ round, gifts: texts, token, attestation, direct, again, safeTx, toOldWallet }, deps) {
    if (direct && attestation)
      throw inputError('usage', 'with an attestation, leave out --direct: you then get a match')
    const known = await tokensAt(deps.network, round)
    const gifts = parseGifts(known, texts, token)
    // An owner who joins a Safe's transaction confirms what the first owner has chosen.
    if (direct) return planDirectDonations(deps, known, { gifts, mayRepeat: again === true || safeTx !== undefined })
    const { network, account } = deps
    const planned = await planChecked(async () => {
      const contribution = await prepareContribute(network.client, {
        manifest: network.manifest,
        account: isKeyless(account) ? account.address : account, // without a key there is no permit
        round: known.address,
        donations: gifts,
        attestation,
        toOldWallet,
        simulate: false, // `transact` does
      })
      await requireBalances(network, known, account.address, contribution.changes)
      return contribution
    }).catch(offerDirect)
    return showDonations(deps, known, { title: 'Donate', gifts }, planned)
  },
})

export const withdraw = transaction({
  description: 'Take back your donations to some projects, or to all if you name none',
  example: `${EXAMPLE_ROUND} 1`,
  args: {
    round: roundArgument,
    projects: optionalList('projects', 'Number of the project in the round, starting at 0', parseProject),
  },
  options: oldWalletOption,
  actions: [withdrawGift],
  async plan({ round, projects = [], toOldWallet }, deps) {
    const known = await tokensAt(deps.network, round)
    const context = { ...contextOf(deps), ...commandContext({}) }
    const planned = await planParsed(context, withdrawingGifts(projects), { round: known.address, toOldWallet })
    return showDonations(deps, known, { title: 'Withdraw donations', gifts: planned.donations }, planned)
  },
})

const ballotOptions = {
  out: required('file', 'New file to write the ballot to'),
  deadline: required('time', 'When the ballot expires, in UTC, such as 2026-03-20T00:00:00Z'),
  payer: optional('address', 'Account that pays for the donations (default: you)', parseAddress),
  nonce: optional('n', 'Nonce of the ballot, from `nexus round person`; needed without --rpc'),
  ...networkOptions,
  ...signerOptions,
  ...jsonOption,
}
type BallotInput = Input<typeof giftArguments & typeof giftOptions & typeof ballotOptions>

export const signBallotCommand = action({
  description:
    'Sign donations into a file (a ballot) that someone else can send, and even pay for. Works offline: without --rpc, give --nonce and write amounts in base units.',
  example: `${EXAMPLE_ROUND} 0="25 nxUSD" --deadline 2026-03-20T00:00:00Z --out dia.ballot ${sending}`,
  args: giftArguments,
  options: { ...giftOptions, ...ballotOptions },
  async run(input) {
    const { out } = input
    await requireAbsent(out)
    const signed = await (input.rpc ? signOnline : signOffline)(input, await signerOf(input))
    await writeJson(out, ballotDocument(signed))
    const { ballot, gifts, permits } = signed
    emit(input.json === true, { ...ballotDocument(signed), file: out }, () =>
      rows(`Ballot signed and written to ${out}`, [
        ['contributor', ballot.contributor],
        ['payer', ballot.payer],
        ['nonce', `${ballot.nonce}`],
        ['valid until', formatUtcSeconds(ballot.deadline)],
        ...gifts.map(
          ({ projectId, assets, token }): Row => [`project ${projectId}`, `${assets} base units of token ${token}`],
        ),
        ...(permits.length > 0
          ? [['permits', `${permits.length}, which let the round collect the money`] as const]
          : []),
      ]),
    )
  },
})

async function signOnline(input: BallotInput, account: Account): Promise<SignedBallot> {
  const network = await openNetwork(input)
  const round = await tokensAt(network, input.round)
  const gifts = parseGifts(round, input.gifts, input.token)
  return signNextBallot(network, round, account, {
    gifts,
    payer: input.payer ?? account.address,
    deadline: parseUtcSeconds(input.deadline),
    attestation: input.attestation,
  })
}

/** Without a chain, amounts are base units and tokens are numbers. */
async function signOffline(input: BallotInput, account: Account): Promise<SignedBallot> {
  const { nonce = '', payer = account.address, attestation = zeroHash } = input
  if (!/^\d{1,18}$/.test(nonce))
    throw inputError(
      'no-nonce',
      'a nonce is required to sign offline: add --nonce N, shown by `nexus round person`, or --rpc URL',
    )
  const gifts = input.gifts.map(text => {
    const [, projectId, amount] = /^(\d{1,5})=(0|\d{1,34} ?base(?: units?)?)$/.exec(text) ?? []
    if (projectId === undefined || amount === undefined)
      throw inputError(
        'bad-gift',
        `invalid donation "${text}": offline, expected PROJECT=AMOUNT in base units, such as 0="12500000 base units"`,
        { text },
      )
    return { projectId: Number(projectId), token: Number(input.token ?? 0), assets: parseAmount(amount, null) }
  })
  const deadline = parseUtcSeconds(input.deadline)
  const ballot = { contributor: account.address, nonce: BigInt(nonce), attestation, payer, deadline }
  const unsigned = { chainId: manifestOf(input).chainId, round: input.round, ballot, gifts }
  return { ...unsigned, permits: [], signature: await signBallot(account, unsigned) }
}

export const relay = transaction({
  description:
    'Send a ballot that someone else signed. Anyone can, unless the ballot names a payer: then only that account can.',
  example: 'dia.ballot',
  args: { ballot: required('ballot', 'File written by `nexus round sign-ballot`') },
  async plan({ ballot: file }, deps) {
    const signed = await readBallot(file)
    const { network, account } = deps
    const { chainId } = network.manifest
    if (signed.chainId !== chainId)
      throw inputError(
        'wrong-chain',
        `the ballot ${file} is for chain ${signed.chainId}, but the manifest is for chain ${chainId}`,
        { file },
      )
    const { ballot, gifts, round } = signed
    const known = await tokensAt(network, round)
    const { calls, changes } = await planRelay(network, known, account, signed)
    return {
      title:
        ballot.payer === ballot.contributor ? 'Send a signed ballot' : 'Send a signed ballot and pay for its donations',
      calls: calls.map(toNamedCall),
      effects: { round, ...ballot, gifts, changes },
      rows: [
        ['round', round],
        ['contributor', `${ballot.contributor}, whose donations these are`],
        ['payer', ballot.payer],
        ['valid until', formatUtcSeconds(ballot.deadline)],
        ...donationRows(known, gifts, changes),
      ],
    } satisfies NamedPlan
  },
})

export const voidBallots = transaction({
  description: 'Invalidate all ballots that you signed for a round and that are not sent yet',
  example: `${EXAMPLE_ROUND}`,
  args: { round: roundArgument },
  async plan({ round }, { network }) {
    const { address } = await tokensAt(network, round)
    const calls = [toNamedCall(roundCall(address, 'voidBallots'))]
    return { title: 'Invalidate your signed ballots', calls, effects: { round: address }, rows: [['round', address]] }
  },
})

export const refund = roundCommand(refundGift, {
  description:
    'Refund a donation of a removed account, to a disqualified project, or in a cancelled round. Anyone can do this.',
  example: `${EXAMPLE_ROUND} 1 ${EXAMPLE_ACCOUNT}`,
  args: ['project', 'contributor'],
  inputs: {
    project: projectArgument,
    contributor: required('contributor', 'Address of the account that donated', parseAddress),
    token: tokenField,
  },
  read: ({ token }, view) => ({ token: tokenNamed(view, token) }),
  show: ({ planned: { assets }, values: { token }, input: { contributor } }) => ({
    effects: { contributor, token, assets },
  }),
})
