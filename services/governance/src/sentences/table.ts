/**
 * The sentence of each function. The ready-made proposals of a rail have theirs in rail/actions/words.ts.
 * test/services/governance/sentences.test.ts fails for a function of an ABI that has none.
 */

import { readPosting } from '@nexus/actions/posting'
import { commonsFundAbi } from '@nexus/chain/abi/CommonsFund'
import { operatorBondsAbi } from '@nexus/chain/abi/OperatorBonds'
import { coverPoolsOf, poolIdOf, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { type Address, erc4626Abi, formatUnits, type Hex, slice, zeroAddress } from 'viem'
import { competenceAt } from '../credentials.ts'
import { roleText } from '../effects/names.ts'
import { nativeUnit, readUnit } from '../money.ts'
import { COMMONS_SETTINGS } from '../name-arguments.ts'
import { readRoundTerms } from '../rail/actions/rounds.ts'
import { listRails } from '../rail/list.ts'
import { findRecovery } from '../rail/recovery.ts'
import { announceCommittee } from './committee.ts'
import { addedConditions, removedConditions } from './constitution.ts'
import { feedValueText, findSigners, periodText } from './evidence.ts'
import type { CallContext, Draft } from './fill.ts'
import { forfeitsText } from './forfeits.ts'
import {
  functionsText,
  grantRole,
  setClasses,
  setFunctionRole,
  setIssuer,
  setTarget,
  setTrack,
  setTransferClass,
} from './powers.ts'
import { keepSafe, recoverSafe } from './recovery.ts'
import type { SentenceKey } from './texts.ts'

/** Null: these arguments have no sentence here. */
type Entry = SentenceKey | ((context: CallContext) => Draft | null | Promise<Draft | null>)
type Entries = Readonly<Record<string, Entry>>

/** Chooses by whether an argument is set: true, or an address that is not zero. */
const either =
  (name: string, set: SentenceKey, unset: SentenceKey): Entry =>
  ({ arg }) => ({ key: BigInt(arg<boolean | Address>(name)) === 0n ? unset : set })

/** A consent to a proposal has its words from rail/consent.ts. */
const ofRecovery =
  (key: SentenceKey): Entry =>
  async ({ network, arg }) => {
    const found = await findRecovery(network, arg('timelock'), arg('operationId'))
    if (!found) return null
    const { presentVotes, silentVotes } = found.recovery
    return {
      key,
      values: { rail: `${found.rail.id}`, percent: `${(100n * presentVotes) / (presentVotes + silentVotes)}` },
    }
  }

const inRail =
  (key: SentenceKey): Entry =>
  async ({ network, arg }) => {
    const rail = (await listRails(network)).find(({ governor }) => governor === arg('governor'))
    return rail ? { key, values: { rail: `${rail.id}` } } : null
  }

const renamed =
  (key: SentenceKey, placeholder: string, name: string): Entry =>
  ({ arg }) => ({ key, values: { [placeholder]: arg(name) } })

const withRole =
  (key: SentenceKey, name: string): Entry =>
  ({ arg }) => ({ key, values: { [name]: roleText(arg<bigint>(name)) } })

/** @param name of the amount, if it is not `assets` */
const inToken =
  (key: SentenceKey, tokenOf: (context: CallContext) => Address | Promise<Address>, name = 'assets'): Entry =>
  async context => ({
    key,
    unit: await readUnit(context.network, await tokenOf(context)),
    values: { assets: context.arg<bigint>(name) },
  })

const itself = ({ call }: CallContext) => call.to
const assetOf = ({ network, call }: CallContext, address = call.to) =>
  network.client.readContract({ address, abi: erc4626Abi, functionName: 'asset' })
const ofComplaints = (context: CallContext) => assetOf(context, context.network.manifest.grievance?.ledger)
const ofLender = (context: CallContext) =>
  assetOf(context, context.network.manifest.pools[context.call.contract?.split(':')[1] ?? ''])
const ofRound = async ({ network, call }: CallContext) => (await readRoundTerms(network, call.to)).asset
async function ofPool({ network: { client, manifest }, arg }: CallContext): Promise<Address> {
  const poolId = BigInt(poolIdOf(tokenIdText(arg<bigint>('id') ?? arg<bigint>('coverId'))))
  return (await client.readContract({ ...coverPoolsOf(manifest), functionName: 'poolOf', args: [poolId] })).asset
}

async function withBond(context: CallContext, key: SentenceKey, values: Draft['values'] = {}): Promise<Draft> {
  const { network, call } = context
  const assets = await network.client.readContract({
    address: call.to,
    abi: operatorBondsAbi,
    functionName: 'bondAssets',
  })
  return { key, unit: await readUnit(network, await assetOf(context)), values: { ...values, assets } }
}

/** A carrier whose calls could not be decoded has no sentence. */
const carrier =
  (key: SentenceKey): Entry =>
  ({ call }) =>
    call.carries ? { key } : null

const seat: Entry = ({ arg }) => ({
  key: arg('signer').toLowerCase() === arg('owner').toLowerCase() ? 'giveSeat' : 'seatKey',
})

const ifRail =
  (key: SentenceKey): Entry =>
  async ({ network, arg }) => {
    const rail = (await listRails(network)).find(({ timelock }) => timelock === arg('account'))
    return rail ? { key, values: { rail: rail.id } } : null
  }

const revokeCredential: Entry = async ({ network: { client, manifest }, arg }) => {
  const args = [arg<bigint>('credentialId')] as const
  const { holder } = await client.readContract({ ...competenceAt(manifest), functionName: 'credentialOf', args })
  return { key: 'revokeCredential', values: { holder } }
}

const rulings: Entries = {
  rule: either('upheld', 'uphold', 'void'),
  voidDisputed: 'void',
  extendDispute: 'extendDispute',
}
const book: Entries = {
  pause: 'pauseCovers',
  extendPause: 'extendPause',
  listPool: renamed('listPool', 'account', 'pool'),
}
const underwriters: Entries = {
  setUnderwriter: either('enabled', 'addUnderwriter', 'removeUnderwriter'),
  removeUnderwriter: 'removeUnderwriter',
}

const table: Readonly<Record<string, Entries>> = {
  NexusValidationModule: { grantSeat: seat, replaceSeat: seat, renewSeat: 'renewSeat', vacateSeat: 'vacateSeat' },
  ActionClasses: { setClasses, setTarget, setTransferClass },
  Constitution: { add: addedConditions, remove: removedConditions },
  Safe: {
    enableModule: 'enableModule',
    disableModule: 'disableModule',
    setGuard: either('guard', 'setGuard', 'noGuard'),
    setModuleGuard: either('guard', 'setGuard', 'noModuleGuard'),
    changeThreshold: 'threshold',
    addOwnerWithThreshold: 'addOwner',
    removeOwner: 'removeOwner',
    swapOwner: 'swapOwner',
    setFallbackHandler: 'fallbackHandler',
  },
  MultiSendCallOnly: { multiSend: carrier('carry') },
  // These two are contracts outside the manifest, by their kind in the class table.
  multiSend: { multiSend: carrier('carry') },
  timelock: {
    schedule: carrier('schedule'),
    scheduleBatch: carrier('schedule'),
    execute: carrier('carry'),
    executeBatch: carrier('carry'),
    updateDelay: 'timelockDelay',
  },
  TimelockController: { scheduleBatch: recoverSafe, cancel: keepSafe },
  AccessManager: {
    multicall: carrier('carry'),
    execute: carrier('carry'),
    schedule: carrier('schedule'),
    cancel: context => ({
      key: 'unschedule',
      values: { functions: functionsText(context, [slice(context.arg<Hex>('data'), 0, 4)]) },
    }),
    grantRole,
    revokeRole: 'revokeRole',
    renounceRole: renamed('revokeRole', 'account', 'callerConfirmation'),
    labelRole: 'labelRole',
    setRoleAdmin: withRole('roleAdmin', 'admin'),
    setRoleGuardian: withRole('roleGuardian', 'guardian'),
    setGrantDelay: 'grantDelay',
    setTargetAdminDelay: 'adminDelay',
    setTargetClosed: either('closed', 'closeTarget', 'openTarget'),
    setTargetFunctionRole: setFunctionRole,
    updateAuthority: 'authority',
  },

  EvidenceRegistry: {
    ...rulings,
    pause: 'pauseEvidence',
    extendPause: 'extendPause',
    dispute: 'dispute',
    disputeBriefly: 'dispute',
    holdDispute: 'extendDispute',
    announceConfiguration: 'committee',
  },
  EvidenceHearings: { ...rulings, overrule: 'overrule', overruleAll: 'overruleAll' },
  DisputeBond: { dispute: 'dispute', hold: 'extendDispute' },
  OperatorBonds: {
    announce: announceCommittee,
    async declareCulpable(context) {
      const signers = await findSigners(context.network, context.arg('aepId'))
      return signers && withBond(context, 'culpable', { operators: signers.join(', ') })
    },
    dismissHold: context => (context.arg<boolean>('isFault') ? withBond(context, 'punishHold') : { key: 'liftHold' }),
  },
  PoolCompensation: { listPool: 'backPool' },
  TermsStore: { enforceTerms: 'enforce' },
  ComponentRegistry: {
    certify: 'certify',
    openCase: 'openCase',
    suspendUrgently: 'suspendUrgently',
    suspend: 'suspend',
    confirm: 'suspend',
    dismiss: 'dismiss',
    delist: 'delist',
    stopFeeds: ({ arg }) => ({ key: 'stopFeeds', values: { feeds: arg<Hex[]>('feedIds').join(', ') } }),
    resumeFeeds: ({ arg }) => ({ key: 'resumeFeeds', values: { feeds: arg<Hex[]>('feedIds').join(', ') } }),
    enforce: 'enforce',
    enforceComponent: 'enforce',
  },
  CompetenceCredentials: {
    setIssuer,
    issue: 'issueCredential',
    revoke: revokeCredential,
    revokeFor: revokeCredential,
  },

  Asset: {
    transfer: inToken('transfer', itself, 'value'),
    transferFrom: inToken('transferFrom', itself, 'value'),
    approve: inToken('approve', itself, 'value'),
  },
  CommonsFund: {
    deposit: 'donate',
    grant: 'grant',
    stream: 'stream',
    async pledge({ network, arg }) {
      const { feedId, threshold, atLeast, from, to } = arg<{
        feedId: Hex
        threshold: bigint
        atLeast: boolean
        from: number
        to: number
      }>('milestone')
      const value = (await feedValueText(network, feedId, threshold)) ?? `${threshold} base units`
      return { key: 'pledge', values: { threshold: `${atLeast ? '≥' : '≤'} ${value} (${periodText(from, to)})` } }
    },
    async revoke({ network, call, arg }) {
      const fund = { address: call.to, abi: commonsFundAbi } as const
      const { to, asset, assets } = await network.client.readContract({
        ...fund,
        functionName: 'awardOf',
        args: [arg('awardId')],
      })
      return { key: 'revokeAward', unit: await readUnit(network, asset), values: { to, assets } }
    },
    announce({ arg }) {
      const phrases = COMMONS_SETTINGS[arg<number>('setting')]
      return phrases ? { key: 'commonsLimit', values: { phrases } } : null
    },
  },
  CoverPools: { deposit: inToken('depositInPool', ofPool), buy: inToken('buyCover', ofPool), collect: 'collect' },
  CoverProducts: { pause: 'pausePools', extendPause: 'extendPause', endSales: 'endPools' },
  Facilities: { pause: 'pauseFacilities', extendPause: 'extendPause', endSales: 'endFacilities' },
  RoundFactory: {
    async openRound({ network, arg }) {
      const values = { phrases: forfeitsText(arg('capBps')) }
      const posting = await readPosting(network.client, arg('results'))
      if (!posting) return { key: 'openNetworkRound', values }
      const percent = `${Math.min(Number(arg<bigint>('postedParameter')) / 100, 100)}`
      return {
        key: 'openNetworkCocmRound',
        values: { ...values, percent, teller: posting.teller, guard: posting.guard },
      }
    },
    cancelRound: 'cancelRound',
    holdPayouts: 'holdProject',
    endHold: 'freeProject',
  },
  QuadraticRound: {
    proposeRecipient: 'newRecipient',
    endRecipientProposal: 'keepRecipient',
    returnPlainTransfer: 'returnTransfer',
    fundPool: inToken('fundMatch', ofRound),
  },
  TellerResults: { post: 'postShares', voidPost: 'voidShares' },
  ResidentRegister: {
    setClerk: ({ arg, call }) => ({ key: 'setClerk', values: { clerk: arg('clerk_'), register: call.to } }),
  },
  GrievanceDesk: { setTerms: inToken('complaintTerms', ofComplaints) },
  ArbiterRegister: { setBond: inToken('arbiterBond', ofComplaints, 'bondAssets_') },
  GrievanceRail: { answer: 'answerCase', appeal: 'appealCase', startAfter: 'startCases' },
  RespondentBonds: { bondFor: inToken('postBond', ofComplaints) },

  RailBook: {
    consent: ofRecovery('recover'),
    withdrawConsent: ofRecovery('endRecovery'),
    requestRecovery: inRail('askRecovery'),
    confirmPresence: inRail('present'),
    setTrack,
    setCharter: 'setCharter',
    setLeastLevel: 'minLevel',
    setFee: ({ call, arg }) =>
      call.words ? null : { key: 'idleFee', values: { percent: `${arg<number>('bps') / 100}` } },
    setWeights({ arg }) {
      const bps = arg<{ bpsByLevel: number[] }[]>('weights').reduce((sum, one) => sum + Math.max(...one.bpsByLevel), 0)
      return { key: 'weights', values: { percent: `${bps / 100}` } }
    },
  },
  RailTreasury: {
    sign: 'signHash',
    pay: ({ network, arg }) => (arg('token') === zeroAddress ? { key: 'payNative', unit: nativeUnit(network) } : null),
  },
  RailGovernor: {
    relay: carrier('carry'),
    setVotingDelay: 'votingDelay',
    setVotingPeriod: 'votingPeriod',
    setLateQuorumVoteExtension: 'lateQuorum',
    setProposalThreshold: 'proposalThreshold',
    setProposalGuardian: either('newProposalGuardian', 'guardian', 'noGuardian'),
    updateQuorumNumerator: renamed('quorum', 'percent', 'newQuorumNumerator'),
    updateSuperQuorumNumerator: renamed('superQuorum', 'percent', 'newSuperQuorumNumerator'),
  },
  RailTimelock: { updateDelay: 'timelockDelay', setDaoURI: 'daoUri' },
  RailMembership: { admit: ifRail('admitRail'), remove: ifRail('removeRail') },

  PolicyBook: book,
  CoverBook: book,
  CoverStore: { enforceCover: 'enforce' },
  RiskPool: underwriters,
  SeasonPool: {
    ...underwriters,
    setUnderwriterLimit: inToken('underwriterLimit', assetOf),
    setTemplateLimits: async context => ({
      key: 'templateLimits',
      unit: await readUnit(context.network, await assetOf(context)),
      values: { percent: formatUnits(context.arg<bigint>('expectedLossWad'), 16) },
    }),
  },
  IdleCapital: { setVault: 'setVault', lend: inToken('lend', ofLender), takeBack: 'takeBack' },
  NipRegistry: {
    grantEditor: 'grantEditor',
    endEditor: 'endEditor',
    grantMaintainer: 'grantMaintainer',
    endMaintainer: 'endMaintainer',
    recordOutcome: either('accepted', 'acceptNip', 'rejectNip'),
  },
  CharterRegistry: { open: 'openCharter', changeKeeper: 'charterKeeper', amend: 'amendCharter' },
}

const vote: Entry = ({ arg }) => {
  const key = (['voteAgainst', 'voteFor', 'voteAbstain'] as const)[arg<number>('support')]
  return key ? { key } : null
}

/** What a member or the guardian of another rail can call there. */
const ofOtherRail: typeof table = {
  RailGovernor: { castVote: vote, castVoteWithReason: vote, propose: 'proposeThere', cancel: 'cancelThere' },
  RailTimelock: { objectTo: 'objectThere' },
  RailMembership: {
    delegate: ({ arg, rail }) => ({
      key: [zeroAddress, rail?.timelock].includes(arg('delegatee')) ? 'noEnvoy' : 'envoy',
    }),
    resign: 'resign',
  },
}

export async function draftSentence(context: CallContext): Promise<Draft | null> {
  const [contract = '', instance] = context.call.contract?.split(':') ?? []
  const [name = ''] = context.call.function?.split('(') ?? []
  if (name === 'setAuthority') return { key: 'authority' }
  const entry = (instance && contract.startsWith('Rail') ? ofOtherRail : table)[contract]?.[name]
  return typeof entry === 'string' ? { key: entry } : (entry?.(context) ?? null)
}
