import { attestationGateAbi } from '@nexus/chain/abi/AttestationGate'
import { matchPostsAbi } from '@nexus/chain/abi/MatchPosts'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { tellerResultsAbi } from '@nexus/chain/abi/TellerResults'
import { expect } from 'chai'
import type { Abi } from 'viem'
import { command as fund } from '../../../services/cli/src/fund/command.ts'
import { command as round } from '../../../services/cli/src/round/command.ts'

const contracts: Record<string, Abi> = {
  RoundFactory: roundFactoryAbi,
  AttestationGate: attestationGateAbi,
  QuadraticRound: quadraticRoundAbi,
  TellerResults: tellerResultsAbi,
  MatchPosts: matchPostsAbi,
}

/** The commands that call each external function. A comment says why a function has none. */
const commandsByFunction: Record<string, Record<string, string[]>> = {
  RoundFactory: {
    openRound: ['round open'],
    openRailRound: [], // a rail's treasury calls it: `rail open-round`
    cancelRound: ['round cancel'],
    cancelUnstarted: ['round refund-pool'],
    forfeitsGoToFunders: ['round show'],
    reportProgress: ['round progress'],
    holdPayouts: ['round hold'],
    endHold: ['round end-hold'],
    setAuthority: [], // the AccessManager's own: `nvm open`
    termsOf: ['round show'],
    isRound: ['round list'],
    roundCount: ['round list'],
    implementation: [], // wiring
    commons: [], // wiring
    authority: [], // wiring
    isConsumingScheduledOp: [], // wiring
  },
  EAS: {
    attest: ['round attest'],
    revoke: ['round revoke'],
  },
  Indexer: {
    indexAttestations: ['round attest', 'round index'],
  },
  AttestationGate: {
    identify: ['round give'],
    isRevoked: ['round person'],
    attestations: ['round gate'],
    schema: ['round gate'],
    attester: ['round gate'],
    threshold: ['round gate'],
    competence: ['round gate'],
    field: ['round gate'],
    leastLevel: ['round gate'],
  },
  QuadraticRound: {
    applyAsProject: ['round apply'],
    review: ['round accept', 'round reject', 'round review'],
    disqualify: ['round disqualify'],
    leaveRound: ['round leave'],
    proposeRecipient: ['round propose-recipient'],
    endRecipientProposal: ['round reject-recipient'],
    acceptRecipient: ['round accept-recipient'],
    register: ['round register'],
    renewAttestation: ['round register'],
    contribute: ['round give', 'round withdraw'],
    contributeWithPermit: ['round give'],
    contributeFor: ['round relay'],
    ballotDigest: ['round sign-ballot'],
    eip712Domain: ['round sign-ballot'],
    voidBallots: ['round void'],
    strike: ['round strike', 'round remove'],
    refund: ['round refund', 'round remove'],
    fundPool: ['round fund'],
    refundPool: ['round refund-pool'],
    returnPlainTransfer: ['round return'],
    refundablePool: ['round refund-pool'],
    tally: ['round push'],
    freeze: ['round push'],
    adoptResult: ['round adopt'],
    lapse: ['round lapse'],
    collectContributed: ['round collect'],
    collectMatch: ['round collect'],
    release: ['round release'],
    forfeit: ['round forfeit'],
    sendLeftover: ['round leftover'],
    collectOwed: ['round owed'],
    cancel: ['round cancel'],
    hold: ['round hold'],
    endHold: ['round end-hold'],
    phase: ['round show'],
    status: ['round show'],
    isFrozen: ['round show'],
    isVoid: ['round show'],
    tallyOf: ['round show'],
    projectOf: ['round show', 'round pictures'],
    projectCount: ['round show'],
    dossierOf: ['round show'],
    matchedOf: ['round report', 'round show'],
    contributedAssetsOf: ['round show'],
    poolAssets: ['round show'],
    fundedBy: ['round show'],
    unmatched: ['round show'],
    result: ['round show'],
    asset: ['round show'],
    variant: ['round show'],
    postedTerms: ['round show'],
    contributionsCloseAt: ['round show'],
    giftOf: ['round person'],
    contributionOf: ['round person'],
    attestationOf: ['round person'],
    refundableFrom: ['round person'],
    accountOf: ['round person'],
    nonceOf: ['round person'],
    owedOf: ['round owed'],
  },
  TellerResults: {
    settings: ['round teller', 'round show'],
    post: ['round post'],
    voidPost: ['round void-post'],
    postOf: ['round check'],
    deadlineOf: ['round check'],
    finalResult: ['round push'],
    hasFailed: ['round push'],
    matchedOf: ['round collect'],
  },
  MatchPosts: {
    post: ['fund post'],
    setAnswerer: ['fund answerer'],
    isAnswerer: ['fund answerer'],
    conclude: ['fund conclude'],
    proveWrongResult: ['fund challenge', 'fund watch'],
    proveBrokenTotals: ['fund challenge', 'fund watch'],
    proveWrongContribution: ['fund challenge', 'fund watch'],
    proveDisorder: ['fund challenge', 'fund watch'],
    proveMissing: ['fund challenge', 'fund watch'],
    demand: ['fund challenge', 'fund watch'],
    choose: ['fund challenge', 'fund watch'],
    dispute: ['fund challenge', 'fund watch'],
    disputeShown: ['fund challenge', 'fund watch'],
    divide: ['fund challenge', 'fund watch'],
    narrow: ['fund challenge', 'fund watch'],
    claimEmpty: ['fund challenge', 'fund watch'],
    chooseSide: ['fund challenge', 'fund watch'],
    proveLinked: ['fund challenge', 'fund watch'],
    showNodes: ['fund answer', 'fund watch'],
    showResult: ['fund answer', 'fund watch'],
    showContribution: ['fund answer', 'fund watch'],
    nameParts: ['fund answer', 'fund watch'],
    nameContributor: ['fund answer', 'fund watch'],
    namePair: ['fund answer', 'fund watch'],
    nameGroups: ['fund answer', 'fund watch'],
    nameShare: ['fund answer', 'fund watch'],
    expire: ['fund expire', 'fund watch'],
    settle: ['fund settle', 'fund watch'],
    collect: ['fund collect', 'fund watch'],
    payCommons: ['fund pay-commons', 'fund watch'],
    postOf: ['fund posts'],
    challengeOf: ['fund posts'],
    disputedSum: ['fund posts'],
    postBy: ['fund posts'],
    owedTo: ['fund posts'],
    owedToCommons: ['fund posts'],
    finalPostOf: ['fund posts'],
    livePostsOf: ['fund posts'],
    finalResult: ['fund posts'],
    hasFailed: ['fund posts'],
    matchedOf: ['fund posts'],
    rounds: ['fund posts'],
    asset: ['fund posts'],
    commons: ['fund posts'],
    postBondAssets: ['fund posts'],
    challengeBondAssets: ['fund posts'],
    rewardBps: ['fund posts'],
    postingSeconds: ['fund posts'],
    challengeSeconds: ['fund posts'],
    clockSeconds: ['fund posts'],
  },
}

describe('the commands for rounds', () => {
  for (const [contract, abi] of Object.entries(contracts)) {
    it(`account for every external function of ${contract}, and no other`, () => {
      const known = abi.flatMap(item => (item.type === 'function' ? [item.name] : [])).sort()
      expect(Object.keys(commandsByFunction[contract] ?? {}).sort()).to.deep.equal([...new Set(known)])
    })
  }

  it('exist, and each of `nexus round` calls a function', () => {
    const there = [round(), fund()].flatMap(parent => parent.commands.map(one => `${parent.name()} ${one.name()}`))
    const named = Object.values(commandsByFunction).flatMap(functions => Object.values(functions).flat())
    for (const name of named) expect(there).to.include(name)
    const calculators = ['round match', 'round collusion']
    for (const name of there.filter(one => one.startsWith('round ')))
      expect([...named, ...calculators]).to.include(name)
  })
})
